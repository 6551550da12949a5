package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.BadInputException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CompareForkOptionsTest {
    private static List<JmhStage> stages(final String words) {
        final CompareForkOptions options = new CompareForkOptions();
        new CommandLine(options).parseArgs(words.split(" ", -1));
        final ParameterPreset side = ParameterPreset.of("nodes=5");
        return options.stages(List.of("nodes=3", "nodes=5")).of(side, List.of(side), 1, 42);
    }

    @Test
    void eachValueOfAParameterIsAForkOfTheBenchmarksThatHaveIt() {
        final List<JmhStage> stages =
                stages("--benchmark CommitThroughput|FailoverTime -p window=1,64");

        assertEquals(Arrays.asList(List.of("1"), List.of("64"), null),
                stages.stream().map(stage -> stage.params().get("window")).toList());
        stages.forEach(stage -> assertEquals(List.of("5"), stage.params().get("nodes")));
    }

    @Test
    void iterationsAreThoseThatWereTypedAndTrialsGoBeforeThem() {
        final List<JmhStage> stages = stages("-wi 4 -w 3s -i 7 -r 500ms --trials 9");

        final JmhStage failover = stages.get(0);
        final JmhStage commits = stages.get(1);
        assertEquals(List.of(0, 9), List.of(failover.warmups(), failover.iterations()));
        assertEquals(List.of(4, 3.0, 7, 0.5), List.of(commits.warmups(), commits.warmupSeconds(),
                commits.iterations(), commits.seconds()));
    }

    @Test
    void commitsWarmUpEquallyLongWhetherOrNotTheirBenchmarkIsNamed() {
        final JmhStage usual = stages("-p window=64").get(1);
        final JmhStage named = stages("-p window=64 --benchmark CommitThroughput").get(0);

        assertEquals(16, usual.warmups() * usual.warmupSeconds());
        assertEquals(16, named.warmups() * named.warmupSeconds());
    }

    @Test
    void aParameterThatTakesAwayADifferenceOfTwoPresetsIsNamed() {
        final CompareForkOptions options = new CompareForkOptions();
        new CommandLine(options).parseArgs("-p", "heartbeatMs=5", "-p", "window=1");
        final List<String> sides = List.of("raft-default", "raft-fast");

        assertEquals(List.of("heartbeatMs"), options.stages(sides)
                .replacedDifferences(sides.stream().map(ParameterPreset::of).toList()));
    }

    @ParameterizedTest
    @CsvSource({"-p windw=1, has a parameter windw", "-p window, is not KEY=VALUES",
        "-p nodes=7, would replace the nodes", "-i 0, must be 1 or more",
        "-r soon, JMH does not understand"})
    void whatCannotBeRunIsRefused(final String words, final String reason) {
        final String message = assertThrows(BadInputException.class, () -> stages(words))
                .getMessage();

        assertTrue(message.contains(reason), message);
    }
}
