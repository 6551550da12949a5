package io.quorate.tools.history;

import io.quorate.check.KeyValueCall;
import io.quorate.check.KeyValueCall.Kind;
import io.quorate.tools.history.HistoryLine.Outcome;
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

    /** Adds a finished operation, and remembers its key's value for later compare-and-sets. */
    void add(final HistoryLine line) {
        lines.add(line);
        final KeyValueCall call = line.operation().call();
        if (line.outcome() == Outcome.OK && (call.kind() != Kind.CAS || call.result() == 1)) {
            seen.put(line.operation().key(),
                    call.kind() == Kind.GET ? call.result() : call.value());
        }
    }

    /** The history in the order of the calls. */
    List<HistoryLine> lines() {
        return lines.stream().sorted(Comparator.comparingLong(line -> line.operation().callNs()))
                .toList();
    }
}
