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
        assertEquals(List.of("3 of 4 shards kept their leader; you can run the command again",
                "shards 0, 2: behind", "shard 1: no leader"),
                refusalOf("behind", "no leader", "behind", DONE));
        assertEquals(List.of("shard 0: not handed over", "shard 1: not handed over",
                "shard 2: not handed over", "shard 3: handed over"),
                out.toString().lines().toList());
    }

    @Test
    void aRefusalOfAllShardsIsSaidOnce() {
        assertEquals(List.of("3 of 3 shards kept their leader; you can run the command again",
                "all shards: no voter"), refusalOf("no voter", "no voter", "no voter"));
    }

    @ParameterizedTest
    @CsvSource({"NO_LEADER, NO_LEADER, NO_LEADER", "IN_DOUBT, NO_LEADER, FAILED",
        "NO_LEADER, IN_DOUBT, IN_DOUBT"})
    void theExitCodeSaysThatNothingWasDoneOnlyIfNoShardCanHaveMoved(final CommandFailureCode first,
            final CommandFailureCode second, final CommandFailureCode ofCommand) {
        final ShardLeadershipTransfers transfers = new ShardLeadershipTransfers(2, shard -> {
            throw new CommandFailedException(shard == 0 ? first : second, "it failed");
        }, failure -> false);

        assertEquals(ofCommand,
                text.codeOf(assertThrows(CommandFailedException.class, () -> transfers.run(text))));
    }

    @Test
    void noFurtherShardWaitsForAMemberThatIsDown() {
        assertEquals(List.of("2 of 3 shards kept their leader; you can run the command again",
                "shard 1: " + DOWN,
                "the remaining shards were not tried, because they would fail in the same way"),
                refusalOf(DONE, DOWN, DONE));
    }
}
