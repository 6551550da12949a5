package io.quorate.internal.raft;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.micro.MicroBenchmark;
import java.util.Random;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures the lookup of an entry's term, which is needed for every message of a leader and every
 * reply of a follower. {@code near} looks up entries at the end of the log, as those do,
 * {@code far} any entry. The baseline is an array with one term for each entry.
 */
@BenchmarkQuestion("What does it cost to look up the term of an entry?")
public class TermLookupBenchmark extends MicroBenchmark {
    private static final int ENTRIES = 1 << 20;
    private static final int DRAWN = 1 << 10;

    /** How many terms the log has. */
    @Param({"1", "16", "1024"})
    public int terms;

    private final int[] order = new int[DRAWN];
    private final long[] all = new long[ENTRIES + 1];
    private EntryTerms entryTerms;
    private int next;

    @Setup
    public void fill() {
        entryTerms = new EntryTerms(0, 0);
        for (int index = 1; index <= ENTRIES; index++) {
            all[index] = 1 + (long) index * terms / (ENTRIES + 1);
            entryTerms.append(index, all[index]);
        }
        final Random random = new Random(42);
        for (int i = 0; i < DRAWN; i++) {
            order[i] = 1 + random.nextInt(ENTRIES);
        }
    }

    private int next() {
        next = next + 1 & DRAWN - 1;
        return order[next];
    }

    @Benchmark
    public long near() {
        return entryTerms.termAt(ENTRIES - (next() & 63));
    }

    @Benchmark
    public long far() {
        return entryTerms.termAt(next());
    }

    @Benchmark
    @Measures(ignores = "terms")
    public long array() {
        return all[next()];
    }
}
