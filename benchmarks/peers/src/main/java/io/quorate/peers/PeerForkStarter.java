package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.benchmarks.cli.ForkJvmProbe;
import io.quorate.benchmarks.cli.ForkStarter;
import io.quorate.benchmarks.cli.JmhLauncher;
import io.quorate.benchmarks.cli.JmhProcess;
import io.quorate.benchmarks.cli.MeasurementPlan;
import io.quorate.benchmarks.cli.RunRecorder;
import io.quorate.benchmarks.cli.SshHostLauncher;
import io.quorate.benchmarks.load.LatencyProfiler;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.peers.adapter.LibraryNodeProcess;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.quorate.QuorateVariant;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.peers.FailoverTable;
import io.quorate.results.run.InterruptedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPlan;
import io.quorate.server.cli.BadInputException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.format.OutputFormat;

/**
 * Has JMH run a fork where its system needs it: on test hosts, with a variant's mounts, and
 * with the jars of a user or of Aeron Cluster. JMH passes all of these on to its fork.
 *
 * @param settings what the run records
 * @param ownFlags for the forks' JVMs, besides those that all comparisons have
 */
record PeerForkStarter(Map<String, String> settings, List<String> ownFlags,
        UserSuppliedPeers external) implements ForkStarter {
    private static final String RELEASE = "release";
    private static final List<String> FLAGS = Stream.concat(JmhLauncher.flags().stream(),
            Stream.of(
                    "-Xms3g", "-Xmx3g", "-XX:+UseParallelGC", "-XX:-UsePerfData",
                    // Some systems leave threads behind, for which JMH would wait 30 s.
                    "-Djmh.shutdownTimeout=1", "-Djmh.shutdownTimeout.step=1")).toList();

    @Override
    public RunFolder newFolder(final MeasurementPlan plan, final MeasurementPlan.Side side) {
        return RunRecorder.newFolder(
                new RunPlan(side.name(), plan.commandLine(), settings, plan.seed(), FLAGS),
                LibraryNodeProcess.VERSIONS, ForkJvmProbe.factsWith(FLAGS))
                .addHosts(SshHosts.givenFacts());
    }

    /** Returns the settings that every comparison records. */
    static Map<String, String> settings(final List<PeerKind> kinds,
            final Function<PeerKind, Links> links, final Durability durability, final int forks) {
        final Map<String, String> settings = new TreeMap<>(NetworkSetup.settings(kinds.stream()
                .map(kind -> new NetworkSetup(links.apply(kind),
                        kind + "=" + kind.driverThreading(durability))).toList()));
        settings.putAll(Map.of("durability", durability.label(),
                "nodes", Integer.toString(PeerCluster.NODES),
                "peers", kinds.stream().map(PeerKind::label).collect(Collectors.joining(",")),
                "forks", Integer.toString(forks)));
        if (kinds.contains(PeerKind.of(QuorateVariant.RELEASED))) {
            settings.put(RELEASE, QuorateVariant.release());
        }
        return settings;
    }

    @Override
    public List<Path> codeOf(final BenchmarkCase of) {
        final String peer = of.params().get("peer");
        return PeerKind.builtIn(peer).map(PeerKind::code).orElseGet(() -> external.codeOf(peer));
    }

    /** No system or fault may have been added, as by installing etcd. */
    @Override
    public void requireResumable(final InterruptedRun run) {
        SshHostLauncher.requireSameHosts(run, SshHosts.givenFacts());
        for (final String key : List.of(RELEASE, "peers", Links.KEY, FailoverTable.FAULTS)) {
            final String before = run.settings().getOrDefault(key, "none");
            final String now = settings.getOrDefault(key, "none");
            if (!before.equals(now)) {
                throw new BadInputException(run.path() + " was started with " + key + "=" + before
                        + ", but would continue with " + now + "; restore the earlier"
                        + " QUORATE_LAST_RELEASE and PATH, or run without --resume");
            }
        }
    }

    @Override
    public Collection<RunResult> run(final BenchmarkCase of, final List<String> flags,
            final Path result, final OutputFormat output) {
        final List<String> command = command(of, flags, result);
        final Links links = Links.ofLabel(of.params().get(Links.KEY));
        try (TestHosts hosts = links.hasHosts() && links != Links.SSH
                ? new TestHosts(PeerCluster.NODES, links) : null) {
            JmhProcess.run(hosts == null ? new ProcessBuilder(command)
                    : hosts.onClient(command), result, output);
            return List.of();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create the test hosts for " + of.title() + ": "
                    + e.getMessage(), e);
        }
    }

    private List<String> command(final BenchmarkCase of, final List<String> flags,
            final Path result) {
        final Optional<PeerKind> kind = PeerKind.builtIn(of.params().get("peer"));
        final QuorateVariant variant = kind.map(PeerKind::variant).orElse(QuorateVariant.DEFAULT);
        final List<String> command = new ArrayList<>(variant.wrapper());
        command.addAll(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djmh.ignoreLock=true",     // the command holds it for the whole run
                        "-cp", classPath(kind.map(PeerKind::jars).orElse(List.of())),
                        org.openjdk.jmh.Main.class.getName(),
                        "-to", "60m",                // each wait has a deadline of its own
                        "-prof", LatencyProfiler.class.getName(),
                        "-prof", CostProfiler.class.getName()));
        command.addAll(JmhProcess.arguments(of,
                Stream.of(FLAGS, variant.jvmFlags(), external.flags(), ownFlags, flags)
                        .flatMap(List::stream)
                        .toList(), result));
        return command;
    }

    private String classPath(final List<Path> jars) {
        return Stream.concat(jars.stream().map(folder -> folder + File.separator + "*"),
                Stream.of(external.classPath())).collect(Collectors.joining(File.pathSeparator));
    }
}
