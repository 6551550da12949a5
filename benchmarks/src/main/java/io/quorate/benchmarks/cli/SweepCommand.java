package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.cli.SweepPlan.ElectionCount;
import io.quorate.benchmarks.doctor.HostPauseSampler;
import io.quorate.results.election.HostPauseLog;
import io.quorate.results.election.SweepCell;
import io.quorate.results.network.Network;
import io.quorate.results.page.Sweep;
import io.quorate.results.page.SweepTable;
import io.quorate.results.run.RunInfo;
import io.quorate.results.stats.FigureFormat;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.Durations;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate sweep}: a grid of heartbeats and timeouts, in virtual time or on this machine. */
@Command(name = "sweep",
        header = "Measures election times and needless elections for a grid of settings.",
        synopsisHeading = "%nUsage: ",
        description = """

        Each combination of the values is one cell of the grid. With --sim, each cell runs
        thousands of elections in virtual time. Without it, each cell runs real elections on this
        machine, and also shows the simulated median for comparison.

        A cell's median has a 95 %% interval from 6 elections on. Its p99 needs 300 elections, and
        the interval of the p99 needs 750.

        Needless elections, which depose a healthy leader, are estimated from a sample of this
        host's pauses. Cells are ranked by the 95 %% upper bound on needless elections per hour,
        plus the elections that packet loss on the network causes.

        On this machine, the forks of all cells are interleaved. If you interrupt a sweep, run the
        same command again to resume it. The output lists the cells that cannot run or do not fit
        into the budget. For one recommendation instead of a grid, use quorate tune.
        """,
        footer = """

        Examples:
          quorate sweep heartbeat=5,10,25,50 timeout=50,100,150,300 --sim
          quorate sweep checkIntervalMs=0,10,50 --sim
          quorate sweep heartbeat=25,100 timeout=250,1000 rate=0 --network three-regions --sim
          quorate sweep heartbeat=5,10 timeout=50,100 --budget 15m""")
final class SweepCommand extends Verb {
    private static final int SAMPLE_SECONDS = 30;
    /** What to do instead of each option that {@code tune} has only without a grid. */
    private static final Map<String, String> INSTEAD = Map.of(
            "--sample", "sample with quorate tune without a grid, and then use --pauses",
            "--background", "sample with quorate tune without a grid, and then use --pauses",
            "--busy", "run quorate tune --busy, and name its pauses-busy.hlog with --pauses",
            "--needless", "a grid does not recommend a setting, so leave it out",
            "--nodes", "write nodes=N",
            "--measured", "use --trials N without --sim");

    @Option(names = "--sim", description = "Runs the elections in the simulator, in virtual time.")
    private boolean isSimulated;

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "15m",
            description = "The time limit; default: ${DEFAULT-VALUE}. Cells that do not fit are"
            + " left for the next run of the same command. 0s only prints the cells that exist.")
    private String budget;

    @Option(names = "--elections", paramLabel = "N", defaultValue = "2000",
            description = "Elections for each cell with --sim; default: ${DEFAULT-VALUE}.")
    private int elections;

    @Option(names = "--trials", paramLabel = "N", defaultValue = "30",
            description = "Elections for each cell without --sim; default: ${DEFAULT-VALUE}.")
    private int trials;

    @Option(names = "--seed", paramLabel = "N", defaultValue = "42",
            description = "The seed for all random choices; default: ${DEFAULT-VALUE}.")
    private long seed;

    @Option(names = "--pauses", paramLabel = "FILE",
            description = "The sample of pauses from which needless elections are estimated: a"
            + " file, or a folder of quorate tune; default: the sample that the sweep"
            + " started with.")
    private Path pauseFile;

    @Mixin
    private NetworkOptions networkOptions = new NetworkOptions();

    @Mixin
    private ElectionOption election = new ElectionOption();

    @Parameters(arity = "1..*", paramLabel = "KEY=V1,V2",
            description = "A key and the values to try. The keys are heartbeat (in ms), timeout"
            + " (the shortest election timeout in ms; the longest is twice that unless you set"
            + " electionTimeoutMaxMs), nodes, and rate (commands per second; default: 0,1000, for"
            + " an idle and a loaded cluster). To enable leader checks, set checkIntervalMs (0 for"
            + " none), checkTimeoutMs or checkRetries; their defaults are 10, 30 and 3.")
    private List<String> words;

    // The options of tune alone are parsed only to be refused with the reason.
    @Option(names = {"--sample", "--needless", "--nodes", "--measured"}, hidden = true)
    private List<String> valuesOfTune;

    @Option(names = {"--background", "--busy"}, hidden = true)
    private List<Boolean> flagsOfTune;

    @Override
    public Integer call() {
        refuseOptionsOfTune();
        final Duration time = Durations.parse(budget);
        final Network network = networkOptions.network();
        final SweepGrid grid = new SweepGrid(words, network, election.kind());
        final List<SweepPoint> points = runnable(grid);
        final ElectionCount count = count();
        final Sweep sweep = Sweep.open(RunRecorder.results().resolve(
                Path.of("runs", "sweeps", (isSimulated ? "sim_" : "real_") + grid.name())));
        sweep.continueWith(CodeChecksum.of(new JmhFork().code()));
        if (!network.isNone()) {
            sweep.addNote("the network is " + network.describe());
        }
        printNotes(grid, sweep);
        final GridMeasurement measurement =
                new GridMeasurement(isSimulated, count, seed, pauses(sweep.folder()), typed());
        measurement.measure(measurement.unfinished(sweep, points), time, sweep);
        print(grid, sweep, measurement);
        return ExitCode.OK;
    }

    private void refuseOptionsOfTune() {
        if (valuesOfTune != null || flagsOfTune != null) {
            throw new BadInputException(typed().stream().map(word -> word.split("=", 2)[0])
                    .filter(INSTEAD::containsKey)
                    .map(option -> option + " cannot be used with a grid: " + INSTEAD.get(option))
                    .collect(Collectors.joining("; ")));
        }
    }

    private List<SweepPoint> runnable(final SweepGrid grid) {
        final List<SweepPoint> points = grid.points().stream()
                .filter(point -> point.obstacle(isSimulated).isEmpty()).toList();
        if (points.isEmpty()) {
            final SweepPoint first = grid.points().get(0);
            throw new BadInputException("no cell can be run: " + first.obstacle(isSimulated) + " ("
                    + first + ")");
        }
        return points;
    }

    private ElectionCount count() {
        final String used = isSimulated ? "--elections" : "--trials";
        final String idle = isSimulated ? "--trials" : "--elections";
        final ElectionCount count = new ElectionCount(isSimulated ? elections : trials);
        if (count.asked() < 1) {
            throw new BadInputException(used + " must be 1 or more, not " + count.asked());
        }
        IgnoredOptions.note(spec, (isSimulated ? "with" : "without") + " --sim; use " + used, idle);
        count.note(used).ifPresent(this::note);
        return count;
    }

    private void printNotes(final SweepGrid grid, final Sweep sweep) {
        grid.notes().forEach(this::note);
        if (isSimulated && grid.points().stream()
                .anyMatch(point -> point.checks().isOn() && point.rate() > 0)) {
            note("in virtual time, rate has no effect on cells with checks, because commands do not"
                    + " affect checks");
        }
        if (sweep.cells().stream()
                .anyMatch(cell -> !cell.mode().endsWith(GridMeasurement.METHOD))) {
            note("the cells of an earlier version stay in cells.csv but are not used, because they"
                    + " were measured with a different method");
        }
    }

    private void note(final String sentence) {
        out().println("note: " + sentence);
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
                throw new UncheckedIOException("cannot save this host's pauses in " + own, e);
            }
        }
        final Path file = pauseFile == null ? own
                : Files.isDirectory(pauseFile) ? pauseFile.resolve(TuneCommand.QUIET) : pauseFile;
        final HostPauseLog sample = HostPauseLog.read(file);
        if (sample.hours() == 0) {
            throw new BadInputException("there are no pauses in " + file);
        }
        out().println("Needless elections are estimated from " + TuneCommand.time(sample.hours())
                + " of this host's pauses; the longest was " + FigureFormat.of(sample.longestMs())
                + " ms.");
        out().flush();
        return sample;
    }

    private void print(final SweepGrid grid, final Sweep sweep, final GridMeasurement measurement) {
        final List<SweepCell> cells = new ArrayList<>();
        final List<String> dropped = new ArrayList<>();
        for (final SweepPoint point : grid.points()) {
            final Optional<SweepCell> cell = measurement.find(sweep, point);
            cell.ifPresent(cells::add);
            if (!point.obstacle(isSimulated).isEmpty()) {
                dropped.add(point + " (" + point.obstacle(isSimulated) + ")");
            } else if (cell.isEmpty()) {
                dropped.add(point + " (no time left)");
            } else if (measurement.isCutShort(cell.get())) {
                dropped.add("all but " + cell.get().times().forks() + " forks of " + point
                        + " (no time left; with a larger --budget it is measured again)");
            }
        }
        final Sweep shown = sweep.only(cells);
        out().println("\n" + SweepTable.of(shown));
        out().println(dropped.isEmpty() ? "No cell was dropped."
                : "Dropped:\n  " + String.join("\n  ", dropped));
        shown.notes().forEach(this::note);
        out().println("figures in " + shown.report(RunInfo.shellCommand(typed())));
        out().flush();
    }
}
