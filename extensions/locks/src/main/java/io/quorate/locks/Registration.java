package io.quorate.locks;

/** Something that goes on in the background until it is closed, or its {@link Session} is. */
@FunctionalInterface
public interface Registration extends AutoCloseable {
    /**
     * Ends the watch, observation or competition for leadership. Idempotent.
     *
     * <p>A watcher or observer is never called again. If a call is running, this waits for it,
     * interrupts it after 5 s, and gives up with a warning after 10 s. A callback may close its own
     * registration, and may call {@link System#exit} while a shutdown hook closes it.
     *
     * <p>On the client's or a member's own thread it waits only 20 ms, because all other calls
     * depend on that thread.
     */
    @Override
    void close();
}
