package io.quorate.typed;

/**
 * How a value is written, which depends on who has to read it.
 *
 * <p>Format 1 leaves out each field that has its type's default. A reader cannot tell such a field
 * from one that the writer did not have, so format 2 stores all fields.
 */
enum Encoding {
    /** Format 2, for all calls and the replies to them. */
    COMPLETE,
    /**
     * Format 2 with a mark on each set and map that is sorted although its declared type is not.
     * Calls have no such mark, because a member of the last release would execute them unsorted.
     */
    SNAPSHOT,
    /**
     * Format 1 for the reply to a call in that format. Sessions keep replies, so an old log must
     * replay to the same bytes.
     */
    OLD_REPLY,
    /**
     * Format 1 for a program that calls {@link Codec#encode} itself: byte for byte what every
     * release has written. Those bytes may become part of the state, and are decoded at times that
     * nobody knows, so any difference could make members differ.
     */
    DIRECT;

    boolean isFormat2() {
        return this == COMPLETE || this == SNAPSHOT;
    }
}
