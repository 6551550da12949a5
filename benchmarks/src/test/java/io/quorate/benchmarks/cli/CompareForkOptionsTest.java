package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.BadInputException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.options.Options;

class CompareForkOptionsTest {
    private static List<BenchmarkCase> stages(final String words) {
        return Planned.by("compare nodes=3 nodes=5 " + words).sides().get(1);
    }

    /** Returns the number and the milliseconds of the warm-up's iterations, then of the others. */
    private static List<Long> iterations(final BenchmarkCase of) {
        final Options options = of.options();
        return List.of((long) of.warmups(),
                options.getWarmupTime().get().convertTo(TimeUnit.MILLISECONDS),
                (long) options.getMeasurementIterations().get(),
                options.getMeasurementTime().get().convertTo(TimeUnit.MILLISECONDS));
    }

    @Test
    void eachValueOfAParameterIsAForkOfTheBenchmarksThatHaveIt() {
        final List<BenchmarkCase> cases =
                stages("--benchmark CommitThroughput|FailoverTime -p window=1,64");

        assertEquals(Arrays.asList("1", "64", null),
                cases.stream().map(each -> each.params().get("window")).toList());
        cases.forEach(each -> assertEquals("5", each.params().get("nodes")));
    }

    @Test
    void iterationsAreThoseThatWereTypedAndTrialsGoBeforeThem() {
        final List<BenchmarkCase> cases = stages("-wi 4 -w 3s -i 7 -r 500ms --trials 9");

        assertEquals(List.of(4, 13), List.of(cases.get(0).warmups(), cases.get(0).iterations()));
        assertEquals(List.of(4L, 3000L, 7L, 500L), iterations(cases.get(1)));
    }

    @Test
    void commitsWarmUpEquallyLongWhetherOrNotTheirBenchmarkIsNamed() {
        final List<Long> usual = iterations(stages("-p window=64").get(1));
        final List<Long> named =
                iterations(stages("-p window=64 --benchmark CommitThroughput").get(0));

        assertEquals(16_000, usual.get(0) * usual.get(1));
        assertEquals(16_000, named.get(0) * named.get(1));
    }

    @Test
    void theValuesOfAParameterAreTheSidesIfThereAreNone() {
        final Planned plan = Planned.by(
                "compare -p nodes=3 -p storage=chronicle,mapped -p window=1,8 --benchmark commits");

        assertEquals(2, plan.sides().size());
        assertEquals(List.of("chronicle", "chronicle", "mapped", "mapped"),
                plan.parameter("storage"));
    }

    @ParameterizedTest
    @CsvSource({"-p windw=1, has a parameter windw", "-p window, is not KEY=VALUES",
        "-p nodes=7, would replace the nodes", "-i 0, should be positive",
        "-r soon, JMH does not understand"})
    void whatCannotBeRunIsRefused(final String words, final String reason) {
        final String message = assertThrows(BadInputException.class, () -> stages(words))
                .getMessage();

        assertTrue(message.contains(reason), message);
    }
}
