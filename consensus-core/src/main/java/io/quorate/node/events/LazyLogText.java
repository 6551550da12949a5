package io.quorate.node.events;

/**
 * A text that is put together when it is written, by the thread that writes it. The node's thread
 * only keeps the parts.
 */
final class LazyLogText {
    static final LazyLogText EMPTY = of();

    private final Object[] parts;

    private LazyLogText(final Object... parts) {
        this.parts = parts;
    }

    /** A text of these immutable parts. */
    static LazyLogText of(final Object... parts) {
        return new LazyLogText(parts);
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder();
        for (final Object part : parts) {
            text.append(part);
        }
        return text.toString();
    }
}
