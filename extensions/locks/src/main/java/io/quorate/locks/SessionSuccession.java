package io.quorate.locks;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The sessions in which an owner's campaigns compete: the one that it has opened, and a new one
 * after each loss. A lost session is left to its timeout, as its locks may still be in use.
 */
final class SessionSuccession {
    final CoordinatorConnection connection;
    private final LongConsumer onOpened;
    private final List<Runnable> waiting = new ArrayList<>();    // for a session that is opening
    private SessionKeepAlive current;

    /** {@code onOpened} gets the id of each later session, before it claims anything. */
    SessionSuccession(final SessionKeepAlive first, final LongConsumer onOpened) {
        this.onOpened = onOpened;
        connection = first.connection;
        current = first;
    }

    SessionKeepAlive current() {
        return current;
    }

    /** Replaces the lost session. {@code then} runs when the new one is open, or was refused. */
    void replace(final Runnable then) {
        waiting.add(then);
        if (waiting.size() > 1) {
            return;
        }
        final Runnable onDecided = () -> {
            final List<Runnable> told = List.copyOf(waiting);
            waiting.clear();
            told.forEach(Runnable::run);
        };
        current = current.successor();
        current.onEnd(onDecided);
        current.open(() -> {
            current.removeListener(onDecided);
            onOpened.accept(current.id());
            onDecided.run();
        });
    }
}
