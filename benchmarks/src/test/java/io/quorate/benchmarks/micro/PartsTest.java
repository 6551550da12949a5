package io.quorate.benchmarks.micro;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.benchmarks.OneJmhAtATime;
import java.util.Arrays;
import java.util.Collection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Benchmarks of single parts check what they did, and fail where it is not so. */
@ExtendWith(OneJmhAtATime.class)
@Tag("long")
class PartsTest {
    @ParameterizedTest
    @ValueSource(strings = {"CoreStep", "Crc", "Frame", "HandOff", "Log", "LogLength", "LogSync",
        "MajoritySync", "Opening", "Quorum", "Session", "SnapshotFile", "TermLookup"})
    void eachRunsAndItsOwnChecksHold(final String name) {
        final Collection<RunResult> results = run(new OptionsBuilder()
                .include("\\." + name + "Benchmark\\.").forks(0).warmupIterations(0)
                .measurementIterations(1).measurementTime(TimeValue.milliseconds(20))
                .param("sessions", "1000").param("mebibytes", "1").param("payload", "32")
                .param("entries", "1000")
                .shouldFailOnError(true).verbosity(VerboseMode.SILENT).build());

        assertTrue(results.size() >= 2, "a figure and its baseline, not " + results.size());
        results.forEach(result -> assertTrue(result.getPrimaryResult().getScore() > 0,
                result.getParams()::id));
    }

    /** JMH keeps to itself which benchmark failed, and why. */
    private static Collection<RunResult> run(final Options options) {
        try {
            return new Runner(options).run();
        } catch (final RunnerException e) {
            final Throwable[] thrown = e.getCause() == null ? new Throwable[0]
                    : e.getCause().getSuppressed();
            return fail(options.getIncludes() + ": " + e.getMessage() + " "
                    + Arrays.toString(thrown), e);
        }
    }
}
