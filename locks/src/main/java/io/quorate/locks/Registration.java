package io.quorate.locks;

/** Something that goes on in the background until it is closed, or its {@link Session} is. */
@FunctionalInterface
public interface Registration extends AutoCloseable {
    /** Ends the watch, observation or competition for leadership. Idempotent. */
    @Override
    void close();
}
