package io.quorate.node.status;

import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.raft.Role;
import io.quorate.wire.Message;

/**
 * The values of a node's counters as the node's thread has them. Other threads see them once
 * {@link io.quorate.node.NodeCounters} has published them, at the end of the duty cycle.
 */
public final class CounterValues {
    private static final Role[] ROLES = Role.values();

    private final long[] values = new long[NodeCounter.values().length];

    /** Sets a counter. */
    public void set(final NodeCounter counter, final long value) {
        values[indexOf(counter)] = value;
    }

    /** Returns a counter's value in this cycle. */
    public long get(final NodeCounter counter) {
        return values[indexOf(counter)];
    }

    /** Returns the role that {@link NodeCounter#ROLE} stands for. */
    public Role role() {
        return ROLES[(int) get(NodeCounter.ROLE)];
    }

    /** Adds to a counter. */
    public void add(final NodeCounter counter, final long more) {
        values[indexOf(counter)] += more;
    }

    /** Adds 1 to a counter. */
    public void increment(final NodeCounter counter) {
        add(counter, 1);
    }

    /** Counts a request that was answered with this outcome. */
    public void countAnswer(final Outcome outcome) {
        increment(switch (outcome) {
            case COMMITTED, ANSWER_TOO_LONG -> NodeCounter.COMMITTED;
            case NOT_LEADER -> NodeCounter.NOT_LEADER;
            case BACK_PRESSURED -> NodeCounter.BACK_PRESSURED;
            case INDETERMINATE -> NodeCounter.INDETERMINATE;
            case SESSION_EXPIRED -> NodeCounter.SESSION_EXPIRED;
            case SESSIONS_FULL -> NodeCounter.SESSIONS_FULL;
            case OUT_OF_SEQUENCE -> NodeCounter.OUT_OF_SEQUENCE;
            case UNSUPPORTED -> NodeCounter.UNSUPPORTED;
            case ANSWERED -> NodeCounter.ANSWERED;
            case TOO_LARGE -> NodeCounter.TOO_LARGE;
            case OVERLOADED -> NodeCounter.OVERLOADED;
            case REFUSED -> NodeCounter.ORDERS_REFUSED;
            case ACCEPTED, STOPPED ->
                throw new IllegalArgumentException(outcome + " is no answer of a node");
        });
    }

    /** Counts a frame that was dropped for this reason. */
    public void countDropped(final Message.Validity validity) {
        increment(switch (validity) {
            case MALFORMED -> NodeCounter.MALFORMED;
            case UNKNOWN_VERSION -> NodeCounter.UNKNOWN_VERSION;
            case CORRUPT -> NodeCounter.CORRUPT;
            case WRONG_CLUSTER -> NodeCounter.WRONG_CLUSTER;
            case SOUND -> throw new IllegalArgumentException("a sound frame is not dropped");
        });
    }

    /** The value at that position of {@link NodeCounter#values()}. */
    public long at(final int position) {
        return values[position];
    }

    @SuppressWarnings("EnumOrdinal")
    private static int indexOf(final NodeCounter counter) {
        return counter.ordinal();
    }
}
