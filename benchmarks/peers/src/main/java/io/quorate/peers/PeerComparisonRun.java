package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.benchmarks.cli.ForkJvmProbe;
import io.quorate.benchmarks.cli.ForkStarter;
import io.quorate.benchmarks.cli.JmhLauncher;
import io.quorate.benchmarks.cli.JmhProcess;
import io.quorate.benchmarks.cli.MeasurementPlan;
import io.quorate.benchmarks.cli.PlanRunner;
import io.quorate.benchmarks.cli.ProgressLine;
import io.quorate.benchmarks.cli.RunRecorder;
import io.quorate.benchmarks.load.LatencyProfiler;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.peers.quorate.QuorateVariant;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Links;
import io.quorate.results.TextTable;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.page.Plot;
import io.quorate.results.page.RunPlotBuilder;
import io.quorate.results.run.InterruptedRun;
import io.quorate.results.run.JmhJson;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunJournal;
import io.quorate.results.run.RunPlan;
import io.quorate.server.BadInputException;
import io.quorate.server.ExitCode;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.format.OutputFormat;

/** Hands a comparison to the {@link PlanRunner}, then prints its tables and records them. */
record PeerComparisonRun(PeerComparisonPlan plan, List<String> commandLine, PrintWriter out) {
    /** The name of such runs. */
    static final String NAME = "peers";

    /** Returns the exit code. A run in which a fork has failed stays incomplete. */
    int measure(final UserSuppliedPeers external, final boolean isResumed) throws IOException {
        final MeasurementPlan forks = MeasurementPlan.of(commandLine,
                new MeasurementPlan.Side(NAME, plan.cases(), new PeerForkStarter(plan, external)));
        try (PlanRunner runner = PlanRunner.open(forks, isResumed)) {
            final Path folder = runner.folders().get(0);
            final Map<BenchmarkCase, String> failures = run(runner);
            printTables(runner.soFar().get(0), failures);
            if (!failures.isEmpty()) {
                final boolean isFinal = RunJournal.read(folder).failures().stream()
                        .filter(RunJournal.FailedFork::violation).count() == failures.size();
                out.println("recorded in " + folder + ", which stays INCOMPLETE and has the errors"
                        + " in broken/failures.txt"
                        + (isFinal ? "" : RunRecorder.resumeHint(commandLine)));
                return ExitCode.FAILED;
            }
            runner.finish();
            out.println("recorded in " + folder);
            return ExitCode.OK;
        } finally {
            out.flush();
        }
    }

    private Map<BenchmarkCase, String> run(final PlanRunner runner) throws IOException {
        final Map<BenchmarkCase, String> failures = new LinkedHashMap<>();
        final Closeable lock = JmhLauncher.lockMachine();
        try (lock) {
            runner.measure(ProgressLine.of(runner.forksLeft()), (of, reason) -> {
                failures.put(of, reason);
                out.println("\n" + PeerResults.error(of, reason));
                out.flush();
            });
        }
        return failures;
    }

    private void printTables(final RecordedRun run, final Map<BenchmarkCase, String> failures) {
        final Path folder = run.path();
        final PeerResults results =
                new PeerResults(run.series(), JmhJson.secondaries(folder), failures);
        final PeerResultTables tables = new PeerResultTables(plan, results);
        final String text = tables.text() + repeatedForks(folder, failures) + latencyByLoad(
                new RecordedRun(folder, run.info(), run.environment(), results.series().all()));
        out.print(text);
        AtomicFileWriter.replace(folder.resolve("peers.txt"), text);
        final TextTable layouts = tables.layouts();
        if (!layouts.isEmpty()) {
            AtomicFileWriter.replace(folder.resolve("layouts.txt"), layouts + "\n");
        }
    }

    private static String repeatedForks(final Path folder,
            final Map<BenchmarkCase, String> failures) {
        final List<String> failed = failures.keySet().stream().map(BenchmarkCase::id).toList();
        return RunJournal.read(folder).failures().stream()
                .filter(fork -> !failed.contains(fork.of()))
                .map(fork -> "note: " + fork.note() + "\n").collect(Collectors.joining());
    }

    /** Draws latency against offered load, and returns it as a table. */
    private String latencyByLoad(final RecordedRun run) {
        if (plan.rates().isEmpty()) {
            return "";
        }
        final StringBuilder text = new StringBuilder();
        for (final Plot plot : new RunPlotBuilder(List.of(run)).byLoad()) {
            text.append("\nLatency by offered load:\n" + plot.table() + "picture "
                    + plot.writeSvg(run.path()) + "\n");
        }
        final List<String> drawn = run.series().stream()
                .filter(series -> series.benchmark().equals(PeerLatencyBenchmark.LATENCIES))
                .map(series -> series.params().get("peer")).toList();
        plan.able().stream().filter(kind -> !drawn.contains(kind.label())).forEach(kind -> text
                .append(kind + ": no latency by load, as it failed or answers out of order\n"));
        return text.toString();
    }

    /**
     * Has JMH run a fork where its system needs it: on test hosts, with a variant's mounts, and
     * with the jars of a user or of a release. JMH passes all of these on to its fork.
     */
    private record PeerForkStarter(PeerComparisonPlan peers, UserSuppliedPeers external)
            implements
                ForkStarter {
        private static final String VERSIONS = "/io/quorate/peers/versions.properties";
        private static final String RELEASE = "release";
        private static final List<String> FLAGS = Stream.concat(JmhLauncher.flags().stream(),
                Stream.of(
                        "-Xms3g", "-Xmx3g", "-XX:+UseParallelGC", "-XX:-UsePerfData",
                        // With fewer, up to JDK 24 each asynchronous task gets a new thread: on two
                        // cores, two for each command of Ratis.
                        "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2",
                        // Some systems leave threads behind, for which JMH would wait 30 s.
                        "-Djmh.shutdownTimeout=1", "-Djmh.shutdownTimeout.step=1")).toList();

        @Override
        public RunFolder newFolder(final MeasurementPlan plan, final MeasurementPlan.Side side) {
            return RunRecorder.newFolder(
                    new RunPlan(side.name(), plan.commandLine(), settings(), plan.seed(), FLAGS),
                    VERSIONS, ForkJvmProbe.factsWith(FLAGS));
        }

        private Map<String, String> settings() {
            final List<PeerKind> able = peers.able();
            final Map<String, String> settings = new TreeMap<>(NetworkSetup.settings(able.stream()
                    .map(kind -> new NetworkSetup(peers.links(kind),
                            kind + "=" + kind.driverThreading(peers.durability()))).toList()));
            settings.putAll(Map.of("durability", peers.durability().label(),
                    "nodes", Integer.toString(Peer.NODES),
                    "peers", able.stream().map(PeerKind::label).collect(Collectors.joining(",")),
                    "forks", Integer.toString(peers.forks())));
            if (able.contains(PeerKind.of(QuorateVariant.RELEASED))) {
                settings.put(RELEASE, QuorateVariant.release());
            }
            return settings;
        }

        @Override
        public List<Path> codeOf(final BenchmarkCase of) {
            final String peer = of.params().get("peer");
            return PeerKind.builtIn(peer).map(kind -> Stream
                    .of(kind.variant().classPath("").split(File.pathSeparator, -1))
                    .filter(jars -> !jars.isEmpty()).map(Path::of).toList())
                    .orElseGet(() -> external.codeOf(peer));
        }

        /** Forks are known by their numbers, so none may have been added, as by installing etcd. */
        @Override
        public void requireResumable(final InterruptedRun run) {
            for (final String key : List.of(RELEASE, "peers")) {
                final String before = run.settings().getOrDefault(key, "none");
                final String now = settings().getOrDefault(key, "none");
                if (!before.equals(now)) {
                    throw new BadInputException(run.path() + " began with the " + key + " " + before
                            + ", and would go on with " + now
                            + "; set QUORATE_LAST_RELEASE and PATH as they were,"
                            + " or run without --resume");
                }
            }
        }

        @Override
        public Collection<RunResult> run(final BenchmarkCase of, final List<String> flags,
                final Path result, final OutputFormat output) {
            final List<String> command = command(of, flags, result);
            final Links links = Links.ofLabel(of.params().get(Links.KEY));
            try (TestHosts hosts = links.hasHosts() ? new TestHosts(Peer.NODES, links) : null) {
                JmhProcess.run(hosts == null ? new ProcessBuilder(command)
                        : hosts.onClient(command), result, output);
                return List.of();
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot make the test hosts for " + of.title() + ": "
                        + e.getMessage(), e);
            }
        }

        private List<String> command(final BenchmarkCase of, final List<String> flags,
                final Path result) {
            final QuorateVariant variant = PeerKind.builtIn(of.params().get("peer"))
                    .map(PeerKind::variant).orElse(QuorateVariant.DEFAULT);
            final List<String> command = new ArrayList<>(variant.wrapper());
            command.addAll(
                    List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                            "-Djmh.ignoreLock=true",     // the command holds it for the whole run
                            "-cp", variant.classPath(external.classPath()),
                            org.openjdk.jmh.Main.class.getName(),
                            "-to", "60m",                // each wait has a deadline of its own
                            "-prof", LatencyProfiler.class.getName(),
                            "-prof", CostProfiler.class.getName()));
            command.addAll(JmhProcess.arguments(of,
                    Stream.of(FLAGS, variant.jvmFlags(), external.flags(), flags)
                            .flatMap(List::stream)
                            .toList(), result));
            return command;
        }
    }
}
