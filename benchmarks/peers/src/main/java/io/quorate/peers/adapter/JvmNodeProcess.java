package io.quorate.peers.adapter;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/** A node that runs in a JVM of its own, and publishes a {@link NodeStatus} in a file. */
public class JvmNodeProcess extends ChildProcess implements PeerNodeProcess {
    private final Path file;
    private final List<String> flags;
    private final IntToLongFunction status;

    /**
     * A node that does not run yet. Its {@code main} gets the status file, and then
     * {@code arguments}.
     */
    public JvmNodeProcess(final PeerSetup config, final int node, final List<String> flags,
            final Class<?> main, final List<String> arguments) {
        this(config.host(node), beside(config, node, ".status"), node,
                Stream.concat(ProcessClusterPlan.hugePageFlags(config.host(node)).stream(),
                        flags.stream()).toList(), main, arguments);
    }

    private JvmNodeProcess(final Host host, final Path file, final int node,
            final List<String> flags, final Class<?> main, final List<String> arguments) {
        super("node " + node, host, host.java(flags, main,
                Stream.concat(Stream.of(file.toString()), arguments.stream()).toList()),
                file.resolveSibling("node-" + node + ".log"));
        this.file = file;
        this.flags = flags;
        status = host.watch(NodeStatus.COUNTERS, () -> NodeStatus.in(file)::get);
    }

    /** Returns the path on a node's host of its directory, or with a suffix of a file beside it. */
    public static Path beside(final PeerSetup config, final int node, final String suffix) {
        return config.host(node).directory(config.directory()).resolve("node-" + node + suffix);
    }

    /**
     * Call it first in {@code main}. Otherwise the threads of a node that has failed would keep its
     * process alive, and the benchmark would wait for it in vain.
     */
    public static void haltIfMainFails() {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            System.err.println(error);
            Runtime.getRuntime().halt(1);
        });
    }

    /** Returns the flags of its JVM, for the end of {@link PeerCluster#describeSettings}. */
    public final String describeJvm() {
        return "\n\n# JVM\n" + String.join(" ", flags);
    }

    @Override
    protected void clean() {
        final Path mapped = file;
        host().call(() -> NodeStatus.in(mapped).reset().applied());
    }

    @Override
    public final ChildProcess process() {
        return this;
    }

    @Override
    public final boolean isLeader() {
        return isAlive() && status.applyAsLong(NodeStatus.LEADS) == 1;
    }

    @Override
    public final long term() {
        return status.applyAsLong(NodeStatus.TERM);
    }

    @Override
    public final long position() {
        return Math.max(applied(), status.applyAsLong(NodeStatus.TRANSACTION));
    }

    @Override
    public final long applied() {
        return status.applyAsLong(NodeStatus.APPLIED);
    }
}
