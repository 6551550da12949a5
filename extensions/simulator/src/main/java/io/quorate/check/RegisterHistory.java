package io.quorate.check;

import io.quorate.check.KeyValueCall.Kind;
import java.util.ArrayList;
import java.util.Arrays;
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

    /** The call or the return of the operation with that number. */
    record Event(long timeNs, boolean isReturn, int operation) {
    }
    private static final int NEVER = -1;

    private final List<Operation<KeyValueCall>> operations = new ArrayList<>();
    private final Map<Long, Integer> numbers = new HashMap<>();
    private final List<Long> values = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final int[] lastNeeded;              // by value: the number of a return

    RegisterHistory(final long initial, final List<Operation<KeyValueCall>> all) {
        values.add(null);
        numberOf(initial);
        for (final Operation<KeyValueCall> operation : all) {
            final KeyValueCall call = operation.call();
            if (operation.isAnswered()) {
                events.add(new Event(operation.returnNs(), true, operations.size()));
            } else if (call.kind() == Kind.GET
                    || call.kind() == Kind.CAS && call.expect() == call.value()) {
                continue;                        // it can have changed nothing
            }
            events.add(new Event(operation.callNs(), false, operations.size()));
            operations.add(operation);
            numberOf(call.value());
            numberOf(call.expect());
            numberOf(call.result());
        }
        // Calls come before returns of the same instant: those operations overlap.
        events.sort(Comparator.comparingLong(Event::timeNs).thenComparing(Event::isReturn));
        lastNeeded = lastNeeded();
    }

    /** Returns the number of a value, and gives it one if it has none yet. */
    int numberOf(final long value) {
        return numbers.computeIfAbsent(value, unknown -> {
            values.add(value);
            return values.size() - 1;
        });
    }

    /**
     * Returns, for each value, the number of the last answer that depends on whether the key holds
     * that value. A value that an unanswered compare-and-set expects is needed as long as the value
     * that it writes.
     */
    private int[] lastNeeded() {
        final int[] last = new int[values.size()];
        Arrays.fill(last, NEVER);
        int returns = 0;
        for (final Event event : events) {
            if (event.isReturn) {
                final RegisterEffect effect = effect(event.operation);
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
                final int expected = numberOf(swap.call().expect());
                final int written = numberOf(swap.call().value());
                isChanged |= last[written] > last[expected];
                last[expected] = Math.max(last[expected], last[written]);
            }
        }
        return last;
    }

    /** What an answered operation reveals about the key's value. */
    RegisterEffect effect(final int operation) {
        final KeyValueCall call = operations.get(operation).call();
        final int value = numberOf(call.value());
        return switch (call.kind()) {
            case GET -> new RegisterEffect(numberOf(call.result()), RegisterEffect.NONE,
                    RegisterEffect.NONE);
            case PUT -> new RegisterEffect(RegisterEffect.NONE, RegisterEffect.NONE, value);
            case CAS -> call.result() != 1
                    ? new RegisterEffect(RegisterEffect.NONE, numberOf(call.expect()),
                            RegisterEffect.NONE)
                    : new RegisterEffect(numberOf(call.expect()), RegisterEffect.NONE,
                            call.expect() == call.value() ? RegisterEffect.NONE : value);
        };
    }

    List<Event> events() {
        return events;
    }

    Operation<KeyValueCall> operation(final int number) {
        return operations.get(number);
    }

    /**
     * Returns {@code value} if it still matters once {@code returns} operations have returned;
     * otherwise {@link #OTHER}.
     */
    int valueAfter(final int returns, final int value) {
        return lastNeeded[value] >= returns ? value : OTHER;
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
