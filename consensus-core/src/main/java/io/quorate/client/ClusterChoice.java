package io.quorate.client;

import io.quorate.internal.frames.History;
import io.quorate.raft.Configuration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which cluster and history a new client believes, from what its members have answered.
 * Two clusters may have the same {@code cluster.id} and share an address by mistake, and members
 * that a recovery has left out may still run.
 * <ol>
 * <li>The cluster is the one that has most of the given addresses. It has an address if it answers
 * there, or if its log names that member there and no other cluster answers. Failing that, it is
 * the only cluster that answers.
 * <li>The history is the newest of that cluster.
 * <li>If two clusters or two histories are left, the client believes neither.
 * </ol>
 * The choice waits for the silent addresses, unless a member of that cluster says that all of them
 * follow its leader.
 *
 * @param believed null while there is no decision
 * @param conflict names the members on both sides, if that prevents a decision; else null
 */
record ClusterChoice(History believed, String conflict) {
    static final ClusterChoice OPEN = new ClusterChoice(null, null);

    /** The longer wait, in response timeouts, before a cluster with few addresses is believed. */
    private static final int LONG_WAIT = 2;

    /** Decides by the table alone. */
    static ClusterChoice of(final MemberTable table, final ClientSettings settings) {
        final List<KnownMember> given =
                table.all.stream().filter(member -> member.given != null).toList();
        final Map<Long, List<KnownMember>> clusters = table.all.stream()
                .filter(member -> member.history != null).collect(Collectors.groupingBy(
                        member -> member.history.cluster(), TreeMap::new, Collectors.toList()));
        final List<List<KnownMember>> largest = clusters.values().stream()
                .filter(witnesses -> 2 * addressesOf(witnesses, given) > given.size()).toList();
        final Collection<List<KnownMember>> left = largest.isEmpty() ? clusters.values() : largest;
        final long shortNs = Math.min(settings.responseNs() / 2, settings.callNs() / 3);
        final boolean areAllHeard = given.stream()
                .noneMatch(member -> !member.isRefusing && member.isAwaited(table.nowNs, shortNs));
        if (left.size() != 1) {
            return left.isEmpty() || !areAllHeard ? OPEN : conflict(table, "clusters with the same"
                    + " cluster.id", left, "correct or remove the addresses of the other cluster");
        }
        final List<KnownMember> witnesses = left.iterator().next();
        final boolean isSure = !largest.isEmpty() || isRecoveredAt(witnesses, given)
                ? areAllHeard || witnesses.stream().anyMatch(member -> speaksForAll(member, given))
                : given.stream().noneMatch(member ->
                        member.isAwaited(table.nowNs, LONG_WAIT * settings.responseNs()));
        return isSure ? newest(table, witnesses) : OPEN;
    }

    private static long addressesOf(final List<KnownMember> witnesses,
            final List<KnownMember> given) {
        return given.stream().filter(member -> witnesses.contains(member) || member.history == null
                && witnesses.stream().anyMatch(witness -> names(witness, member))).count();
    }

    private static boolean names(final KnownMember witness, final KnownMember member) {
        final Configuration.Member listed = witness.list.member(member.id);
        return listed != null && listed.address().equals(member.given);
    }

    /** Whether a recovery has left the cluster with few members, all at their given addresses. */
    private static boolean isRecoveredAt(final List<KnownMember> witnesses,
            final List<KnownMember> given) {
        return witnesses.stream().anyMatch(witness -> witness.history.recoveries() > 0
                && names(witness, witness) && given.stream().allMatch(member ->
                        witness.list.member(member.id) == null || names(witness, member)));
    }

    private static boolean speaksForAll(final KnownMember witness, final List<KnownMember> given) {
        return witness.list.isComplete()
                && given.stream().allMatch(member -> witness.list.member(member.id) != null);
    }

    private static ClusterChoice newest(final MemberTable table,
            final List<KnownMember> witnesses) {
        final History newest = witnesses.stream().map(member -> member.history)
                .max(Comparator.comparingInt(History::recoveries)
                        .thenComparingInt(History::survivors)).orElseThrow();
        final Map<History.Relation, List<KnownMember>> sides = witnesses.stream()
                .collect(Collectors.groupingBy(member -> member.history.relationTo(newest)));
        return !sides.containsKey(History.Relation.RIVAL) ? new ClusterChoice(newest, null)
                : conflict(table, "histories that \"quorate recover\" has begun separately",
                        List.of(sides.get(History.Relation.SAME),
                                sides.get(History.Relation.RIVAL)),
                        "stop the members of the history that you give up");
    }

    private static ClusterChoice conflict(final MemberTable table, final String what,
            final Collection<List<KnownMember>> sides, final String remedy) {
        return new ClusterChoice(null, "the addresses lead to " + sides.size() + " " + what
                + ", and nothing was done: one has " + sides.stream().map(side -> side.stream()
                        .map(member -> table.name(member.id)).sorted()
                        .collect(Collectors.joining(" and "))).sorted()
                        .collect(Collectors.joining(", another has ")) + "; " + remedy);
    }
}
