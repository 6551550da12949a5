package io.quorate;

import io.quorate.internal.threads.AdaptiveIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** What a thread does in a cycle that found nothing to do. */
public enum Idle {
    /** Polls on for a little while where that has paid of late, then sleeps. */
    BACKOFF("backoff"),
    /** Lets others run if they want to, and keeps the core busy otherwise. */
    YIELD("yield"),
    /** Holds its core for itself: only where every thread has one. */
    SPIN("spin");

    private final String label;

    Idle(final String label) {
        this.label = label;
    }

    /** The one name used in files, parameters and results. */
    public String label() {
        return label;
    }

    /** Returns an idle strategy of this kind, for use by one thread. */
    public IdleStrategy strategy() {
        return switch (this) {
            case BACKOFF -> new AdaptiveIdleStrategy();
            case YIELD -> YieldingIdleStrategy.INSTANCE;
            case SPIN -> BusySpinIdleStrategy.INSTANCE;
        };
    }
}
