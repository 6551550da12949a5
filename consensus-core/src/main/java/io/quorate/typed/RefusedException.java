package io.quorate.typed;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * A state machine's own refusal of a command or query. A handler throws it, before it has changed
 * anything; the member goes on, and the client's future fails with the same reason.
 * <pre>
 *   throw new RefusedException("no such job");
 *   throw new RefusedException(new SoldOut(item));     // the client: e.reason(SoldOut.class)
 * </pre>
 */
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Object reason;               // null at the client
    private final transient Function<Class<?>, Object> decoder;

    /**
     * Refuses the call that is being handled.
     *
     * @param reason a text, or any value that the codec can encode; its {@code toString} is the
     *               message
     */
    public RefusedException(final Object reason) {
        super(Objects.requireNonNull(reason, "a refusal needs a reason").toString(), null, false,
                false);
        this.reason = reason;
        decoder = type -> type.isInstance(reason) ? reason : null;
    }

    /** For a client; {@code decoder} returns null if the reason is of another class. */
    RefusedException(final String message, final Function<Class<?>, Object> decoder) {
        super(message);
        reason = null;
        this.decoder = decoder;
    }

    /** Returns the reason if it is a {@code type}; empty after this exception was deserialised. */
    public <T> Optional<T> reason(final Class<T> type) {
        return Optional.ofNullable(decoder == null ? null : type.cast(decoder.apply(type)));
    }

    Object thrownReason() {
        return reason == null ? getMessage() : reason;
    }
}
