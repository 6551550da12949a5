package io.quorate.internal.raft;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.micro.MicroBenchmark;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures how long it takes to compute what a majority has reached. The baseline sorts a copy. It
 * is in the package of {@link Quorum}, which is not public.
 */
@BenchmarkQuestion("What does it cost to compute the index that a majority has reached?")
public class QuorumBenchmark extends MicroBenchmark {
    private static final int DRAWN = 1 << 10;

    @Param({"3", "5", "7"})
    public int nodes;

    private final long[][] positions = new long[DRAWN][];
    private Quorum quorum;
    private Quorum joint;
    private long[] sorted;
    private int next;

    @Setup
    public void draw() {
        final int[] voters = IntStream.range(0, nodes).toArray();
        quorum = new Quorum(voters, voters);
        joint = new Quorum(voters, IntStream.range(1, nodes + 1).toArray());
        sorted = new long[nodes];
        final Random random = new Random(42);
        for (int i = 0; i < DRAWN; i++) {
            positions[i] = random.longs(nodes + 1L, 0, 1000).toArray();
        }
    }

    private long[] next() {
        next = next + 1 & DRAWN - 1;
        return positions[next];
    }

    @Benchmark
    public long reached() {
        return quorum.reached(next());
    }

    @Benchmark
    public long reachedJointly() {
        return joint.reached(next());
    }

    @Benchmark
    public long sort() {
        System.arraycopy(next(), 0, sorted, 0, nodes);
        Arrays.sort(sorted);
        return sorted[(nodes - 1) / 2];
    }
}
