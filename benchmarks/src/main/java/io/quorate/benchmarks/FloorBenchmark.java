package io.quorate.benchmarks;

import io.quorate.benchmarks.floor.FloorRig;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.load.RecordedClosedLoop;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.results.Links;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;

/**
 * How fast could any three-node majority log over Aeron be? The least work that one has to do: copy
 * a command into a mapped log, send it to two others, copy it there, acknowledge, count; without a
 * term, an index, a checksum or a state machine, all in one loop.
 *
 * <p>Expect microseconds at window 1, nearly all of them the kernel's for four datagrams; and
 * millions of commands a second at window 1024, where one datagram carries dozens. With datagrams
 * of 64 KiB no protocol reaches it; with shorter ones Quorate can, because the floor does not use
 * the kernel's segmentation offload.
 *
 * <p>With four {@code legs} the client is on the network too, as {@link CommitThroughputBenchmark}
 * has it by {@code client=network}, and {@code driver=own-thread} takes the media driver
 * out of the loop.
 */
@BenchmarkQuestion("How fast could any three-node majority log over Aeron be?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(2)
@Warmup(iterations = LoadParams.WARMUP_SECONDS / 2, time = 2)
@Measurement(iterations = 5, time = 2)
@Measures(members = Members.NONE, histogram = "floor", ranges = "transport=aeron-udp|aeron-ipc")
public class FloorBenchmark {
    private static final int COMMANDS = 1024;

    @Param({"aeron-udp"})
    public String transport;

    /** The length of datagrams: 1,408 bytes, or 64 KiB with {@code loopback-64k}. */
    @Param({"loopback"})
    public String links;

    @Param({"1", "64", "1024"})
    public int window;

    @Param({"32"})
    public int payload;

    /** The number of messages in one operation: 2, or 4 with a client on the network. */
    @Param({"2"})
    public int legs;

    /** With {@code own-thread}, Aeron's media driver has a thread of its own. */
    @Param({"auto"})
    public String driver;

    @Param({""})
    public String dir;

    private FloorRig rig;
    private RecordedClosedLoop client;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        ParameterRanges.check(params);
        rig = new FloorRig(transport, Links.ofOneJvm(links), payload, legs,
                driver.equals("own-thread"), TempDataDirectory.parent(dir));
        client = new RecordedClosedLoop(params, rig, window, payload);
    }

    @Setup(Level.Iteration)
    public void begin() {
        client.begin();
    }

    @Benchmark
    @OperationsPerInvocation(COMMANDS)
    public void floor() {
        client.complete(COMMANDS);
    }

    @TearDown(Level.Iteration)
    public void end(final IterationParams iteration) {
        client.end(iteration);
    }

    @TearDown(Level.Trial)
    public void stop() {
        client.close();
        rig.close();
    }
}
