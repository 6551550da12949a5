package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.results.network.Network;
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
@Measures(members = Members.RIG)
public abstract class ClusterParams {
    @Param({"3"})
    public int nodes;

    @Param({"aeron-udp"})
    public String transport;

    /** The length of datagrams: 1,408 bytes, or 64 KiB with {@code loopback-64k}. */
    @Param({"loopback"})
    public String links;

    /** {@code none}, a preset or a TOML file; see docs/TUNING.md. */
    @Param({"none"})
    public String network;

    /** The round trip between all sites; without a network, between all members. */
    @Param({"0"})
    public int roundTripMs;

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

    /** Any settings of the members, such as {@code heartbeat=5ms check.interval=20ms}. */
    @Param({""})
    public String settings;

    /** Launches the cluster that JMH's parameters describe. */
    static ClusterRig launch(final BenchmarkParams params) {
        return ClusterRig.launch(config(params, Map.of()));
    }

    /**
     * Returns how many operations a timed call is to complete: {@code usual}, or over a network as
     * many as JMH counts for it. A runner lowers that, as 1,024 round trips can take minutes.
     */
    public static int perCall(final BenchmarkParams params, final int usual) {
        return Network.isAskedFor(JmhParamsConverter.of(params)) ? params.getOpsPerInvocation()
                : usual;
    }

    /** Checks a fork's parameters, and returns their configuration, with {@code more} of them. */
    static RigConfig config(final BenchmarkParams params, final Map<String, String> more) {
        ParameterRanges.check(params);
        final Map<String, String> all = JmhParamsConverter.of(params);
        all.putAll(more);
        final RigConfig ofRun = RigConfig.of(Declaration.of(params.getBenchmark()), all);
        return ofRun.withSeed(ForkSeed.ofThisFork(ofRun.seed()));
    }
}
