package io.quorate.benchmarks.cli;

import io.quorate.results.run.Git;
import io.quorate.results.run.InterruptedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.server.cli.BadInputException;
import java.io.File;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.format.OutputFormat;

/** Has JMH run the forks of one side of a {@link MeasurementPlan}. */
public interface ForkStarter {
    /** A fork has failed. */
    final class Failure extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private final String output;
        private final boolean isViolation;

        /** With the reason in one line, and the output that the user has not seen yet. */
        Failure(final String reason, final String output, final boolean isViolation) {
            super(reason);
            this.output = output;
            this.isViolation = isViolation;
        }

        /** Whether the fork broke a safety check, such as by losing an answered command. */
        boolean isViolation() {
            return isViolation;
        }

        /** Returns what is to follow the sentence about this failure; may be empty. */
        String output() {
            return output.isEmpty() ? "" : "\n" + output;
        }
    }

    /**
     * Creates the side's folder, with a record of the build, the JVM and the settings.
     *
     * @throws BadInputException if the forks' JVM refuses its flags
     */
    RunFolder newFolder(MeasurementPlan plan, MeasurementPlan.Side side);

    /**
     * Checks that new forks would measure the same as those of an interrupted run.
     *
     * @throws BadInputException if they would not
     */
    default void requireResumable(final InterruptedRun run) {
        // the commit and the command line are the same
    }

    /** The jars and programs that all forks run. */
    default List<Path> code() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of).toList();
    }

    /** Those that only some cases run. A user may fix them until such a case has a result. */
    default List<Path> codeOf(final BenchmarkCase of) {
        return List.of();
    }

    /** The commit that the forks run. */
    default Git git() {
        return Git.ofThisBuild();
    }

    /** Runs JMH's warm-up forks for a case, of which nothing is recorded. */
    default void warmUp(final BenchmarkCase of, final OutputFormat output) {
        // there are none unless they were asked for
    }

    /**
     * Runs one fork.
     *
     * @param flags  for the fork's JVM, besides the starter's own
     * @param result where JMH writes its JSON
     * @return the results, if JMH ran in this JVM; else none
     * @throws Failure if the fork has failed
     */
    Collection<RunResult> run(BenchmarkCase of, List<String> flags, Path result,
            OutputFormat output);
}
