package io.quorate.server;

import io.quorate.server.cli.BinaryArgument;
import io.quorate.server.cli.Printable;
import io.quorate.server.cli.RawArguments;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;
import picocli.CommandLine;

/** Runs commands, and turns each failure into one sentence and an {@link ExitCode}. */
public final class CommandRunner {
    /** Columns of a help text. */
    public static final int HELP_WIDTH = 100;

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
        final String[] recovered;
        try {
            recovered = RawArguments.recover(arguments);
        } catch (final BadInputException e) {
            return report(e);
        }
        final Map<String, IHelpSectionRenderer> sections =
                new HashMap<>(commands.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_SYNOPSIS, CommandRunner::synopsis);
        return takingArgumentsAsTyped(commands).setOut(out).setErr(err)
                .setUsageHelpWidth(HELP_WIDTH)
                .setHelpSectionMap(sections)
                .setExecutionStrategy(parsed -> {
                    refuseEmptyLists(parsed);
                    return new CommandLine.RunLast().execute(parsed);
                })
                .setExecutionExceptionHandler((failure, command, parsed) -> report(failure))
                .setParameterExceptionHandler((wrong, words) -> {
                    err.println("quorate: " + Printable.message(reason(wrong)) + "; see \""
                            + wrong.getCommandLine().getCommandSpec().qualifiedName()
                            + " --help\"");
                    return ExitCode.BAD_INPUT;
                })
                .execute(recovered);
    }

    /** Adds the client's FILE to the synopsis of its actions, because picocli leaves it out. */
    private static String synopsis(final Help help) {
        if (!help.commandSpec().qualifiedName().startsWith("quorate client ")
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

    /** If an element of a list is not text, picocli itself only calls it unmatched. */
    private static String reason(final ParameterException wrong) {
        if (wrong instanceof UnmatchedArgumentException surplus) {
            return surplus.getUnmatched().stream().limit(1)
                    .filter(first -> !RawArguments.isText(first)).map(RawArguments::refusal)
                    .findFirst().orElse(wrong.getMessage());
        }
        return wrong.getMessage();
    }

    /** Turns off picocli's rewriting of arguments, and has it keep or refuse binary ones. */
    public static CommandLine takingArgumentsAsTyped(final CommandLine commands) {
        return commands.setExpandAtFiles(false).setTrimQuotes(false)
                .registerConverter(BinaryArgument.class, BinaryArgument::new)
                .registerConverter(String.class, RawArguments::requireText)
                .registerConverter(Path.class, name -> Path.of(RawArguments.requireText(name)));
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
