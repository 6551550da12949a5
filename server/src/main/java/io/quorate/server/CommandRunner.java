package io.quorate.server;

import java.io.PrintWriter;
import java.util.function.UnaryOperator;
import picocli.CommandLine;

/** Runs commands, and turns each failure into one sentence and an {@link ExitCode}. */
public final class CommandRunner {
    /** Columns of a help text. */
    public static final int HELP_WIDTH = 100;

    /** What the JVM puts for each byte of an argument that it cannot decode. */
    private static final char UNDECODABLE = 0xFFFD;

    private final PrintWriter out;
    private final PrintWriter err;
    private final UnaryOperator<Throwable> explain;

    /**
     * Runs commands that print there.
     *
     * @param out     where answers go
     * @param err     where the reason goes when something was not done
     * @param explain replaces a failure by the one to report; it may return its argument
     */
    public CommandRunner(final PrintWriter out, final PrintWriter err,
            final UnaryOperator<Throwable> explain) {
        this.out = out;
        this.err = err;
        this.explain = explain;
    }

    /** Runs the command that the arguments name, and returns its exit code. */
    public int run(final CommandLine commands, final String... arguments) {
        for (final String word : arguments) {
            if (word.indexOf(UNDECODABLE) >= 0) {
                return report(new BadInputException("\"" + word + "\" has bytes that are no text in"
                        + " this locale's character set, " + System.getProperty("native.encoding")
                        + "; type it in UTF-8, with LC_ALL=C.UTF-8"));
            }
        }
        return commands.setOut(out).setErr(err).setUsageHelpWidth(HELP_WIDTH)
                .setExecutionExceptionHandler((failure, command, parsed) -> report(failure))
                .setParameterExceptionHandler((wrong, words) -> {
                    err.println("quorate: " + wrong.getMessage() + "; \""
                            + wrong.getCommandLine().getCommandSpec().qualifiedName()
                            + " --help\" tells more");
                    return ExitCode.BAD_INPUT;
                })
                .execute(arguments);
    }

    /** Prints one sentence for bad input; for any other failure, its cause as well. */
    public int report(final Throwable thrown) {
        final Throwable failure = explain.apply(thrown);
        err.println("quorate: " + failure.getMessage());
        if (failure instanceof BadInputException) {
            return ExitCode.BAD_INPUT;
        }
        if (failure instanceof AddressUnavailableException) {
            return ExitCode.ADDRESS_UNAVAILABLE;
        }
        if (failure.getCause() != null) {
            err.println("  because of " + failure.getCause());
        }
        return ExitCode.FAILED;
    }
}
