package io.quorate.tools.history;

import io.quorate.benchmarks.cli.IgnoredOptions;
import io.quorate.check.KeyValueModel;
import io.quorate.check.Linearizability;
import io.quorate.check.Verdict;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code quorate history}: records and checks the history of a real cluster's clients under faults.
 */
@Command(name = "history",
        header = "Checks that a real cluster's client history under faults is linearizable.",
        synopsisHeading = "%nUsage: ",
        description = """

        Runs three members with Chronicle Queue logs. Eight clients get, put and compare-and-set
        five keys, one operation at a time each, while members crash, restart and are cut off. The
        history is written as one JSON object per line, and checked for linearizability.

        Exits with code 0 if the history is linearizable and every kind of fault had an effect.
        """,
        footer = """

        Examples:
          quorate history --ops 50000 --faults standard --out history.jsonl
          quorate history --check history.jsonl      check any file in this format

        Each line of a history file looks like this:
          {"client":3,"op":"cas","key":"k1","value":17,"expect":12,"result":true,
           "call":1200345,"return":1400678,"outcome":"ok"}
        op is get, put or cas. outcome is ok, fail (the operation certainly had no effect) or
        unknown (return is null). After an unknown outcome, the client gets a new number.""")
public final class ClientHistoryCommand extends Verb {
    private static final long MAX_STEPS = 200_000_000;

    @Option(names = "--ops", paramLabel = "N", description = "How many operations to run.")
    private Integer operations;

    @Option(names = "--faults", paramLabel = "SET", defaultValue = "standard",
            description = "The faults to inject: standard (crashes, restarts and partitions) or"
            + " none; default: standard.")
    private String faults;

    @Option(names = "--seed", paramLabel = "S", defaultValue = "42",
            description = "The seed for the clients and the faults; default: 42.")
    private long seed;

    @Option(names = "--transport", paramLabel = "NAME", defaultValue = "aeron-udp",
            description = "The transport of members and clients: aeron-udp or tcp; default:"
            + " aeron-udp.")
    private String transport;

    @Option(names = "--out", paramLabel = "FILE", description = "Where the history is written.")
    private Path file;

    @Option(names = "--check", paramLabel = "FILE",
            description = "Checks an existing history file, and runs nothing.")
    private Path checked;

    @Override
    public Integer call() throws IOException {
        if (checked != null) {
            IgnoredOptions.noteAllBut(spec, "with --check, which only reads a file", "--check");
            return check(checked) ? ExitCode.OK : ExitCode.FAILED;
        }
        requireSound();
        final HistoryRun run =
                new HistoryRun(operations, faults.equals("standard"), seed, transport);
        HistoryFile.write(file, run.run(this::say));
        say("faults injected: " + lowercase(run.struck()));
        final boolean isLinearizable = check(file);
        if (faults.equals("standard") && run.struck().containsValue(0)) {
            say("at least one kind of fault never occurred, so this run proves little; run it again"
                    + " with a larger --ops");
            return ExitCode.FAILED;
        }
        return isLinearizable ? ExitCode.OK : ExitCode.FAILED;
    }

    private void requireSound() {
        require(operations != null && file != null, "history needs --ops N and --out FILE to run,"
                + " or --check FILE to check a file");
        require(operations >= 1, "--ops must be 1 or more, not " + operations);
        require(faults.equals("standard") || faults.equals("none"),
                "--faults must be standard or none, not '" + faults + "'");
        require(transport.matches("aeron-udp|tcp"),
                "--transport must be aeron-udp or tcp, not '" + transport + "'");
        require(file.toAbsolutePath().getParent().toFile().isDirectory(),
                "the directory of --out " + file + " does not exist; create it first");
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new BadInputException(otherwise);
        }
    }

    private boolean check(final Path of) throws IOException {
        require(of.toFile().isFile(), of + " does not exist; name a file of JSON lines");
        final List<HistoryLine> lines = HistoryFile.read(of);
        say(count(lines, HistoryLine.Outcome.OK) + " ok, "
                + count(lines, HistoryLine.Outcome.FAIL) + " fail, "
                + count(lines, HistoryLine.Outcome.UNKNOWN) + " unknown");
        final long beganNs = System.nanoTime();
        final Verdict verdict = Linearizability.check(lines.stream()
                .filter(line -> line.outcome() != HistoryLine.Outcome.FAIL)
                .map(HistoryLine::operation).toList(),
                new KeyValueModel(), MAX_STEPS);
        say(verdict + String.format(Locale.ROOT, ", %.1f s", (System.nanoTime() - beganNs) / 1e9));
        return verdict.isLinearizable();
    }

    private static long count(final List<HistoryLine> lines, final HistoryLine.Outcome outcome) {
        return lines.stream().filter(line -> line.outcome() == outcome).count();
    }

    private static String lowercase(final Map<?, Integer> struck) {
        return struck.toString().toLowerCase(Locale.ROOT).replaceAll("[{}]", "").replace('=', ' ');
    }

    private void say(final String what) {
        out().println(what);
        out().flush();
    }
}
