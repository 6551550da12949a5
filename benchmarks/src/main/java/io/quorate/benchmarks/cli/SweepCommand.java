package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.doctor.HostPauseSampler;
import io.quorate.results.FigureFormat;
import io.quorate.results.HostPauseLog;
import io.quorate.results.Quantile;
import io.quorate.results.Sweep;
import io.quorate.results.SweepCell;
import io.quorate.results.TextTable;
import io.quorate.server.BadInputException;
import io.quorate.server.Durations;
import io.quorate.server.ExitCode;
import io.quorate.server.Verb;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate sweep}: a grid of heartbeats and timeouts, in virtual time or on this machine. */
@Command(name = "sweep",
        header = "Measures a grid of heartbeats and election timeouts, and what speed costs.",
        synopsisHeading = "%nUsage: ",
        description = """

        With --sim each cell is thousands of elections in virtual time. Without it, each cell is
        elections on this machine, with the median of virtual time beside it. Needless elections
        are those that a sample of this host's pauses would cause; cells are ranked by the most
        that the sample allows in an hour (95 %%).

        Cells are kept as they come in: the same command goes on where it was interrupted. Cells
        that cannot be run, or that the budget has no time for, are named. For one answer instead
        of a grid see quorate tune.
        """,
        footer = """

        Examples:
          quorate sweep heartbeat=5,10,25,50 timeout=50,100,150,300 --sim
          quorate sweep heartbeat=5,10 timeout=50,100 --budget 15m""")
final class SweepCommand extends Verb {
    private static final int SAMPLE_SECONDS = 30;

    @Option(names = "--sim", description = "In virtual time.")
    private boolean isSimulated;

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "15m",
            description = "No cell begins later than that.")
    private String budget;

    @Option(names = "--elections", paramLabel = "N", defaultValue = "2000",
            description = "In virtual time: elections of each cell, ${DEFAULT-VALUE} unless told.")
    private int elections;

    @Option(names = "--trials", paramLabel = "N", defaultValue = "30",
            description = "Otherwise: elections of each cell, ${DEFAULT-VALUE} unless told.")
    private int trials;

    @Option(names = "--seed", paramLabel = "N", defaultValue = "42",
            description = "Decides all chance, ${DEFAULT-VALUE} unless told.")
    private long seed;

    @Option(names = "--pauses", paramLabel = "FILE",
            description = "Counts needless elections by this sample, such as quorate tune keeps;"
            + " unless told, by the one that the sweep began with.")
    private Path pauseFile;

    @Parameters(arity = "1..*", paramLabel = "KEY=V1,V2",
            description = "heartbeat, timeout (the shortest, in ms; the longest is twice that"
            + " unless electionTimeoutMaxMs is given), nodes, rate (commands a second; 0 and 1000"
            + " unless told: an idle and a loaded cluster side by side).")
    private List<String> words;

    private final List<String> dropped = new ArrayList<>();

    @Override
    public Integer call() {
        final long endNs = System.nanoTime() + Durations.parse(budget).toNanos();
        final SweepGrid grid = new SweepGrid(words);
        final String mode = isSimulated ? "sim" : "real";
        final Sweep sweep = Sweep.open(Path.of(System.getProperty("quorate.home", ""), "results",
                "runs", "sweeps", mode + "_" + grid.name()));
        final String idle = isSimulated ? "--trials" : "--elections";
        if (spec.commandLine().getParseResult().hasMatchedOption(idle)) {
            out().println("note: " + idle + " has no effect " + (isSimulated
                    ? "with --sim; use --elections" : "without --sim; use --trials"));
        }
        final GridMeasurement runner = new GridMeasurement(isSimulated, isSimulated ? elections
                : trials,
                seed, pauses(sweep.folder()), typed());
        final List<String> keys = new ArrayList<>();
        for (final SweepGrid.Point point : grid.points()) {
            final String key = runner.key(point);
            if (!point.obstacle().isEmpty()) {
                dropped.add(point + " (" + point.obstacle() + ")");
            } else if (sweep.has(key)) {
                keys.add(key);
            } else if (System.nanoTime() - endNs > 0) {
                dropped.add(point + " (no time left)");
            } else {
                sweep.add(runner.measure(point));
                keys.add(key);
            }
        }
        print(sweep.only(keys));
        return ExitCode.OK;
    }

    /** Returns the pause sample that this sweep began with, so that all cells use the same one. */
    private HostPauseLog pauses(final Path folder) {
        final Path own = folder.resolve("pauses.hlog");
        if (pauseFile == null && !Files.exists(own)) {
            final Path tuned = TuneCommand.folder().resolve(TuneCommand.QUIET);
            try {
                if (Files.exists(tuned)) {
                    Files.copy(tuned, own);
                } else {
                    out().println("sampling this host's pauses for " + SAMPLE_SECONDS + " s");
                    out().flush();
                    HostPauseSampler.sample(own, Duration.ofSeconds(SAMPLE_SECONDS));
                }
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot keep this host's pauses in " + own, e);
            }
        }
        final HostPauseLog sample = HostPauseLog.read(pauseFile == null ? own : pauseFile);
        if (sample.hours() == 0) {
            throw new BadInputException("there are no pauses in " + pauseFile);
        }
        out().println("Needless elections are counted by " + TuneCommand.time(sample.hours())
                + " of this host's pauses, the longest of " + FigureFormat.of(sample.longestMs())
                + " ms.");
        out().flush();
        return sample;
    }

    private void print(final Sweep sweep) {
        final Set<SweepCell> front = new HashSet<>();
        sweep.cells().stream().map(cell -> cell.rate()).distinct()
                .forEach(rate -> front.addAll(sweep.ofRate(rate).front()));
        final TextTable table = new TextTable().left("").right("nodes").right("heartbeat ms")
                .right("timeout ms").right("commands/s").right("n").right("p50 ms").right("p99 ms")
                .right("max ms").right("virtual p50").right("needless/h, at most").left("");
        for (final SweepCell cell : sweep.cells()) {
            table.row(cell.kind(), cell.nodes(), cell.heartbeatMs(),
                    cell.timeoutMinMs() + ".." + cell.timeoutMaxMs(),
                    cell.rate() == 0 ? "idle" : cell.rate(), cell.n(),
                    FigureFormat.of(cell.p50Ms()), FigureFormat.of(cell.p99Ms()),
                    FigureFormat.of(cell.maxMs()),
                    FigureFormat.of(cell.simP50Ms()), FigureFormat.of(cell.falsePerHour()),
                    front.contains(cell) ? "Pareto"
                            : cell.disagrees() ? "unlike virtual time" : "");
        }
        out().println();
        out().println(table);
        if (front.isEmpty() && !sweep.cells().isEmpty()) {
            out().println("No cell is marked Pareto: that takes a p99, which needs "
                    + Quantile.needed(0.99) + " elections of each cell.");
        }
        out().println("Times are from the leader's crash until another member hears the next one."
                + "\n" + (dropped.isEmpty() ? "No cell was dropped."
                        : "Dropped: " + String.join(", ", dropped)));
        out().println("figures in " + sweep.report(RunRecorder.typed(typed())));
        out().flush();
    }
}
