package io.quorate.server;

import io.quorate.node.Explanation;
import io.quorate.node.MemberStatus;
import io.quorate.raft.Role;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The end of {@code status}: one member's explanation of the first shard that is not green. */
final class StatusExplanation {
    private StatusExplanation() {
    }

    /**
     * Prints an explanation of the first shard for which any member reports a problem; prints
     * nothing if there is none.
     */
    static void print(final List<MemberShardStatuses> answers, final int shards,
            final CommandOutput out) {
        IntStream.range(0, shards)
                .filter(shard -> answers.stream().anyMatch(answer -> explains(answer, shard)))
                .findFirst().ifPresent(shard -> out.note("\n"
                        + (shards == 1 ? "" : "shard      " + shard + "\n")
                        + best(answers, shard).toString().stripTrailing()));
    }

    /** Whether a member's answer has findings; that of an older build has none. */
    private static boolean explains(final MemberShardStatuses answer, final int shard) {
        return answer.why().containsKey(shard) && !answer.why().get(shard).findings().isEmpty();
    }

    /**
     * Returns the leader's explanation of a shard, or else that of the member with the most
     * complete log.
     */
    private static Explanation best(final List<MemberShardStatuses> answers, final int shard) {
        return answers.stream().filter(answer -> explains(answer, shard))
                .max(Comparator.comparing(answer -> answer.of(shard), Comparator
                        .comparing((MemberStatus copy) -> copy.role() == Role.LEADER)
                        .thenComparing(LogEnd::of)))
                .orElseThrow().why().get(shard);
    }
}
