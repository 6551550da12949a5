package io.quorate.peers;

import io.quorate.benchmarks.cli.JmhLauncher;
import io.quorate.benchmarks.process.OrphanGuard;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.peers.quorate.QuorateVariant;
import io.quorate.results.Links;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Starts JVMs that measure, one at a time, each like all others but for the peer. */
final class ForkLauncher {
    private static final List<String> HEAP =
            List.of("-Xms3g", "-Xmx3g", "-XX:+UseParallelGC", "-XX:-UsePerfData");

    /**
     * With fewer, a task that a {@code CompletableFuture} runs elsewhere gets a thread of its own
     * up to JDK 24: on two cores, two new threads for each command of Ratis.
     */
    private static final String POOL = "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2";

    private final List<String> recording;
    private final UserSuppliedPeers external;

    /** Forks that record in a run, by its arguments, and know these peers besides ours. */
    ForkLauncher(final List<String> recording, final UserSuppliedPeers external) {
        this.recording = recording;
        this.external = external;
    }

    /** Measures one system, and reports each finished step to {@code onStep}. */
    ForkResult run(final PeerKind kind, final ForkPlan plan, final Runnable onStep) {
        final List<String> words = new ArrayList<>();
        final QuorateVariant variant = kind.variant();
        words.addAll(variant.wrapper());
        words.add(String.join(File.separator, System.getProperty("java.home"), "bin", "java"));
        words.addAll(JmhLauncher.flags());
        words.addAll(HEAP);
        words.add(POOL);
        words.addAll(variant.jvmFlags());
        words.addAll(recording);
        words.addAll(external.flags());
        words.addAll(List.of("-cp", variant.classPath(external.classPath()),
                MeasurementForkMain.class.getName(), kind.label()));
        words.addAll(plan.arguments());
        final Links links = plan.links(kind);
        try (TestHosts hosts = links.hasHosts() ? new TestHosts(Peer.NODES, links) : null) {
            final ProcessBuilder fork =
                    hosts == null ? new ProcessBuilder(words) : hosts.onClient(words);
            return watch(fork.redirectErrorStream(true).start(), onStep);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start a JVM to measure " + kind.label() + ": "
                    + e.getMessage(), e);
        }
    }

    private static ForkResult watch(final Process process, final Runnable onStep)
            throws IOException {
        final ForkResult result = new ForkResult();
        final OrphanGuard guard = OrphanGuard.killing(process);
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (result.onLine(line)) {
                    onStep.run();
                }
            }
            result.onExit(process.waitFor());
            return result;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a fork was measuring", e);
        } finally {
            process.destroy();
            guard.close();
        }
    }
}
