package io.quorate.benchmarks;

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
 * ranges. The settings of its members are no fields; {@link Measures#settings} has their defaults.
 */
@State(Scope.Benchmark)
@Measures(members = Members.RIG, settings = {"storage=chronicle", "durability=page-cache",
    "detector.link=none", "threading=inline"})
public abstract class ClusterParams {
    /** The number of voters. */
    @Param({"3"})
    public int nodes;

    /**
     * How the members are connected: {@code loopback}, or {@code loopback-64k} for datagrams of 64
     * KiB instead of 1,408 bytes. Members that are processes can also use {@code hosts} (network
     * namespaces) or {@code ssh} (your own hosts).
     */
    @Param({"loopback"})
    public String links;

    /**
     * A simulated network that delays the messages: {@code none}, a network's name or a TOML file.
     */
    @Param({"none"})
    public String network;

    /**
     * The simulated round trip between the sites of {@code network}, or else between all members.
     */
    @Param({"0"})
    public String roundTrip;

    /** The size of a command, in bytes. */
    @Param({"32"})
    public int payload;

    /** The directory under which the logs are created. Set it to measure a particular disk. */
    @Param({""})
    public String dir;

    /** The seed of the run's random choices, from which each fork derives its own. */
    @Param({"42"})
    public int seed;

    /**
     * Several settings of the members in one value, such as {@code heartbeat=5ms idle=yield}. Plain
     * JMH needs this form.
     */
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
        final RigConfig ofRun = RigConfig.of(all);
        return ofRun.withSeed(ForkSeed.ofThisFork(ofRun.seed()));
    }
}
