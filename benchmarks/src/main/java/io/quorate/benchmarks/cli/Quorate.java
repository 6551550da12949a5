package io.quorate.benchmarks.cli;

import io.quorate.internal.text.TypoSuggestion;
import io.quorate.results.ResultsException;
import io.quorate.server.BackupCommand;
import io.quorate.server.ClientCommand;
import io.quorate.server.InitCommand;
import io.quorate.server.KeygenCommand;
import io.quorate.server.NodeCommand;
import io.quorate.server.RecoverCommand;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandRunner;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.RunnerException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The command line: {@code quorate COMMAND ...}. If the first argument is no command of ours, JMH
 * gets all arguments unchanged.
 */
@Command(name = "quorate",
        header = "A fast Raft core for the JVM, and its benchmark suite.",
        synopsisHeading = "%nUsage: ",
        customSynopsis = """
        quorate VERB ...           see "quorate VERB --help" for details
               quorate REGEX [options]    run benchmarks with plain JMH (-h lists its options)""",
        commandListHeading = "%nVerbs:%n",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:success", "1:a failure or a regression", "2:bad input; nothing was run"},
        footer = """

        Examples:
          quorate quick                                 what do the intervals change?
          quorate tune                                  choose a heartbeat and timeout
          quorate run election heartbeat=10ms,50ms      measure and record a grid
          quorate run paper.toml                        the same from a plan's file
          quorate compare raft-default raft-fast        which configuration is better?
          quorate compare main HEAD                     is my patch slower?
          quorate report --format latex                 tables and pictures of the latest run
          quorate node FILE                             run one member of a cluster
          quorate client FILE status                    show the status of each member

        More verbs:
          list         Lists the benchmarks, with their questions and parameters.
          peers        Compares Quorate with other systems in one run.
          scenario     Injects faults into a cluster, and shows what its clients see.
          sim          Checks safety under faults, in virtual time.
          doctor       Checks this host for problems that disturb measurements.
          init         Writes the settings and keys of a new cluster.
          keygen       Creates a private key, and prints its line for the list of trusted keys.
          backup       Checks or restores a backup.
          recover      Recovers from damaged data or a lost majority, as a last resort.""")
public final class Quorate {
    private static final String HINT_AT_ALL =
            "\"quorate help --all\" adds the verbs for Quorate's authors, and other spellings.";
    /** What {@code help --all} adds to the help. */
    private static final String OTHER_VERBS = """
            Verbs for Quorate's authors:
              history      Checks linearizability under faults, with members in one JVM.
              endure       Checks safety under faults, with members as separate processes.
              gate         Checks a change for regressions, such as extra messages or system calls.
              publish      Adds recorded runs to the docs.

            Other spellings:
              status       Same as client FILE status.
              members      Same as client FILE members.""";
    /** The first page of the help, in the order in which people need them. */
    private static final List<Class<? extends Verb>> FIRST_VERBS = List.of(QuickCommand.class,
            TuneCommand.class, RunCommand.class, CompareCommand.class, ReportCommand.class,
            NodeCommand.class, ClientCommand.class);
    private static final List<Class<? extends Verb>> MORE_VERBS = List.of(RecoverCommand.class,
            ListCommand.class, SimCommand.class, DoctorCommand.class, ScenarioCommand.class,
            InitCommand.class, KeygenCommand.class, BackupCommand.class);
    private static final List<Class<? extends Verb>> VERBS =
            Stream.concat(FIRST_VERBS.stream(), MORE_VERBS.stream()).toList();
    /** Verbs that the launcher hands to other jars. */
    private static final List<String> ELSEWHERE =
            List.of("peers", "status", "members", "gate", "publish", "endure", "history");
    private static final Set<String> QUESTIONS = Set.of("--help", "help");

    private final PrintWriter out;
    private final PrintWriter err;
    private final List<Verb> more;

    /** A command line with these output streams, and further commands. */
    public Quorate(final PrintWriter out, final PrintWriter err, final Verb... more) {
        this.out = out;
        this.err = err;
        this.more = List.of(more);
    }

    /** Runs the command and returns the exit code. */
    public int run(final String... typed) {
        if (typed.length > 1 && QUESTIONS.contains(typed[0]) && typed[1].equals("--all")) {
            return help(OTHER_VERBS);
        }
        final String[] arguments = typed.length > 1 && typed[0].equals("help")
                ? askingForHelp(typed) : typed;
        final String first = arguments.length == 0 ? "help" : arguments[0];
        if (first.equals("--version")) {
            out.println("quorate " + io.quorate.Quorate.version());
            return ExitCode.OK;
        }
        if (QUESTIONS.contains(first)) {
            return help(HINT_AT_ALL);
        }
        final CommandRunner runner = new CommandRunner(out, err, Quorate::explain);
        final CommandLine commands = commands(first::equals);
        if (commands.getSubcommands().containsKey(first)) {
            return runner.run(commands, arguments);
        }
        try {
            refuseUnknown(first);
            return JmhLauncher.run(arguments);
        } catch (final Exception e) {
            return runner.report(e);
        }
    }

    /** Prints the verbs for users, and then {@code ending}. */
    private int help(final String ending) {
        commands(FIRST_VERBS.stream().map(Quorate::name).toList()::contains).usage(out);
        out.println();
        ending.lines().forEach(out::println);
        return ExitCode.OK;
    }

    /**
     * Turns {@code help VERB ACTION} into {@code VERB ACTION --help}. It drops all other words,
     * because after some of them {@code --help} would count as data, and the verb would run.
     */
    private String[] askingForHelp(final String... typed) {
        final List<String> words = List.of(typed);
        final CommandLine verb = commands(typed[1]::equals).getSubcommands().get(typed[1]);
        final int end =
                verb != null && typed.length > 2 && verb.getSubcommands().containsKey(typed[2])
                        ? 3 : 2;
        if (end < typed.length) {
            err.println("quorate: help ignores \""
                    + String.join(" ", words.subList(end, typed.length))
                    + "\", which is not an action of \"quorate "
                    + String.join(" ", words.subList(1, end)) + "\"");
        }
        return Stream.concat(words.subList(1, end).stream(), Stream.of("--help"))
                .toArray(String[]::new);
    }

    /** Refuses a plain word that matches no command or benchmark, and suggests the nearest. */
    private static void refuseUnknown(final String word) {
        if (word.matches("\\w[\\w-]*") && BenchmarkCatalogue.matching(List.of(word), List.of())
                .isEmpty()) {
            final List<String> known = new ArrayList<>(ELSEWHERE);
            VERBS.forEach(verb -> known.add(name(verb)));
            BenchmarkCatalogue.matching(List.of(), List.of()).forEach(benchmark -> known.add(
                    BenchmarkCatalogue.className(benchmark)));
            throw new BadInputException(word + " is not a verb or a benchmark; did you mean "
                    + TypoSuggestion.to(word, known)
                    + "? See \"quorate help\" for the verbs and \"quorate list\" for the"
                    + " benchmarks");
        }
    }

    private static String name(final Class<? extends Verb> verb) {
        return verb.getAnnotation(Command.class).name();
    }

    /**
     * Builds the parser with only the commands that {@code isAskedFor} accepts, as loading a
     * command takes time.
     */
    public CommandLine commands(final Predicate<String> isAskedFor) {
        final CommandLine commands = new CommandLine(this);
        for (final Class<? extends Verb> verb : VERBS) {
            if (isAskedFor.test(name(verb))) {
                commands.addSubcommand(new CommandLine(verb)     // run hands JMH's options on
                        .setUnmatchedOptionsArePositionalParams(verb == RunCommand.class));
            }
        }
        more.forEach(commands::addSubcommand);
        return commands.setUsageHelpWidth(CommandRunner.HELP_WIDTH);
    }

    /**
     * Converts an error about unreadable results into bad input, and drops a JMH cause that would
     * be printed twice.
     */
    private static Throwable explain(final Throwable failure) {
        return failure instanceof ResultsException
                ? new BadInputException(failure.getMessage(), failure)
                : failure.getCause() instanceof RunnerException
                        ? new IllegalStateException(failure.getMessage()) : failure;
    }
}
