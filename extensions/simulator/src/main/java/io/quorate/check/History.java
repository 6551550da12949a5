package io.quorate.check;

import java.util.ArrayList;
import java.util.List;

/**
 * The calls of clients and their answers, in the order in which they happened. Each event counts as
 * at least a nanosecond later than the one before, so that no order is in doubt. One thread.
 *
 * @param <C> what can be asked of the model
 */
public final class History<C> {
    private final List<Operation<C>> operations = new ArrayList<>();
    private long lastNs = Long.MIN_VALUE;

    /** Nothing yet. */
    public History() {
    }

    /** Records a client's call, which is kept and must not change; returns its number. */
    public int called(final int client, final String key, final C call, final long nowNs) {
        operations.add(new Operation<>(client, key, call, next(nowNs), Operation.NEVER));
        return operations.size() - 1;
    }

    /** Records an operation's answer as part of {@code call}, which is kept and must not change. */
    public void answered(final int number, final C call, final long nowNs) {
        final Operation<C> asked = operations.get(number);
        operations.set(number, new Operation<>(asked.client(), asked.key(), call, asked.callNs(),
                next(nowNs)));
    }

    /** Records that an operation was refused, and so never takes effect. */
    public void refused(final int number) {
        operations.set(number, null);
    }

    private long next(final long nowNs) {
        lastNs = Math.max(nowNs, lastNs + 1);
        return lastNs;
    }

    /** Returns the operation with that number, answered or not; null if it was refused. */
    public Operation<C> get(final int number) {
        return operations.get(number);
    }

    /** All operations except refused ones. One that was never answered has an unknown outcome. */
    public List<Operation<C>> operations() {
        return operations.stream().filter(operation -> operation != null).toList();
    }
}
