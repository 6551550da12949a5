package io.quorate.raft;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.frames.History;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.wire.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The members of the cluster, with their roles before and after a change, and the identities of
 * their storages. Immutable. While the voters before and after differ, the configuration is joint
 * and needs both majorities (§6, thesis §4.3). The payload of its log entry:
 * <pre>
 *  0        4        8    ... members in ascending order of their ids, each:
 *  +--------+--------+       flags: 1 = forced: a new history begins, as entries may be lost
 *  | count  | flags  |              2 = the cluster's identity follows the members, 8 bytes
 *  +--------+--------+              4 = that identity was committed before this entry
 *                                   8 = in a snapshot: it is of an upgraded cluster, and the
 *                                       second byte counts its wire versions beyond 5
 *                                  16 = a restore's floor of tokens comes last, 8 bytes
 *                                  32 = in a reply to a client: all members follow the leader
 *                                  bits 16 to 23 count the recoveries of its {@link #history}
 *                                  bits 24 to 30 mark the survivors of the last one
 *                                  bit 31 = all members have known that count since the last
 *  0        4      5      6        8                16       20       24
 *  +--------+------+------+--------+----------------+--------+--------+------------------+
 *  |   id   |before| after| length |    identity    |priority|reserved| address, padded  |
 *  +--------+------+------+--------+----------------+--------+--------+------------------+
 * </pre>
 * An identity is 0 until the member has reported it. From then on, messages of that member count
 * only if they come from the same storage: a member that has lost its disk can't vote twice.
 *
 * <p>The cluster's identity belongs to the log: configurations with the same members are equal
 * whatever it is.
 */
public final class Configuration {
    /**
     * The {@link #clusterIdentity} of a log that has none yet.
     *
     * @hidden
     */
    public static final long NO_IDENTITY = 0;
    /** The maximum number of voters. */
    public static final int VOTERS_MAX = 31;
    /** The maximum number of members, in all roles. */
    public static final int MEMBERS_MAX = 64;
    /** The maximum length of an address in bytes. */
    public static final int ADDRESS_MAX = 127;
    /** The maximum length of an encoded configuration in bytes. */
    public static final int LENGTH_MAX = 8 + MEMBERS_MAX * (24 + ADDRESS_MAX + 1) + 8;
    /** No members: the configuration of a member that is to join a cluster. */
    public static final Configuration EMPTY = of(List.of());
    /** The default priority. */
    public static final int DEFAULT_PRIORITY = 1;

    /**
     * The identity of a member that has not reported it yet.
     *
     * @hidden
     */
    public static final long UNBOUND = 0;
    private static final int HEADER_LENGTH = 8;
    private static final int MEMBER_LENGTH = 24;
    private static final int FORCED = 1;
    private static final int IDENTIFIED = 2;
    private static final int AGREED = 4;
    private static final int UPGRADED = 8;
    private static final int FLOORED = 16;
    private static final int COMPLETE = 32;
    private static final int RECOVERIES_SHIFT = 16;
    private static final int SURVIVORS_SHIFT = 24;
    private static final int ALL_COUNT = 1 << 31;
    private static final int HISTORY = -1 << RECOVERIES_SHIFT;

    /**
     * One member.
     *
     * @param id       1 or more
     * @param identity the identity of its storage; 0 while unknown
     * @param before   its role until the change is done
     * @param after    its role after the change; the same if it does not change
     * @param priority 0 or more; a higher one starts elections sooner, 0 only as a last resort
     * @param address  where it is reached; empty if the transport needs none
     */
    public record Member(int id, long identity, MemberRole before, MemberRole after, int priority,
            String address) {
        /** Checks each range; the message of the exception names the value. */
        public Member {
            require(id >= 1, "member ids must be 1 or more, not " + id);
            require(priority >= 0, "a priority must be 0 or more, not " + priority);
            require(address.getBytes(StandardCharsets.UTF_8).length <= ADDRESS_MAX,
                    "an address must be at most " + ADDRESS_MAX + " bytes long: " + address);
        }

        /** Creates a member with that role and an unknown identity. */
        public static Member of(final int id, final MemberRole role, final String address) {
            return new Member(id, UNBOUND, role, role, DEFAULT_PRIORITY, address);
        }

        /** Whether it is a voter, before or after the change. */
        public boolean isVoter() {
            return before == MemberRole.VOTER || after == MemberRole.VOTER;
        }

        /** The same member with other roles before and after a change. */
        Member withRoles(final MemberRole from, final MemberRole to) {
            return new Member(id, identity, from, to, priority, address);
        }

        /**
         * The same member with another storage.
         *
         * @hidden
         */
        public Member withIdentity(final long storage) {
            return new Member(id, storage, before, after, priority, address);
        }

        private int length() {
            return MEMBER_LENGTH + BitUtil.align(
                    address.getBytes(StandardCharsets.UTF_8).length, Long.BYTES);
        }
    }

    private final List<Member> members;
    private final boolean isForced;
    private final boolean isJoint;
    private final long clusterIdentity;
    private final boolean isClusterIdentityCommitted;
    private final long floorMs;
    private final int history;                           // the flags of HISTORY and COMPLETE

    private Configuration(final List<Member> members, final boolean isForced,
            final long clusterIdentity, final boolean isIdentityAgreed, final long floorMs,
            final int history) {
        this.floorMs = floorMs;
        this.history = history;
        this.members = members;
        this.isForced = isForced;
        this.clusterIdentity = clusterIdentity;
        this.isClusterIdentityCommitted = isIdentityAgreed;
        isJoint = members.stream().anyMatch(member ->
                (member.before == MemberRole.VOTER) != (member.after == MemberRole.VOTER));
    }

    /**
     * Creates a configuration.
     *
     * @throws IllegalArgumentException if ids are not unique, or there are too many members
     */
    public static Configuration of(final Collection<Member> members) {
        return checked(members, false);
    }

    /** Creates a configuration of voters, without identities and addresses. */
    public static Configuration ofVoters(final Collection<Integer> ids) {
        return of(ids.stream().map(id -> Member.of(id, MemberRole.VOTER, "")).toList());
    }

    /**
     * Creates a configuration that an operator forces after a quorum was lost.
     *
     * @hidden
     */
    public static Configuration forced(final Collection<Member> members) {
        return checked(members, true);
    }

    /**
     * The same members of the same cluster, as the beginning of a new history.
     *
     * @hidden
     */
    public Configuration asNewHistory() {
        return new Configuration(members, true, clusterIdentity, isClusterIdentityCommitted, 0,
                history);
    }

    private static Configuration checked(final Collection<Member> given, final boolean isForced) {
        final List<Member> members =
                given.stream().sorted(Comparator.comparingInt(Member::id)).toList();
        require(members.stream().map(Member::id).distinct().count() == members.size(),
                "member ids must differ: " + members.stream().map(Member::id).toList());
        require(members.size() <= MEMBERS_MAX, "a cluster can have at most " + MEMBERS_MAX
                + " members, not " + members.size());
        require(voters(members, Member::before).size() <= VOTERS_MAX
                && voters(members, Member::after).size() <= VOTERS_MAX,
                "a cluster can have at most " + VOTERS_MAX + " voters");
        return new Configuration(members, isForced, NO_IDENTITY, false, 0, 0);
    }

    /**
     * Returns the ids of the members whose {@code role} is voter, in ascending order.
     *
     * @hidden
     */
    public static List<Integer> voters(final List<Member> members,
            final Function<Member, MemberRole> role) {
        return members.stream().filter(member -> role.apply(member) == MemberRole.VOTER)
                .map(Member::id).toList();
    }

    /**
     * Throws an {@link IllegalArgumentException} unless the condition holds.
     *
     * @hidden
     */
    public static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /**
     * Decodes what {@link #encode} has written.
     *
     * @throws IllegalStateException if the bytes are no configuration
     */
    public static Configuration decode(final DirectBuffer payload, final int offset,
            final int length) {
        final int count = length < HEADER_LENGTH ? -1 : payload.getInt(offset, LITTLE_ENDIAN);
        final List<Member> members = new ArrayList<>();
        int at = HEADER_LENGTH;
        for (int i = 0; i < count && at + MEMBER_LENGTH <= length; i++) {
            members.add(memberAt(payload, offset + at, length - at));
            at += members.get(i).length();
        }
        final int flags = length < HEADER_LENGTH ? 0 : payload.getInt(offset + 4, LITTLE_ENDIAN);
        final boolean isIdentified = (flags & IDENTIFIED) != 0;
        final int floorAt = at + (isIdentified ? Long.BYTES : 0);
        final boolean hasFloor = (flags & FLOORED) != 0;
        if (members.size() != count || floorAt + (hasFloor ? Long.BYTES : 0) != length
                || count > MEMBERS_MAX) {
            throw new IllegalStateException("a configuration entry of " + length + " bytes cannot"
                    + " hold " + count + " members");
        }
        return new Configuration(of(members).members, (flags & FORCED) != 0,
                isIdentified ? payload.getLong(offset + at, LITTLE_ENDIAN)
                        : NO_IDENTITY,
                (flags & AGREED) != 0,
                hasFloor ? payload.getLong(offset + floorAt, LITTLE_ENDIAN) : 0,
                flags & (HISTORY | COMPLETE));
    }

    private static Member memberAt(final DirectBuffer payload, final int at, final int limit) {
        final int addressLength = payload.getShort(at + 6, LITTLE_ENDIAN);
        if (addressLength < 0 || MEMBER_LENGTH + addressLength > limit) {
            throw new IllegalStateException("a configuration entry is truncated");
        }
        return new Member(payload.getInt(at, LITTLE_ENDIAN),
                payload.getLong(at + 8, LITTLE_ENDIAN),
                MemberRole.ofCode(payload.getByte(at + 4)),
                MemberRole.ofCode(payload.getByte(at + 5)),
                payload.getInt(at + 16, LITTLE_ENDIAN),
                payload.getStringWithoutLengthUtf8(at + MEMBER_LENGTH, addressLength));
    }

    /** Encodes the configuration for a log entry or a snapshot. */
    public MutableDirectBuffer encode() {
        final boolean isIdentified = clusterIdentity != NO_IDENTITY;
        final int length = members.stream().mapToInt(Member::length).sum()
                + (isIdentified ? Long.BYTES : 0) + (floorMs != 0 ? Long.BYTES : 0);
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[HEADER_LENGTH + length]);
        payload.putInt(0, members.size(), LITTLE_ENDIAN);
        payload.putInt(4, (isForced ? FORCED : 0) | (isIdentified ? IDENTIFIED : 0)
                | (isClusterIdentityCommitted ? AGREED : 0) | (floorMs != 0 ? FLOORED : 0)
                | history, LITTLE_ENDIAN);
        int at = HEADER_LENGTH;
        for (final Member member : members) {
            payload.putInt(at, member.id, LITTLE_ENDIAN);
            payload.putByte(at + 4, member.before.code());
            payload.putByte(at + 5, member.after.code());
            payload.putLong(at + 8, member.identity, LITTLE_ENDIAN);
            payload.putInt(at + 16, member.priority, LITTLE_ENDIAN);
            final int bytes =
                    payload.putStringWithoutLengthUtf8(at + MEMBER_LENGTH, member.address);
            payload.putShort(at + 6, (short) bytes, LITTLE_ENDIAN);
            at += member.length();
        }
        if (isIdentified) {
            payload.putLong(at, clusterIdentity, LITTLE_ENDIAN);
        }
        if (floorMs != 0) {
            payload.putLong(payload.capacity() - Long.BYTES, floorMs, LITTLE_ENDIAN);
        }
        return payload;
    }

    /**
     * Marks a snapshot's encoded configuration with the wire version that is in effect there.
     *
     * @hidden
     */
    public static void markVersion(final MutableDirectBuffer encoded, final int version) {
        if (version >= UpgradeEntry.FIRST_VERSION) {
            encoded.putInt(4, encoded.getInt(4, LITTLE_ENDIAN) | UPGRADED, LITTLE_ENDIAN);
            encoded.putByte(5, (byte) (version - UpgradeEntry.FIRST_VERSION));
        }
    }

    /**
     * The version that {@link #markVersion} has written.
     *
     * @hidden
     */
    public static int markedVersion(final DirectBuffer encoded, final int offset) {
        return (encoded.getInt(offset + 4, LITTLE_ENDIAN) & UPGRADED) == 0 ? Message.VERSION
                : UpgradeEntry.FIRST_VERSION + Byte.toUnsignedInt(encoded.getByte(offset + 5));
    }

    /**
     * The same members with that cluster identity.
     *
     * @param identity    the cluster's random number
     * @param isCommitted whether an earlier, committed entry has it
     * @hidden
     */
    public Configuration withClusterIdentity(final long identity, final boolean isCommitted) {
        return new Configuration(members, isForced, identity, isCommitted, 0, history);
    }

    /**
     * The same members in the history of an earlier configuration.
     *
     * @hidden
     */
    public Configuration inHistoryOf(final Configuration before) {
        return new Configuration(members, isForced, clusterIdentity, isClusterIdentityCommitted,
                floorMs, before.history);
    }

    /**
     * The same members in the history that replaces that of {@code before}.
     *
     * @hidden
     */
    public Configuration replacing(final Configuration before) {
        final History next = before.history().after(members.stream().map(Member::id).toList());
        return new Configuration(members, isForced, before.clusterIdentity,
                before.isClusterIdentityCommitted, 0, ALL_COUNT
                        | next.recoveries() << RECOVERIES_SHIFT
                        | next.survivors() << SURVIVORS_SHIFT);
    }

    /**
     * Returns the cluster and the history of the log that has this configuration.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public History history() {
        return new History(clusterIdentity, history >> RECOVERIES_SHIFT & 0xFF,
                history >> SURVIVORS_SHIFT & (1 << History.SURVIVOR_BITS) - 1);
    }

    /**
     * Whether all members know the last recovery. If it was made below wire version 7, its
     * survivors may not.
     *
     * @hidden
     */
    public boolean isRecoveryKnownToAll() {
        return (history & ALL_COUNT) != 0;
    }

    /**
     * Marks an encoded configuration for a client: all its members follow the leader.
     *
     * @hidden
     */
    public static void markComplete(final MutableDirectBuffer encoded) {
        encoded.putInt(4, encoded.getInt(4, LITTLE_ENDIAN) | COMPLETE, LITTLE_ENDIAN);
    }

    /**
     * Whether this was decoded from a reply with the mark of {@link #markComplete}.
     *
     * @hidden
     */
    public boolean isComplete() {
        return (history & COMPLETE) != 0;
    }

    /**
     * Returns the random number that identifies the cluster; 0 in older logs.
     *
     * @hidden
     */
    public long clusterIdentity() {
        return clusterIdentity;
    }

    /**
     * The same with a {@link #floorMs}.
     *
     * @hidden
     */
    public Configuration withFloorMs(final long ms) {
        return new Configuration(members, isForced, clusterIdentity, isClusterIdentityCommitted,
                ms, history);
    }

    /**
     * The millisecond from which a restored cluster's tokens start at the least; 0 for none.
     *
     * @hidden
     */
    public long floorMs() {
        return floorMs;
    }

    /**
     * Whether the cluster's identity was committed before this entry was appended.
     *
     * @hidden
     */
    public boolean isClusterIdentityCommitted() {
        return isClusterIdentityCommitted;
    }

    /** All members, in ascending order of their ids. */
    public List<Member> members() {
        return members;
    }

    /** The member with that id, or null. */
    public Member member(final int id) {
        for (int i = 0; i < members.size(); i++) {       // an iterator would be allocated
            if (members.get(i).id == id) {
                return members.get(i);
            }
        }
        return null;
    }

    /** Whether the voters before and after differ, so that both majorities are needed. */
    public boolean isJoint() {
        return isJoint;
    }

    /** Whether a new history begins with this configuration, after an operator accepted a loss. */
    public boolean isForced() {
        return isForced;
    }

    /**
     * The members in the order in which a leader sends to them: voters, learners, observers.
     *
     * @hidden
     */
    public Stream<Member> inReplicationOrder() {
        return members.stream().sorted(Comparator.comparingInt(member ->
                member.isVoter() ? 0 : member.before == MemberRole.LEARNER ? 1 : 2));
    }

    /**
     * Returns the configuration that results when the current membership change completes.
     *
     * @hidden
     */
    public Configuration afterChange() {
        return of(members.stream().filter(member -> member.after != MemberRole.NONE)
                .map(member -> member.withRoles(member.after, member.after)).toList());
    }

    /**
     * Returns a copy in which unknown storage identities are filled in from {@code reported}, by
     * member id. Known identities never change.
     *
     * @hidden
     */
    public Configuration bindIdentities(final LongUnaryOperator reported) {
        return new Configuration(members.stream().map(m -> m.identity != UNBOUND ? m
                : m.withIdentity(reported.applyAsLong(m.id))).toList(), false, clusterIdentity,
                isClusterIdentityCommitted, 0, history);
    }

    /**
     * Whether a member with that id may use a storage with that identity.
     *
     * @hidden
     */
    public boolean acceptsIdentity(final int id, final long identity) {
        final Member member = member(id);
        return member == null || member.identity == UNBOUND || member.identity == identity;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Configuration that && members.equals(that.members)
                && isForced == that.isForced;
    }

    @Override
    public int hashCode() {
        return members.hashCode();
    }

    /** Lists the members with their roles, such as {@code 1:voter 4:learner-voter}. */
    @Override
    public String toString() {
        final StringBuilder words = new StringBuilder(isForced ? "forced" : "");
        for (final Member member : members) {
            words.append(words.isEmpty() ? "" : " ").append(member.id).append(':')
                    .append(member.before).append(member.before == member.after ? ""
                            : "-" + member.after);
        }
        return words.toString().toLowerCase(java.util.Locale.ROOT);
    }
}
