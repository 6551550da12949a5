package io.quorate.server.cli;

import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs commands, and turns each failure into one sentence and an {@link ExitCode}. */
public final class CommandRunner {
    /** Columns of a help text. */
    public static final int HELP_WIDTH = 100;

    /** What the JVM puts in place of bytes that it cannot decode. */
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
        for (final String argument : arguments) {
            if (argument.indexOf(UNDECODABLE) >= 0) {
                return report(new BadInputException("\"" + argument + "\" has bytes that are not"
                        + " valid in this locale's character set; type it in UTF-8, with"
                        + " LC_ALL=C.UTF-8, or give keys and values with --base64"));
            }
        }
        final Map<String, IHelpSectionRenderer> sections =
                new HashMap<>(commands.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_SYNOPSIS, CommandRunner::synopsis);
        return takingArgumentsAsTyped(commands).setOut(out).setErr(err)
                .setUsageHelpWidth(HELP_WIDTH)
                .setHelpSectionMap(sections)
                .setExecutionStrategy(parsed -> {
                    refuseEmptyLists(parsed);
                    refuseHelpAmongData(parsed);
                    return new CommandLine.RunLast().execute(parsed);
                })
                .setExecutionExceptionHandler((failure, command, parsed) -> report(failure))
                .setParameterExceptionHandler((wrong, words) -> {
                    err.println("quorate: " + Printable.message(reason(wrong)) + "; see \""
                            + wrong.getCommandLine().getCommandSpec().qualifiedName()
                            + " --help\"");
                    return ExitCode.BAD_INPUT;
                })
                .execute(arguments);
    }

    /** Adds the client's FILE to the synopsis of its actions, because picocli leaves it out. */
    private static String synopsis(final Help help) {
        if (!isClientAction(help.commandSpec().commandLine())
                || help.commandSpec().usageMessage().customSynopsis().length > 0) {
            return help.synopsis(help.synopsisHeadingLength());
        }
        return help.abbreviatedSynopsis().replaceFirst("client", "client FILE");
    }

    /** A list of nothing but commas would else look like an option that was not given. */
    private static void refuseEmptyLists(final ParseResult parsed) {
        for (final OptionSpec option : parsed.matchedOptions()) {
            if (!option.splitRegex().isEmpty() && option.stringValues().isEmpty()) {
                throw new ParameterException(parsed.commandSpec().commandLine(),
                        option.longestName() + " has no value between its commas");
            }
        }
        parsed.subcommands().forEach(CommandRunner::refuseEmptyLists);
    }

    /** Or "put KEY $value" would succeed without a write, if the value is -h. */
    private static void refuseHelpAmongData(final ParseResult parsed) {
        final ParseResult verb = parsed.asCommandLineList().getLast().getParseResult();
        if ((verb.isUsageHelpRequested() || verb.isVersionHelpRequested())
                && isClientAction(verb.commandSpec().commandLine())
                && !verb.matchedPositionals().isEmpty()) {
            throw new ParameterException(verb.commandSpec().commandLine(), "--help and --version"
                    + " take no other arguments; if one is data, put -- before it");
        }
    }

    private static String reason(final ParameterException wrong) {
        final boolean mayBeData = wrong instanceof UnmatchedArgumentException surplus
                && surplus.isUnknownOption() && isClientAction(wrong.getCommandLine());
        return wrong.getMessage() + (mayBeData ? "; if it is data, put -- before it" : "");
    }

    private static boolean isClientAction(final CommandLine verb) {
        return verb.getCommandSpec().qualifiedName().startsWith("quorate client ");
    }

    /** Turns off picocli's rewriting of arguments; -hx is not -h either. */
    public static CommandLine takingArgumentsAsTyped(final CommandLine commands) {
        return commands.setExpandAtFiles(false).setTrimQuotes(false)
                .setPosixClusteredShortOptionsAllowed(false);
    }

    /** Prints one sentence for bad input; for any other failure, its cause as well. */
    public int report(final Throwable thrown) {
        final Throwable failure = explain.apply(thrown);
        err.println(Printable.message("quorate: " + failure.getMessage()));
        if (failure instanceof BadInputException) {
            return ExitCode.BAD_INPUT;
        }
        if (failure instanceof AddressUnavailableException) {
            return ExitCode.ADDRESS_UNAVAILABLE;
        }
        if (failure.getCause() != null) {
            err.println(Printable.message("  caused by " + failure.getCause()));
        }
        return ExitCode.FAILED;
    }
}
