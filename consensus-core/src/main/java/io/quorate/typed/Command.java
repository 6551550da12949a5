package io.quorate.typed;

/**
 * Marks a class whose objects change the state. The log knows it by its simple name, or by that of
 * {@link StoredAs}.
 * <pre>
 *   record Take(String worker) implements Command&lt;Optional&lt;Job&gt;&gt; {}
 * </pre>
 *
 * @param <R> the type of the reply; {@link Void} for none
 */
public interface Command<R> {
}
