package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.DeployedMembers;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.results.Links;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * How soon do three members that are launched together answer a first {@code put}? Members and
 * client are started by the server's launcher, with the settings of {@code examples/} and empty
 * directories. The time ends when the client's process has ended.
 *
 * <p>Expect it to be the processor time of four JVMs that start, divided by the processors, and an
 * election. {@code archive=off} shows what the archive of classes saves.
 */
@BenchmarkQuestion("How soon do three members that are launched together answer a first put?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 1)
@Measurement(iterations = 5)
@Measures(members = Members.PROCESSES, trialSeconds = 6, settings = "durability=page-cache",
        notOnHosts = "its time would include the requests that set up each host")
public class StartUpBenchmark {

    /** Whether members start with the archive of classes: {@code on} or {@code off}. */
    @Param({"on", "off"})
    public String archive;

    /** {@code hosts}, {@code loopback} or {@code loopback-64k}; see {@link Links}. */
    @Param({"hosts"})
    public String links;

    /** Any settings of the members, such as {@code heartbeat=5ms check.interval=20ms}. */
    @Param({""})
    public String settings;

    private DeployedMembers members;
    private ServerLauncher launcher;
    private ProcessCluster cluster;

    @Setup(Level.Trial)
    public void prepare(final BenchmarkParams params) {
        members = new DeployedMembers(params);
        launcher = ServerLauncher.prepared(Host.LOOPBACK, archive);
    }

    @Benchmark
    public void firstPut() {
        cluster = new ProcessCluster(members.plan().launcher(host -> launcher.command()));
        launcher.run("client", cluster.remote().file().toString(), "--timeout", "60s",
                "put", "key", "1");
    }

    @TearDown(Level.Iteration)
    public void stop() {
        try (ProcessCluster ending = cluster) {
            ending.verify();
        }
    }
}
