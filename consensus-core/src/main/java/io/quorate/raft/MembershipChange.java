package io.quorate.raft;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The members that a cluster is to have. Any number of changes can be made at once. It is based on
 * the configuration that was read, and refused if that is no longer the newest:
 * <pre>
 *   MembershipChange.of(raft.configuration(), raft.configurationIndex())
 *           .add(4, MemberRole.VOTER, "10.0.0.4:9000").remove(1)
 * </pre>
 *
 * @param configurationIndex the index of the configuration that this is based on
 * @param members            all future members; the others will be removed
 */
public record MembershipChange(long configurationIndex, List<Wanted> members) {
    /**
     * A future member.
     *
     * @param id       1 or more
     * @param role     any but {@link MemberRole#NONE}
     * @param priority as {@link Configuration.Member#priority}
     * @param address  as {@link Configuration.Member#address}
     */
    public record Wanted(int id, MemberRole role, int priority, String address) {
        /** Checks each range. */
        public Wanted {
            if (role == MemberRole.NONE) {
                throw new IllegalArgumentException("member " + id
                        + " has no role; leave it out to remove it");
            }
        }

        private Configuration.Member as(final long identity, final MemberRole before,
                final MemberRole after) {
            return new Configuration.Member(id, identity, before, after, priority, address);
        }
    }

    /** Checks that the ids differ, the members are not too many, and one is a voter. */
    public MembershipChange {
        members = List.copyOf(members);
        Configuration.of(members.stream()
                .map(w -> w.as(Configuration.UNBOUND, w.role, w.role)).toList());
        if (members.stream().noneMatch(wanted -> wanted.role == MemberRole.VOTER)) {
            throw new IllegalArgumentException("at least one member must be a voter; promote"
                    + " or add another one first");
        }
    }

    /**
     * Returns an empty change, based on the configuration {@code now} at
     * {@code configurationIndex}.
     */
    public static MembershipChange of(final Configuration now, final long configurationIndex) {
        return new MembershipChange(configurationIndex, now.members().stream()
                .filter(m -> m.after() != MemberRole.NONE)
                .map(m -> new Wanted(m.id(), m.after(), m.priority(), m.address())).toList());
    }

    /** Encodes the change for the wire: the index, then the members as in a log entry. */
    public byte[] encode() {
        final DirectBuffer all = Configuration.of(members.stream()
                .map(wanted -> wanted.as(Configuration.UNBOUND, wanted.role, wanted.role))
                .toList()).encode();
        final UnsafeBuffer body = new UnsafeBuffer(new byte[Long.BYTES + all.capacity()]);
        body.putLong(0, configurationIndex, LITTLE_ENDIAN);
        body.putBytes(Long.BYTES, all, 0, all.capacity());
        return body.byteArray();
    }

    /**
     * Decodes what {@link #encode} has written.
     *
     * @throws IllegalStateException    if the bytes are no change of members
     * @throws IllegalArgumentException if a cluster can't have such members; the message says why
     */
    public static MembershipChange decode(final DirectBuffer body, final int at,
            final int length) {
        if (length < Long.BYTES) {
            throw new IllegalStateException("a membership change is too short: " + length
                    + " bytes");
        }
        return of(Configuration.decode(body, at + Long.BYTES, length - Long.BYTES),
                body.getLong(at, LITTLE_ENDIAN));
    }

    /**
     * Adds a member. Its storage must be new, or must have belonged to this very member. A member
     * that remained a learner after an aborted change can be added again.
     *
     * @throws IllegalArgumentException if there is another member with that id; the message says
     *                                  how to {@link #move} or to replace it
     */
    public MembershipChange add(final int id, final MemberRole role, final String address) {
        requireVisible(id, address);
        if (isWanted(id) && wanted(id).role == MemberRole.LEARNER
                && wanted(id).address.equals(address)) {
            return role(id, role);
        }
        if (isWanted(id)) {
            throw new IllegalArgumentException("member " + id + " already exists, at "
                    + wanted(id).address + "; if it has moved and kept its directory, move it to"
                    + " its new address; if it has a new, empty directory, remove it first, then"
                    + " add it");
        }
        return with(new Wanted(id, role, Configuration.DEFAULT_PRIORITY, address));
    }

    /** Removes a member. */
    public MembershipChange remove(final int id) {
        final Wanted leaver = wanted(id);
        return new MembershipChange(configurationIndex,
                members.stream().filter(other -> !other.equals(leaver)).toList());
    }

    /** Changes the address of a member, which keeps its storage, role and priority. */
    public MembershipChange move(final int id, final String address) {
        requireVisible(id, address);
        final Wanted member = wanted(id);
        return with(new Wanted(id, member.role, member.priority, address));
    }

    /** Changes the role of a member. */
    public MembershipChange role(final int id, final MemberRole role) {
        final Wanted member = wanted(id);
        return with(new Wanted(id, role, member.priority, member.address));
    }

    /**
     * Changes the priority of a member: a higher one starts elections sooner, 0 only as a last
     * resort.
     */
    public MembershipChange priority(final int id, final int priority) {
        final Wanted member = wanted(id);
        return with(new Wanted(id, member.role, priority, member.address));
    }

    /** Checks only new addresses, so that a bad one in an old log blocks no other change. */
    private static void requireVisible(final int id, final String address) {
        if (!address.matches("[^\\p{C}\\p{Z}]*")) {
            throw new IllegalArgumentException("the address of member " + id + " contains a space,"
                    + " a line break or another invisible character; give it as host:port");
        }
    }

    /** Adds a member, in place of one with the same id. */
    private MembershipChange with(final Wanted wanted) {
        final List<Wanted> next = new ArrayList<>(members);
        next.removeIf(other -> other.id == wanted.id);
        next.add(wanted);
        return new MembershipChange(configurationIndex, next);
    }

    private Wanted wanted(final int id) {
        return members.stream().filter(wanted -> wanted.id == id).findFirst().orElseThrow(() ->
                new IllegalArgumentException("there is no member " + id + " among "
                + members.stream().map(Wanted::id).toList()));
    }

    /**
     * The ids of future voters that are not voters yet.
     *
     * @hidden
     */
    public Set<Integer> newVoters(final Configuration now) {
        return members.stream().filter(wanted -> wanted.role == MemberRole.VOTER)
                .map(Wanted::id).filter(id -> now.member(id) == null
                        || now.member(id).after() != MemberRole.VOTER)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the first configuration of the change: future voters join as learners, and changes
     * that do not affect voters take effect.
     *
     * @hidden
     */
    public Configuration withLearners(final Configuration now) {
        final List<Configuration.Member> next = new ArrayList<>();
        for (final Configuration.Member member : now.members()) {
            if (member.before() == MemberRole.VOTER && !isWanted(member.id())) {
                next.add(member);
            }
        }
        for (final Wanted wanted : members) {
            final Configuration.Member member = now.member(wanted.id);
            final long identity = member == null ? Configuration.UNBOUND : member.identity();
            final MemberRole role = firstRole(wanted, member);
            next.add(wanted.as(identity, role, role));
        }
        return Configuration.of(next);
    }

    private static MemberRole firstRole(final Wanted wanted, final Configuration.Member now) {
        if (now != null && (now.before() == MemberRole.VOTER || wanted.role == MemberRole.VOTER)) {
            return now.before();
        }
        return wanted.role == MemberRole.VOTER ? MemberRole.LEARNER : wanted.role;
    }

    /**
     * Returns the joint configuration, the second step of the change; {@code introduced} is the
     * configuration of the first step.
     *
     * @hidden
     */
    public Configuration joint(final Configuration introduced) {
        return Configuration.of(introduced.members().stream()
                .map(member -> member.withRoles(member.before(), isWanted(member.id())
                        ? wanted(member.id()).role : MemberRole.NONE)).toList());
    }

    private boolean isWanted(final int id) {
        return members.stream().anyMatch(wanted -> wanted.id == id);
    }
}
