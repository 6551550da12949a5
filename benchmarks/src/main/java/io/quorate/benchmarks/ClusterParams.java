package io.quorate.benchmarks;

import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.RigConfig;
import java.util.Map;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * The parameters that all benchmarks of a cluster have in common; {@link RigConfig} has their
 * ranges. Threading, heartbeat and timeouts have different defaults, and so are declared by each
 * benchmark or by {@link LoadParams}.
 */
@State(Scope.Benchmark)
public abstract class ClusterParams {
    @Param({"3"})
    public int nodes;

    @Param({"aeron-udp"})
    public String transport;

    /** The length of datagrams: 1,408 bytes, or 64 KiB with {@code loopback-64k}. */
    @Param({"loopback"})
    public String links;

    @Param({"chronicle"})
    public String storage;

    @Param({"page-cache"})
    public String durability;

    @Param({"32"})
    public int payload;

    @Param({""})
    public String dir;

    /** The seed of the run, from which each fork derives its own; see {@link ForkSeed}. */
    @Param({"42"})
    public int seed;

    /** Launches the cluster that JMH's parameters describe. */
    static ClusterRig launch(final BenchmarkParams params) {
        ParameterRanges.check(params);
        return ClusterRig.launch(config(JmhParamsConverter.of(params)));
    }

    /** Returns the configuration that these parameters describe, with the seed of this fork. */
    static RigConfig config(final Map<String, String> params) {
        final RigConfig ofRun = RigConfig.of(params);
        return ofRun.withSeed(ForkSeed.ofThisFork(ofRun.seed()));
    }
}
