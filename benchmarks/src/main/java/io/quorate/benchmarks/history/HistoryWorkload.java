package io.quorate.benchmarks.history;

import io.quorate.check.KeyValueCall;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Hands out operations to the clients and collects the finished ones. */
final class HistoryWorkload {
    private static final int KEYS = 5;

    private final int operations;
    private final List<HistoryLine> lines = new ArrayList<>();
    private final Map<String, Long> seen = new HashMap<>();
    private int begun;

    HistoryWorkload(final int operations) {
        this.operations = operations;
    }

    /** Whether all operations were handed out. */
    boolean isFull() {
        return begun == operations;
    }

    boolean isDone() {
        return lines.size() == operations;
    }

    int done() {
        return lines.size();
    }

    String anyKey(final SplittableRandom random) {
        return "k" + random.nextInt(KEYS);
    }

    /** The next operation; no value is written twice. */
    KeyValueCall next(final SplittableRandom random, final String key) {
        begun++;
        return switch (random.nextInt(3)) {
            case 0 -> KeyValueCall.get();
            case 1 -> KeyValueCall.put(begun);
            default -> KeyValueCall.cas(random.nextInt(10) > 0
                    ? seen.getOrDefault(key, KeyValueCall.ABSENT)
                    : 1 + random.nextInt(begun), begun);
        };
    }

    /** Remembers the value of a key, for later compare-and-sets. */
    void seen(final String key, final long value) {
        seen.put(key, value);
    }

    void add(final HistoryLine line) {
        lines.add(line);
    }

    /** The history in the order of the calls; times count from the first call. */
    List<HistoryLine> lines() {
        final List<HistoryLine> byCall = new ArrayList<>(lines);
        byCall.sort(Comparator.comparingLong(line -> line.operation().callNs()));
        return byCall;
    }
}
