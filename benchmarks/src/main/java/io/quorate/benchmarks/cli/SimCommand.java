package io.quorate.benchmarks.cli;

import io.quorate.internal.sim.coverage.CoverageTable;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import io.quorate.sim.Coverage;
import io.quorate.sim.Fault;
import io.quorate.sim.Simulation;
import io.quorate.sim.SimulationFailure;
import io.quorate.sim.SimulationReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code quorate sim}: whole clusters in virtual time, under every fault there is. */
@Command(name = "sim",
        header = "Runs clusters in virtual time under faults, and checks every rule of Raft.",
        synopsisHeading = "%nUsage: ",
        description = """

        A seed determines all timing, links, disks, clocks, crashes and clients. The members run
        the same code as in production.

        Exits with code 0 if no rule violation was found. On a violation, it prints the seed and
        the command that replays it, and exits with code 1. A run of 300 seeds or more also exits
        with code 1 if some kind of fault never occurred. Because --with, --without, --nodes and
        fewer than 5 --minutes can rule faults out, such a run needs only the faults of --with.
        """,
        footer = """

        Examples:
          quorate sim --seeds 500              run 500 seeds on all cores
          quorate sim --seed 42                replay one seed; print its events and trace hash
          quorate sim --seed 42 --seeds 500    run 500 seeds, starting at 42
          quorate sim --seeds 500 --with replaced-disk,wall-clock-step

        A seed prints the same trace hash in every run, on every machine and JDK.
        docs/internals/testing.md explains what is simulated and which rules are checked.""")
final class SimCommand extends Verb {
    private static final int USUAL_MINUTES = 5;

    @Option(names = "--seeds", paramLabel = "N", description = "How many seeds to run.")
    private Integer seeds;

    @Option(names = "--seed", paramLabel = "S",
            description = "The first seed to run. Without --seeds, replays this one seed and prints"
            + " its trace.")
    private Long seed;

    @Option(names = "--minutes", paramLabel = "M", defaultValue = "" + USUAL_MINUTES,
            description = "Virtual minutes of faults for each seed; default: 5.")
    private int minutes;

    @Option(names = "--nodes", paramLabel = "N",
            description = "Members of each cluster, 1 to 7; default: chosen by the seed.")
    private Integer nodes;

    @Option(names = "--detector", paramLabel = "NAME", description = "The failure detector of all"
            + " members, such as phi or your own class; default: chosen by the seed.")
    private String detector;

    @Option(names = "--with", paramLabel = "FAULT", split = ",",
            converter = FaultNameConverter.class,
            description = "Faults to enable in every run, regardless of its seed;"
            + " docs/internals/testing.md lists them.")
    private List<Fault> with = List.of();

    @Option(names = "--without", paramLabel = "FAULT", split = ",",
            converter = FaultNameConverter.class,
            description = "Faults to disable in every run; the names are the same as for --with.")
    private List<Fault> without = List.of();

    @Override
    public Integer call() throws InterruptedException {
        check();
        try {
            return seeds == null ? replay() : runAll();
        } catch (final SimulationFailure failure) {
            out().println(failure.getMessage());
            out().flush();
            return ExitCode.FAILED;
        }
    }

    private void check() {
        if (seeds == null && seed == null) {
            throw new BadInputException("sim needs --seeds N to run N seeds, or --seed S to"
                    + " replay one");
        }
        if (seeds != null && seeds < 1) {
            throw new BadInputException("--seeds must be 1 or more, not " + seeds);
        }
        try {
            simulation(1);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException("--" + e.getMessage().replace(" = ", " "), e);
        }
        with.stream().filter(without::contains).distinct().forEach(fault -> out().println(
                "note: --with " + FaultNameConverter.of(fault) + " has no effect, because"
                        + " --without names that fault too"));
    }

    private Simulation simulation(final long of) {
        final Simulation simulation = Simulation.of(of).minutes(minutes).replayWith(
                "./quorate sim --seed %d"
                        + (minutes == USUAL_MINUTES ? "" : " --minutes " + minutes)
                        + (nodes == null ? "" : " --nodes " + nodes)
                        + (detector == null ? "" : " --detector '" + detector + "'")
                        + option("--with", with) + option("--without", without))
                .with(with.toArray(Fault[]::new)).without(without.toArray(Fault[]::new));
        if (detector != null) {
            simulation.detector(detector);
        }
        return nodes == null ? simulation : simulation.nodes(nodes);
    }

    private static String option(final String name, final List<Fault> faults) {
        return faults.isEmpty() ? "" : " " + name + " " + names(faults, ",");
    }

    private static String names(final List<Fault> faults, final String separator) {
        return faults.stream().map(FaultNameConverter::of).collect(Collectors.joining(separator));
    }

    private int replay() {
        final SimulationReport report = simulation(seed).trace(out()::println).run();
        out().println(report.conditions());
        out().println(report);
        out().flush();
        return ExitCode.OK;
    }

    private int runAll() throws InterruptedException {
        final SeedRangeRunner campaign =
                new SeedRangeRunner(seed == null ? 1 : seed, seeds, this::simulation);
        campaign.run(line -> {
            out().println(line);
            out().flush();
        });
        campaign.report().forEach(out()::println);
        final int exitCode = judgeCoverage(campaign.missing());
        out().flush();
        return exitCode;
    }

    /** Prints the verdict on a run without violations, in which these faults never occurred. */
    int judgeCoverage(final List<Fault> missing) {
        final List<Fault> untested = missing.stream().filter(this::isRequired).toList();
        if (!untested.isEmpty()) {
            out().println("the run fails because it did not test these faults, which never"
                    + " occurred: " + names(untested, ", "));
            return ExitCode.FAILED;
        }
        if (!missing.isEmpty()) {
            out().println("note: these faults never occurred with your options: "
                    + names(missing, ", "));
        }
        out().println("no rule violation was found");
        return ExitCode.OK;
    }

    /**
     * Whether the run must contain this fault. Faults depend on each other and on the size of the
     * cluster, so an option can also rule out faults that it does not name.
     */
    private boolean isRequired(final Fault fault) {
        final boolean isRestricted = !with.isEmpty() || !without.isEmpty() || nodes != null
                || detector != null || minutes < USUAL_MINUTES;
        return !isRestricted || (with.contains(fault) && !without.contains(fault));
    }

    /** Converts the names of the simulator's faults, as in {@code late-founder}. */
    static final class FaultNameConverter implements ITypeConverter<Fault> {
        @Override
        public Fault convert(final String name) {
            return Stream.of(Fault.values()).filter(Fault::hasSwitch)
                    .filter(fault -> of(fault).equals(name)).findFirst()
                    .orElseThrow(() -> new TypeConversionException("\"" + name + "\" is not a fault"
                            + " that can be switched on or off; choose from "
                            + Stream.of(Fault.values())
                                    .filter(Fault::hasSwitch).map(FaultNameConverter::of)
                                    .collect(Collectors.joining(", "))));
        }

        /** The name of a fault on the command line. */
        static String of(final Fault fault) {
            return fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Runs a range of seeds on all cores, and adds up what they went through. */
    private static final class SeedRangeRunner {
        private static final long TELL_NS = TimeUnit.SECONDS.toNanos(5);
        private static final int ENOUGH_FOR_ALL_FAULTS = 300;

        private final long firstSeed;
        private final int seeds;
        private final LongFunction<Simulation> simulations;
        private final Coverage coverage = new Coverage();
        private int done;
        private long simulatedNs;
        private long events;
        private long committed;
        private long checked;
        private SimulationReport slowestCheck;
        private long tellNs = System.nanoTime() + TELL_NS;   // when to tell how far it has come

        /** Seeds from the first on; {@code simulations} makes the one of a seed. */
        SeedRangeRunner(final long firstSeed, final int seeds,
                final LongFunction<Simulation> simulations) {
            this.firstSeed = firstSeed;
            this.seeds = seeds;
            this.simulations = simulations;
        }

        /**
         * Simulates all seeds, and reports to {@code progress} from time to time.
         *
         * @throws SimulationFailure of the first seed that fails; no more seeds are started then
         */
        void run(final Consumer<String> progress) throws InterruptedException {
            final ExecutorService cores =
                    Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
            try {
                final List<Future<?>> runs = LongStream.range(firstSeed, firstSeed + seeds)
                        .<Future<?>>mapToObj(seed -> cores.submit(() -> run(seed))).toList();
                for (final Future<?> run : runs) {
                    await(run, progress);
                }
            } finally {
                cores.shutdownNow();
            }
        }

        private void run(final long seed) {
            final SimulationReport report = simulations.apply(seed).run();
            synchronized (coverage) {
                done++;
                coverage.add(report.coverage());
                simulatedNs += report.simulatedNs();
                events += report.events();
                committed += report.committed();
                checked += report.served().checked();
                if (slowestCheck == null
                        || report.served().checkNs() > slowestCheck.served().checkNs()) {
                    slowestCheck = report;
                }
            }
        }

        private void await(final Future<?> run, final Consumer<String> progress)
                throws InterruptedException {
            while (true) {
                try {
                    run.get(Math.max(0, tellNs - System.nanoTime()), TimeUnit.NANOSECONDS);
                    return;
                } catch (final TimeoutException stillRunning) {
                    progress.accept(progress());
                    tellNs = System.nanoTime() + TELL_NS;
                } catch (final ExecutionException e) {
                    throw e.getCause() instanceof RuntimeException failure ? failure
                            : new IllegalStateException(e.getCause());
                }
            }
        }

        private String progress() {
            synchronized (coverage) {
                return String.format(Locale.ROOT,
                        "%d of %d seeds, %.1f simulated hours, no violation so far", done, seeds,
                        hours());
            }
        }

        private double hours() {
            return simulatedNs / 3600e9;
        }

        /** The faults that never occurred; none if there are too few seeds to expect them all. */
        List<Fault> missing() {
            return seeds >= ENOUGH_FOR_ALL_FAULTS ? coverage.missing() : List.of();
        }

        /** Summarizes all runs, line by line. */
        List<String> report() {
            final List<String> lines = new ArrayList<>(List.of(
                    String.format(Locale.ROOT, "seeds               %,d, starting at %d", done,
                            firstSeed),
                    String.format(Locale.ROOT, "simulated hours     %.1f", hours()),
                    String.format(Locale.ROOT, "events              %,d", events),
                    String.format(Locale.ROOT, "commands committed  %,d", committed),
                    String.format(Locale.ROOT, "operations checked  %,d for linearizability",
                            checked),
                    String.format(Locale.ROOT,
                            "slowest check       %.1f ms: %,d operations of seed %d",
                            slowestCheck.served().checkNs() / 1e6, slowestCheck.served().checked(),
                            slowestCheck.seed()),
                    "faults injected     " + coverage.toString().replace(", ", "\n"
                            + " ".repeat(20)),
                    "faults by role"));
            lines.addAll(new CoverageTable(coverage).lines());
            return lines;
        }
    }
}
