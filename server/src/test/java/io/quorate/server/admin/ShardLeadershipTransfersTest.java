package io.quorate.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A transfer of all shards gets as far as it can, and says each refusal once. */
class ShardLeadershipTransfersTest {
    private static final String DONE = "handed over";
    private static final String DOWN = "nobody answers";

    private final StringWriter out = new StringWriter();
    private final CommandOutput text =
            new CommandOutput(new PrintWriter(out), new PrintWriter(out), false);

    private List<String> refusalOf(final String... answers) {
        final ShardLeadershipTransfers transfers = new ShardLeadershipTransfers(answers.length,
                shard -> {
                    if (!answers[shard].equals(DONE)) {
                        throw new CommandFailedException(CommandFailureCode.FAILED, answers[shard]);
                    }
                    return DONE;
                }, failure -> DOWN.equals(failure.getMessage()));
        return assertThrows(IllegalStateException.class, () -> transfers.run(text))
                .getMessage().lines().map(String::strip).toList();
    }

    @Test
    void aShardThatRefusesDoesNotStopTheOthers() {
        assertEquals(List.of(
                "the transfer failed for 3 of 4 shards; you can run the command again",
                "shards 0, 2: behind", "shard 1: no leader"),
                refusalOf("behind", "no leader", "behind", DONE));
        assertEquals(List.of("shard 0: failed", "shard 1: failed", "shard 2: failed",
                "shard 3: handed over"), out.toString().lines().toList());
    }

    @Test
    void aRefusalOfAllShardsIsSaidOnce() {
        assertEquals(List.of(
                "the transfer failed for 3 of 3 shards; you can run the command again",
                "all shards: no voter"), refusalOf("no voter", "no voter", "no voter"));
    }

    @ParameterizedTest
    @CsvSource({"IN_DOUBT, NO_LEADER", "NO_LEADER, IN_DOUBT"})
    void theCommandIsInDoubtIfAnyShardIs(final CommandFailureCode first,
            final CommandFailureCode last) {
        final ShardLeadershipTransfers transfers = new ShardLeadershipTransfers(2, shard -> {
            throw new CommandFailedException(shard == 0 ? first : last, "it failed");
        }, failure -> false);

        assertEquals(CommandFailureCode.IN_DOUBT,
                assertThrows(CommandFailedException.class, () -> transfers.run(text)).failure());
    }

    @Test
    void noFurtherShardWaitsForAMemberThatIsDown() {
        assertEquals(List.of(
                "the transfer failed for 2 of 3 shards; you can run the command again",
                "shard 1: " + DOWN,
                "the remaining shards were not tried, because they would fail in the same way"),
                refusalOf(DONE, DOWN, DONE));
    }
}
