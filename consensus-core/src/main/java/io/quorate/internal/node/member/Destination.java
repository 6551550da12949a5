package io.quorate.internal.node.member;

import io.quorate.internal.waits.WaitGuard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The members to which a call can go. It finds out whether the call depends on the calling thread.
 *
 * @param identity  the cluster's identity; 0 while it is not known
 * @param addresses of those members, by id
 */
public record Destination(long clusterId, long identity, Map<Integer, String> addresses) {
    /** Returns the destination of calls to these members of one cluster. */
    public static Destination of(final List<MemberThread> members) {
        final Map<Integer, String> addresses = new HashMap<>();
        members.forEach(member -> addresses.put(member.id(), member.addressOf(member.id())));
        return new Destination(members.get(0).clusterId(), members.get(0).identity(), addresses);
    }

    /**
     * Returns the guard of waits for a call. A follower's thread may wait if the other members can
     * answer without it.
     *
     * @param destination asked only on threads that run a member; null if it is not known
     * @param needsLeader whether the call needs the leader and a majority, or any one member
     */
    public static WaitGuard guard(final Supplier<Destination> destination,
            final boolean needsLeader) {
        return orRanLast -> {
            final List<MemberThread> blocked = MemberThread.ofCurrentThread(orRanLast);
            final Destination known = blocked.isEmpty() ? null : destination.get();
            return known == null ? null : known.conflict(blocked, needsLeader);
        };
    }

    private String conflict(final List<MemberThread> ofThread, final boolean needsLeader) {
        final List<MemberThread> blocked = ofThread.stream().filter(this::isClusterOf).toList();
        final List<Integer> ids = blocked.stream().map(MemberThread::id).toList();
        for (final MemberThread member : blocked) {
            // A client prefers the leader, also for calls that any member could answer.
            if (ids.containsAll(addresses.keySet())
                    || (member.isLeader() && (needsLeader || addresses.containsKey(member.id())))
                    || (needsLeader && member.lacksQuorumWithout(ids))) {
                return member.misuse();
            }
        }
        blocked.forEach(MemberThread::onAllowedWait);
        return null;
    }

    /** Unrelated clusters may share an id, so the identity or an address must match too. */
    private boolean isClusterOf(final MemberThread member) {
        if (clusterId != member.clusterId()) {
            return false;
        }
        if (identity != 0 && member.identity() != 0) {
            return identity == member.identity();
        }
        return addresses.entrySet().stream()
                .anyMatch(at -> Objects.equals(at.getValue(), member.addressOf(at.getKey())));
    }
}
