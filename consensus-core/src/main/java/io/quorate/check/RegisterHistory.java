package io.quorate.check;

import io.quorate.check.KeyValueCall.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The operations of one key as {@link RegisterSearch} reads them: calls and returns by time, values
 * as numbers, and for each value the last return that depends on it.
 */
final class RegisterHistory {
    /** Stands for each value on which no return depends any more. */
    static final int OTHER = 0;

    /** Calls come before returns of the same instant: those operations overlap. */
    private static final Comparator<long[]> BY_TIME_THEN_CALLS_FIRST =
            Comparator.<long[]>comparingLong(event -> event[0])
                    .thenComparingLong(event -> event[1]).thenComparingLong(event -> event[2]);
    private static final int NEVER = -1;

    private final List<Operation<KeyValueCall>> operations = new ArrayList<>();
    private final Map<Long, Integer> numbers = new HashMap<>();
    private final List<Long> values = new ArrayList<>();
    private final long[][] events;
    private final int[] lastNeeded;              // by value: the number of a return

    RegisterHistory(final long initial, final List<Operation<KeyValueCall>> all) {
        values.add(null);
        number(initial);
        final List<long[]> times = new ArrayList<>();
        for (final Operation<KeyValueCall> operation : all) {
            final KeyValueCall call = operation.call();
            if (operation.isAnswered()) {
                times.add(new long[] {operation.returnNs(), 1, operations.size()});
            } else if (call.kind() == Kind.GET
                    || call.kind() == Kind.CAS && call.expect() == call.value()) {
                continue;                        // it can have changed nothing
            }
            times.add(new long[] {operation.callNs(), 0, operations.size()});
            operations.add(operation);
            number(call.value());
            number(call.expect());
            number(call.result());
        }
        times.sort(BY_TIME_THEN_CALLS_FIRST);
        events = times.toArray(long[][]::new);
        lastNeeded = lastNeeded();
    }

    private int number(final long value) {
        final Integer known = numbers.putIfAbsent(value, values.size());
        if (known == null) {
            values.add(value);
        }
        return numbers.get(value);
    }

    /**
     * Returns, for each value, the last return that depends on it by finding or not finding it. If
     * an unanswered compare-and-set expects a value, that value is needed as long as the one it
     * writes.
     */
    private int[] lastNeeded() {
        final int[] last = new int[values.size()];
        java.util.Arrays.fill(last, NEVER);
        int returns = 0;
        for (final long[] event : events) {
            if (event[1] == 1) {
                final RegisterEffect effect = effect((int) event[2]);
                if (Math.max(effect.needs(), effect.avoids()) != RegisterEffect.NONE) {
                    last[Math.max(effect.needs(), effect.avoids())] = returns;
                }
                returns++;
            }
        }
        final List<Operation<KeyValueCall>> swaps = operations.stream().filter(each ->
                !each.isAnswered() && each.call().kind() == Kind.CAS).toList();
        for (boolean isChanged = true; isChanged;) {
            isChanged = false;
            for (final Operation<KeyValueCall> swap : swaps) {
                final int expected = number(swap.call().expect());
                final int written = number(swap.call().value());
                isChanged |= last[written] > last[expected];
                last[expected] = Math.max(last[expected], last[written]);
            }
        }
        return last;
    }

    /** What an answered operation reveals about the key's value. */
    RegisterEffect effect(final int operation) {
        final KeyValueCall call = operations.get(operation).call();
        final int value = number(call.value());
        return switch (call.kind()) {
            case GET -> new RegisterEffect(number(call.result()), RegisterEffect.NONE,
                    RegisterEffect.NONE);
            case PUT -> new RegisterEffect(RegisterEffect.NONE, RegisterEffect.NONE, value);
            case CAS -> call.result() != 1
                    ? new RegisterEffect(RegisterEffect.NONE, number(call.expect()),
                            RegisterEffect.NONE)
                    : new RegisterEffect(number(call.expect()), RegisterEffect.NONE,
                            call.expect() == call.value() ? RegisterEffect.NONE : value);
        };
    }

    int events() {
        return events.length;
    }

    boolean isReturn(final int event) {
        return events[event][1] == 1;
    }

    int operationOf(final int event) {
        return (int) events[event][2];
    }

    Operation<KeyValueCall> operation(final int number) {
        return operations.get(number);
    }

    /**
     * Returns {@code value}, or {@link #OTHER} if no return after the first {@code returns} depends
     * on it.
     */
    int valueAfter(final int returns, final int value) {
        return lastNeeded[value] >= returns ? value : OTHER;
    }

    int numberOf(final long value) {
        return numbers.get(value);
    }

    /** Returns the value with that number; for {@link #OTHER}, a value that no operation uses. */
    long value(final int number) {
        if (number != OTHER) {
            return values.get(number);
        }
        long unnamed = 0;
        while (numbers.containsKey(unnamed)) {
            unnamed++;
        }
        return unnamed;
    }
}
