package io.quorate.benchmarks;

import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.LoadTarget;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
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
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * What do the time stamps and the histogram of a closed loop cost a command? {@code recorded} is
 * the client of {@link CommitThroughputBenchmark} with nothing behind it; {@code bare} offers the
 * same commands and keeps no time. The difference is the overhead of the harness in every
 * throughput of this suite.
 */
@BenchmarkQuestion("What do the harness's timestamps and histogram cost per command?")
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(3)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Measures(members = Members.NONE, ignores = "payload")
public class HarnessBenchmark {
    private static final int COMMANDS = 1024;

    @Param({"32"})
    public int payload;

    @Param({"1", "64", "1024"})
    public int window;

    private final Immediate target = new Immediate();
    private UnsafeBuffer command;
    private ClosedLoop client;
    private long offered;
    private long goal;

    /** Completes in each cycle all that it has accepted. */
    private static final class Immediate implements LoadTarget {
        private long taken;
        private long completed;

        @Override
        public boolean offer(final DirectBuffer command, final int offset, final int length) {
            taken++;
            return true;
        }

        @Override
        public void turn() {
            completed = taken;
        }

        @Override
        public long completed() {
            return completed;
        }
    }

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        ParameterRanges.check(params);
        command = new UnsafeBuffer(ByteBuffer.allocateDirect(payload));
        client = new ClosedLoop(target, window, payload);
    }

    /** Discards the latencies of the previous iteration. */
    @Setup(Level.Iteration)
    public void begin() {
        client.beginInterval();
    }

    @Benchmark
    @OperationsPerInvocation(COMMANDS)
    @Measures(ranges = "payload=0..")
    public long bare() {
        goal += COMMANDS;
        while (target.completed() < goal) {
            offered = target.completed();
            while (offered - target.completed() < window) {
                command.putLong(0, offered);
                target.offer(command, 0, command.capacity());
                offered++;
            }
            target.turn();
        }
        return offered;
    }

    @Benchmark
    @OperationsPerInvocation(COMMANDS)
    public void recorded() {
        client.complete(COMMANDS);
    }
}
