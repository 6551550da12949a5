package research;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** What does {@link LongestGap} cost for each message of the leader? */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(3)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 3, time = 1)
public class LongestGapBenchmark {
    @Param({"1000", "1000000"})
    public long gapNs;

    private final LongestGap detector = new LongestGap();
    private long nowNs;

    @Setup
    public void start() {
        detector.start(10_000_000, 100_000_000, nowNs);
    }

    @Benchmark
    public long hear() {
        nowNs += gapNs;
        detector.onHeard(nowNs);
        return detector.deadlineNs();
    }
}
