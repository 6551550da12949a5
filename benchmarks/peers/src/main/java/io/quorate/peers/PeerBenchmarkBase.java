package io.quorate.peers;

import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.OrphanGuard;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.port.Durability;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Links;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.RunFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Starts and stops the system that a fork measures. {@link PeerComparisonPlan} sets the values. */
@State(Scope.Benchmark)
public abstract class PeerBenchmarkBase {
    @Param({"quorate"})
    public String peer;

    @Param({"page-cache"})
    public String durability;

    @Param({"loopback"})
    public String links;

    PeerKind kind;
    PeerCluster cluster;
    private TempDataDirectory directory;

    /** Starts the system in a layout, with the settings for its durability and directory. */
    final PeerSetup start(final String layout,
            final BiFunction<Durability, Path, PeerSetup> settings) {
        OrphanGuard.exitWithParent();
        kind = peer.equals(RedisPeer.KIND.label()) ? RedisPeer.KIND
                : PeerKind.builtIn(peer).orElseGet(() -> UserSuppliedPeers.ofThisJvm(peer));
        directory = TempDataDirectory.in(TempDataDirectory.parent(""), "peer");
        final PeerSetup config = settings.apply(Durability.ofLabel(durability), directory.path())
                .on(Links.ofLabel(links));
        cluster = layout.equals(PeerSeries.ONLY_LAYOUT) ? kind.start(config)
                : kind.start(config, layout);
        recordSettings(layout, config);
        return config;
    }

    /** Forks of one set-up write the same file, and differ only in ports and directories. */
    private void recordSettings(final String layout, final PeerSetup config) {
        final String run = System.getProperty(RunFolder.PROPERTY);
        final String settings = cluster.describeSettings();
        if (run == null || settings.isEmpty()) {
            return;
        }
        final Path folder = Path.of(run, ComparedSystems.SETTINGS);
        try {
            Files.createDirectories(folder);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create " + folder, e);
        }
        AtomicFileWriter.replace(folder.resolve(peer + "." + layout + "." + config.payload() + "B."
                + config.heartbeatMs() + "-" + config.electionTimeoutMs() + "ms.txt"),
                anonymous(settings, config).strip() + "\n");
    }

    /** Replaces what names the user or the user's hosts, because a run may be published. */
    private static String anonymous(final String settings, final PeerSetup config) {
        String text = settings.replaceAll("/aeron-[^/\\s,']*", "/aeron-USER");
        for (int node = 0; node < PeerCluster.NODES; node++) {
            final Host host = config.host(node);
            text = text.replace(host.directory(config.directory()).toString(), "DIRECTORY");
            if (!host.isThisMachine()) {
                text = text.replaceAll("\\b" + Pattern.quote(host.address()) + "\\b",
                        "HOST-" + (node + 1));
            }
        }
        return text.replace(config.directory().toString(), "DIRECTORY");
    }

    /** Closes any further clients, before the system stops. */
    void disconnect() {
        // most benchmarks use only the system's own client
    }

    @TearDown(Level.Trial)
    public void stop() {
        CloseHelper.closeAll(this::disconnect, cluster, directory);
    }
}
