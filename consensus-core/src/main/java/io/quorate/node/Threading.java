package io.quorate.node;

/** Whose thread a node runs on. */
public enum Threading {
    /**
     * The caller's thread, which calls {@link RaftNode#doWork}.
     *
     * <p>Call it in every iteration of your loop, and idle when it returns 0. Do not wait for a
     * call to the cluster between two iterations. An inline leader does not transfer its leadership
     * when it is closed.
     */
    INLINE("inline"),
    /** A thread of its own. */
    THREAD_PER_NODE("thread-per-node");

    private final String label;

    Threading(final String label) {
        this.label = label;
    }

    /** Its name in files, parameters and results. */
    public String label() {
        return label;
    }
}
