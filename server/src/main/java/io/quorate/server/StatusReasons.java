package io.quorate.server;

import io.quorate.node.Explanation;
import io.quorate.raft.Role;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The end of {@code status}: one member's explanation of the first shard that is not green. */
final class StatusReasons {
    private StatusReasons() {
    }

    /** Prints nothing if all members that answer see everything green, and no clone. */
    static void print(final List<MemberAnswer> answers, final int shards, final PrintWriter out) {
        IntStream.range(0, shards)
                .filter(shard -> answers.stream().anyMatch(at -> at.why().containsKey(shard)))
                .findFirst().ifPresent(shard -> {
                    final Explanation why = best(answers, shard);
                    if (!why.findings().isEmpty()) {
                        out.println();
                        out.print((shards == 1 ? "" : "shard      " + shard + "\n") + why);
                        out.flush();
                    }
                });
    }

    /** A leader knows most; else the member with the longest log, which may be the next one. */
    private static Explanation best(final List<MemberAnswer> answers, final int shard) {
        return answers.stream().filter(answer -> answer.why().containsKey(shard))
                .max(Comparator.comparingLong(answer -> answer.of(shard).role() == Role.LEADER
                        ? Long.MAX_VALUE : answer.of(shard).positions().last()))
                .orElseThrow().why().get(shard);
    }
}
