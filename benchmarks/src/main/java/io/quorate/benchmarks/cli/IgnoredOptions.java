package io.quorate.benchmarks.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Prints a note for each typed option that a command ignores in its current mode. Options are named
 * by their longest name, and positional arguments by their label, such as {@code RUN}. The notes go
 * to standard error, so that the command's output can still be redirected to a file.
 */
public final class IgnoredOptions {
    private IgnoredOptions() {
    }

    /**
     * Notes those of {@code ignored} that were typed.
     *
     * @param when continues the sentence "OPTION has no effect", such as "with --check"
     */
    public static void note(final CommandSpec command, final String when, final String... ignored) {
        print(command, when, List.of(ignored)::contains);
    }

    /** Notes everything that was typed, except {@code used}. */
    public static void noteAllBut(final CommandSpec command, final String when,
            final String... used) {
        print(command, when, Predicate.not(List.of(used)::contains));
    }

    private static void print(final CommandSpec command, final String when,
            final Predicate<String> isIgnored) {
        final PrintWriter err = command.commandLine().getErr();
        command.commandLine().getParseResult().matchedArgs().stream()
                .map(arg -> arg instanceof OptionSpec option ? option.longestName()
                        : arg.paramLabel())
                .distinct().filter(isIgnored)
                .forEach(name -> err.println("note: " + name + " has no effect " + when));
        err.flush();
    }
}
