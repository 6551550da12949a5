package io.quorate.server;

import io.quorate.JvmFlags;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandRunner;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Printable;
import io.quorate.server.cli.StandardOutput;
import io.quorate.server.cli.Version;
import io.quorate.server.cli.WindowsArguments;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Runs one member of a cluster, or asks a running cluster: the command line of the server. */
@Command(name = "quorate",
        subcommands = {InitCommand.class, NodeCommand.class, ClientCommand.class,
    RecoverCommand.class, BackupCommand.class, KeygenCommand.class},
        header = "A replicated key-value store, built on the Quorate Raft core.",
        synopsisHeading = "%nUsage: ",
        customSynopsis = "quorate VERB ...",
        commandListHeading = "%nVerbs:%n",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:success", "1:failure", "2:bad input; nothing ran",
        "3:a member cannot listen on its address"},
        footer = """

                Examples:
                  quorate init alpha:9001 beta:9001 gamma:9001
                  quorate node FILE                 runs one member of a cluster
                  quorate client FILE put KEY VALUE
                  quorate status FILE               short for: quorate client FILE status
                  quorate members FILE              short for: quorate client FILE members
                  quorate --version

                Run "quorate VERB --help" for details of a verb.""")
public final class Main {
    private static final Set<String> HELP = Set.of("help", "--help", "-h");
    private static final Set<String> SHORT_FORMS = Set.of("status", "members");

    private Main() {
    }

    /** Exits with an {@link ExitCode}. */
    public static void main(final String[] arguments) {
        final PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        // A library's warning takes one line, in verbs that have no log of their own.
        System.getProperties().putIfAbsent("java.util.logging.SimpleFormatter.format",
                "%4$s: %5$s%6$s%n");
        ClassArchiveCheck.run(err);
        System.exit(run(new StandardOutput(System.out), err,
                WindowsArguments.asTyped(arguments)));
    }

    /** Runs the verb that the arguments begin with, and returns its exit code. */
    static int run(final PrintWriter out, final PrintWriter err, final String... arguments) {
        if (arguments.length > 0 && arguments[0].equals("--version")) {
            out.println(Version.line());
            return ExitCode.OK;
        }
        final CommandLine commands = commands();
        if (arguments.length > 1 && arguments[0].equals("help")) {
            return run(out, err, askingForHelp(commands, err, arguments));
        }
        if (isHelpOnShortAction(commands, arguments)) {
            return run(out, err, "help", arguments[0], arguments[1]);
        }
        if (arguments.length == 0 || HELP.contains(arguments[0])) {
            commands.usage(out);
            return ExitCode.OK;
        }
        final CommandRunner runner = new CommandRunner(out, err, UnaryOperator.identity());
        try {
            JvmFlags.requireCore(List.of());             // before any verb makes a buffer
        } catch (final IllegalStateException e) {
            return runner.report(new BadInputException(e.getMessage(), e));
        }
        return runner.run(commands, inFull(arguments));
    }

    /**
     * Turns {@code help VERB ACTION} into {@code VERB ACTION --help}. It drops all other words,
     * because after some of them {@code --help} would count as data, and the action would run.
     */
    private static String[] askingForHelp(final CommandLine commands, final PrintWriter err,
            final String... arguments) {
        final List<String> words = new ArrayList<>(List.of(arguments).subList(1, arguments.length));
        if (SHORT_FORMS.contains(words.get(0))) {
            words.add(0, "client");
        }
        final List<String> names = new ArrayList<>();
        CommandLine level = commands;
        for (final String word : words) {
            if (level.getSubcommands().containsKey(word)) {
                level = level.getSubcommands().get(word);
                names.add(word);
            } else {
                err.println(Printable.message("quorate: help ignores \"" + word + "\", which is"
                        + " not an action of \"" + level.getCommandSpec().qualifiedName() + "\""));
            }
        }
        names.add("--help");
        return names.toArray(String[]::new);
    }

    /** Whether these are words such as {@code members add --help}, in which none is a FILE. */
    private static boolean isHelpOnShortAction(final CommandLine commands,
            final String... arguments) {
        return arguments.length > 2 && SHORT_FORMS.contains(arguments[0])
                && Stream.of(arguments).anyMatch(Set.of("--help", "-h")::contains)
                && commands.getSubcommands().get("client").getSubcommands().get(arguments[0])
                        .getSubcommands().containsKey(arguments[1]);
    }

    /** All verbs, ready to parse one command. */
    static CommandLine commands() {
        return new CommandLine(new Main());
    }

    /**
     * Expands {@code status FILE ...} to {@code client FILE status ...}, and {@code members}
     * likewise.
     */
    private static String[] inFull(final String... arguments) {
        if (!SHORT_FORMS.contains(arguments[0])) {
            return arguments;
        }
        final List<String> words = new ArrayList<>(List.of(arguments));
        final String verb = words.remove(0);
        final boolean isFileGiven = !words.isEmpty() && !words.get(0).startsWith("-");
        final String file = isFileGiven ? words.remove(0) : "FILE";     // as for --help
        words.addAll(0, List.of("client", file, verb));
        return words.toArray(String[]::new);
    }
}
