package io.quorate.node.engine;

import io.quorate.port.Transport;
import io.quorate.raft.Configuration.Member;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.security.KeyList;
import io.quorate.security.KeyListChangeGuard;
import io.quorate.security.PeerKey;
import io.quorate.security.TrustedKey;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

/**
 * Refuses a list of keys that would cost a member its majority. A voter counts if it is up and the
 * list has the key that it uses: a list with a voter's next key alone would cut it off as well.
 * Where that key is not known, any key of the voter counts.
 *
 * <p>While no majority is up, the voters of the last one count. Otherwise a short outage would let
 * a refused list in, and so become a lasting one. The node's thread calls {@link #update}; any
 * thread may ask.
 */
final class KeyListMajorityGuard implements KeyListChangeGuard {
    private final int self;
    private final PeerKey own;
    private final IntPredicate hasLostItsDisk;
    private final IntPredicate isFineForLeader;
    private volatile View view = new View(Configuration.EMPTY, new Int2ObjectHashMap<>(), Set.of());
    private volatile View hopeful = view;        // counts members that have only just returned
    private final IntHashSet unreachable = new IntHashSet();     // at the last update

    /** The members, the key that each one has last proved, and those that count as down. */
    private record View(Configuration members, Int2ObjectHashMap<TrustedKey> inUse,
            Set<Integer> down) {
    }

    KeyListMajorityGuard(final int self, final PeerKey own, final IntPredicate hasLostItsDisk,
            final IntPredicate isFineForLeader) {
        this.isFineForLeader = isFineForLeader;
        this.hasLostItsDisk = hasLostItsDisk;
        this.self = self;
        this.own = own;
    }

    /** Notes the members, their keys and who is down. Allocates only if that has changed. */
    void update(final Configuration members, final Transport transport) {
        if (!isCurrent(members, transport)) {
            final Int2ObjectHashMap<TrustedKey> inUse = new Int2ObjectHashMap<>();
            unreachable.clear();
            for (final Member member : members.members()) {
                if (isDown(member.id(), transport)) {
                    unreachable.add(member.id());
                }
                final TrustedKey key = transport.memberKey(member.id());
                if (key != null) {
                    inUse.put(member.id(), key);
                }
            }
            final boolean isMajorityUp = isMajority(members, id -> !unreachable.contains(id));
            view = new View(members, inUse, isMajorityUp ? Set.copyOf(unreachable) : view.down);
            hopeful = new View(members, inUse, unreachable.stream()
                    .filter(id -> isAway(id, transport)).collect(Collectors.toSet()));
        }
    }

    /** A member may return without its disk, which only a leader can tell. */
    private boolean isDown(final int id, final Transport transport) {
        return isAway(id, transport) || view.down.contains(id) && !isFineForLeader.test(id);
    }

    private boolean isAway(final int id, final Transport transport) {
        return id != self && !transport.isReachable(id) || hasLostItsDisk.test(id);
    }

    private boolean isCurrent(final Configuration members, final Transport transport) {
        final View known = view;
        boolean isCurrent = members.equals(known.members);
        for (int i = 0; isCurrent && i < members.members().size(); i++) {
            final int id = members.members().get(i).id();
            isCurrent = Objects.equals(transport.memberKey(id), known.inUse.get(id))
                    && isDown(id, transport) == unreachable.contains(id)
                    && isAway(id, transport) == hopeful.down.contains(id);
        }
        return isCurrent;
    }

    @Override
    public String objection(final KeyList current, final KeyList next) {
        final String objection = objection(view, current, next);
        return objection != null ? objection : objection(hopeful, current, next);
    }

    private String objection(final View known, final KeyList current, final KeyList next) {
        if (hasMajority(known, next) || !hasMajority(known, current)) {
            return null;
        }
        final List<Integer> down = voters(known, known.down::contains);
        return "would cost member " + self + " its majority, as it lacks the keys that members "
                + voters(known, id -> !isListed(known, id, next)) + " use"
                + (down.isEmpty() ? "; "
                        : ", while members " + down + " are down or have no vote, as far as it"
                                + " knows; bring those back first, and ")
                + "keep each old key until its member runs with the new one";
    }

    private static List<Integer> voters(final View known, final IntPredicate filter) {
        return known.members.members().stream().filter(Member::isVoter).map(Member::id)
                .filter(filter::test).toList();
    }

    private boolean hasMajority(final View known, final KeyList list) {
        return isMajority(known.members,
                id -> !known.down.contains(id) && isListed(known, id, list));
    }

    /** Whether a majority counts; during a membership change, of both the old and new voters. */
    private static boolean isMajority(final Configuration members, final IntPredicate counts) {
        return isMajority(members, counts, Member::before)
                && isMajority(members, counts, Member::after);
    }

    private static boolean isMajority(final Configuration members, final IntPredicate counts,
            final Function<Member, MemberRole> role) {
        final List<Member> voters = members.members().stream()
                .filter(member -> role.apply(member) == MemberRole.VOTER).toList();
        return voters.isEmpty()
                || 2 * voters.stream().mapToInt(Member::id).filter(counts).count() > voters.size();
    }

    private boolean isListed(final View known, final int id, final KeyList list) {
        final TrustedKey proved = known.inUse.get(id);
        final PeerKey key = id == self ? own : proved == null ? null : proved.key();
        return list.ofMember(id).stream().anyMatch(line -> key == null || line.key().equals(key));
    }
}
