package io.quorate.node;

/**
 * Circuit breakers, one for each limited resource. A request that would exceed the limit is refused
 * with an {@link Overload}, while the node goes on serving what it has accepted.
 */
public enum Breaker {
    /** Bytes of requests that were accepted and are not yet answered. */
    IN_FLIGHT("in-flight", NodeCounter.IN_FLIGHT_BYTES, NodeCounter.IN_FLIGHT_TRIPS),
    /** Bytes of commands that this leader has appended and that are not yet committed. */
    UNCOMMITTED("uncommitted", NodeCounter.UNCOMMITTED_BYTES, NodeCounter.UNCOMMITTED_TRIPS),
    /** Bytes of entries that are committed and not yet applied. */
    BACKLOG("backlog", NodeCounter.BACKLOG_BYTES, NodeCounter.BACKLOG_TRIPS),
    /** Bytes of the JVM's heap in use. */
    HEAP("heap", NodeCounter.HEAP_BYTES, NodeCounter.HEAP_TRIPS),
    /** The sum of the first three. */
    TOTAL("total", NodeCounter.TOTAL_BYTES, NodeCounter.TOTAL_TRIPS);

    private static final Breaker[] VALUES = values();

    private final String label;
    private final NodeCounter used;
    private final NodeCounter trips;

    Breaker(final String label, final NodeCounter used, final NodeCounter trips) {
        this.label = label;
        this.used = used;
        this.trips = trips;
    }

    /** Returns the breaker's name in the setting {@code breaker.NAME}. */
    public String label() {
        return label;
    }

    /** The counter of the bytes in use, as of the newest duty cycle. */
    public NodeCounter used() {
        return used;
    }

    /** The counter of the requests that it has refused. */
    public NodeCounter trips() {
        return trips;
    }

    /** Returns the breaker's number in encoded records, starting at 1. */
    @SuppressWarnings("EnumOrdinal")
    int code() {
        return ordinal() + 1;
    }

    /** The breaker with that number; null if there is none. */
    static Breaker ofCode(final int code) {
        return code >= 1 && code <= VALUES.length ? VALUES[code - 1] : null;
    }
}
