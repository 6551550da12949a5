package io.quorate.benchmarks;

import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.trial.FaultSchedule;
import io.quorate.results.Links;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.infra.BenchmarkParams;

/** The members that a fork's parameters describe, as processes. */
public final class DeployedMembers {
    /** The system property with further flags for the members' JVMs, between spaces. */
    public static final String JVM_FLAGS = "quorate.memberFlags";

    private final Map<String, String> params;
    private final Map<String, String> settings;

    /** Reads and checks the parameters. */
    public DeployedMembers(final BenchmarkParams fork) {
        ParameterRanges.check(fork);
        params = JmhParamsConverter.of(fork);
        settings = MemberSettings.of(params);
    }

    /** Returns a plan for a cluster of these members. */
    public ProcessClusterPlan plan() {
        final String flags = System.getProperty(JVM_FLAGS, "");
        final ProcessClusterPlan plan = ProcessClusterPlan.ofExamples(voters())
                .links(Links.ofLabel(params.get(Links.KEY)))
                .network(NetworkFiles.of(params), this::seed)
                .roomFor(number("clients", 0) + number("idleClients", 0))
                .jvm(flags.isEmpty() ? List.of() : List.of(flags.split(" ", -1)))
                .settings(settings);
        final String server = params.getOrDefault("server", "");
        return server.isEmpty() ? plan : plan.launcher(host -> List.of("env",
                "JAVA_HOME=" + host.call(() -> System.getProperty("java.home")), "sh",
                host.copyOf(Path.of(server).toAbsolutePath()).resolve("bin/quorate").toString()));
    }

    /** Returns the seed of this fork. */
    public long seed() {
        return ForkSeed.ofThisFork(number("seed", (int) ForkSeed.DEFAULT_RUN_SEED));
    }

    /** Returns when faults are to strike these members. */
    public FaultSchedule schedule() {
        return FaultSchedule.of(MemberSettings.parse(settings, voters()).timing(),
                NetworkFiles.of(params).longestRoundTripNs(voters()));
    }

    private int voters() {
        return number("nodes", 3);
    }

    private int number(final String name, final int otherwise) {
        return params.containsKey(name) ? Integer.parseInt(params.get(name)) : otherwise;
    }
}
