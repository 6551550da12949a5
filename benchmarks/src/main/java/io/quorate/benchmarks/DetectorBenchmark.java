package io.quorate.benchmarks;

import io.quorate.benchmarks.detect.ComparedDetector;
import io.quorate.benchmarks.detect.DisturbanceKind;
import io.quorate.benchmarks.detect.FalseSuspicionSimulation;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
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
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/**
 * What does a failure detector cost a duty cycle? One operation is one heartbeat interval of
 * virtual time: the heartbeat arrives, checks that are due are sent and answered, and suspicion is
 * evaluated at each of these moments.
 *
 * <p>Expect some tens of nanoseconds, most of them for random numbers: nothing beside the 50 ms of
 * a heartbeat interval.
 * Compare with {@code election-timeout}, which does the least.
 */
@BenchmarkQuestion("How much time does a failure detector add to a member's main loop?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(2)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 3, time = 1)
@Measures(members = Members.NONE)
public class DetectorBenchmark {
    /** The failure detector that is measured. */
    @Param({"election-timeout-500..1000", "leader-check-100-200-x3", "phi-8", "rtt-3"})
    public String contender;

    /** How the network disturbs the heartbeats. */
    @Param({"calm", "loss-2%"})
    public String weather;

    @Param({"42"})
    public int seed;

    private FalseSuspicionSimulation hour;

    @Setup(Level.Trial)
    public void begin() {
        hour = new FalseSuspicionSimulation(ComparedDetector.ofLabel(contender),
                DisturbanceKind.ofLabel(weather), ForkSeed.ofThisFork(seed));
    }

    @Benchmark
    @OperationsPerInvocation(FalseSuspicionSimulation.HEARTBEATS)
    public void watch(final Blackhole blackhole) {
        blackhole.consume(hour.goOn());
    }
}
