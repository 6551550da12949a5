package io.quorate.client;

import io.quorate.node.Outcome;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts what a client has sent, what was refused and resent, and how often it gave up on a member
 * for a while. The client's thread writes; any thread may read.
 */
public final class ClientEffort {
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong repeated = new AtomicLong();
    private final AtomicLong rests = new AtomicLong();
    private final AtomicLongArray refusals = new AtomicLongArray(Outcome.values().length + 1);

    ClientEffort() {
    }

    void sent(final boolean isAgain) {
        sent.lazySet(sent.get() + 1);
        if (isAgain) {
            repeated.lazySet(repeated.get() + 1);
        }
    }

    void rested() {
        rests.lazySet(rests.get() + 1);
    }

    void refused(final Outcome outcome) {
        refusals.lazySet(outcome.code(), refusals.get(outcome.code()) + 1);
    }

    /** Returns how many commands were sent, counting each attempt. */
    public long sent() {
        return sent.get();
    }

    /** Returns how many commands were resent. */
    public long repeated() {
        return repeated.get();
    }

    /**
     * Returns how often the client avoided a member for a while because it timed out or was gone.
     */
    public long rests() {
        return rests.get();
    }

    /** How many replies led to another attempt, by outcome; without those that never occurred. */
    public Map<Outcome, Long> refusals() {
        final Map<Outcome, Long> counted = new TreeMap<>();
        for (final Outcome outcome : Outcome.values()) {
            if (refusals.get(outcome.code()) > 0) {
                counted.put(outcome, refusals.get(outcome.code()));
            }
        }
        return counted;
    }
}
