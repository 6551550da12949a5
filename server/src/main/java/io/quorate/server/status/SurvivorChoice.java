package io.quorate.server.status;

import io.quorate.node.MemberStatus;
import io.quorate.raft.MemberRole;
import io.quorate.server.client.MemberShardStatuses;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Chooses the member with the most complete log of a shard that has no leader, as the one on which
 * to run {@code recover --members}.
 *
 * @param shard     the shard, from 0
 * @param isSharded whether the cluster has several
 * @param survivors what the members of the shard that answer have said
 */
record SurvivorChoice(int shard, boolean isSharded, List<MemberStatus> survivors) {
    /**
     * Leaves out those that are no members by their own logs, which recover would refuse. Also
     * leaves out empty members, because the vote of one that has lost its disk does not count.
     */
    static SurvivorChoice of(final int shard, final int shards,
            final List<MemberShardStatuses> answers) {
        return new SurvivorChoice(shard, shards > 1, answers.stream()
                .map(answer -> answer.of(shard))
                .filter(copy -> copy != null && copy.memberRole() != MemberRole.NONE)
                .filter(copy -> copy.positions().last() > 0).toList());
    }

    /** The chosen member, the lowest id among equals; empty if the logs cannot be compared. */
    Optional<Integer> best() {
        return survivors.size() > 1 && !oldBuilds().isEmpty() ? Optional.empty()
                : survivors.stream().max(Comparator.<MemberStatus, LogEnd>comparing(LogEnd::of)
                        .thenComparing(MemberStatus::id, Comparator.reverseOrder()))
                        .map(MemberStatus::id);
    }

    private List<MemberStatus> oldBuilds() {
        return survivors.stream().filter(copy -> !LogEnd.of(copy).isKnown()).toList();
    }

    /** The command for the chosen member's host, where FILE is that member's configuration. */
    String command() {
        return "quorate recover FILE --members " + ids(survivors, ",")
                + (isSharded ? " --shards " + shard : "") + " --i-may-lose-acknowledged-writes";
    }

    /** Returns the advice for an operator; empty if no member answers. */
    Optional<String> advice() {
        if (survivors.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of((isSharded ? "shard " + shard + " has no leader" : "there is no leader")
                + ", and the logs end with: " + survivors.stream()
                        .map(copy -> "member " + copy.id() + ", " + LogEnd.of(copy))
                        .collect(Collectors.joining("; "))
                + "\n" + best().map(this::adviceFor).orElseGet(this::adviceWithoutChoice));
    }

    private String adviceFor(final int id) {
        return "member " + id + " has the most complete log of those that answer. Only if a"
                + " majority of the voters is lost permanently, stop member " + id
                + " and run this with its FILE:\n  " + command();
    }

    private String adviceWithoutChoice() {
        return "the most complete log is not known, because an old build (member "
                + ids(oldBuilds(), ", ") + ") does not report the term of its last entry. Before"
                + " you recover, stop each such member and run \"quorate recover FILE --dry-run\""
                + " of this build with its FILE. The highest term wins, then the highest entry";
    }

    private static String ids(final List<MemberStatus> members, final String separator) {
        return members.stream().map(member -> Integer.toString(member.id()))
                .collect(Collectors.joining(separator));
    }
}
