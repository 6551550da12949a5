package io.quorate.internal.checkpoint;

/**
 * The kinds of keyed records. The number is stored, as the highest byte of a key. Records are
 * restored in the order of their keys, so a kind follows those that it refers to.
 */
public enum RecordKind {
    CLIENT_SESSION(1),
    REPLY(2),
    TIMER_BY_DATE(3),
    TIMER_BY_DURATION(4),
    COORDINATOR_COUNTERS(16),
    COORDINATOR_KEY(17),
    LOCK_SESSION(18),
    LOCK_QUEUE(19),
    LOCK_CLAIM(20),
    KEY_LIFETIME(21),
    CHANGE_FEED(22),
    KEY_CHANGE(23);

    private static final int SERIAL_BITS = 56;

    final long firstKey;
    final long endKey;                                   // exclusive

    RecordKind(final long number) {
        firstKey = number << SERIAL_BITS;
        endKey = (number + 1) << SERIAL_BITS;
    }
}
