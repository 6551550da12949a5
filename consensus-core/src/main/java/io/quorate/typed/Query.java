package io.quorate.typed;

/**
 * Marks a class whose objects read the state, without an entry in the log.
 *
 * @param <R> the type of the reply
 */
public interface Query<R> {
}
