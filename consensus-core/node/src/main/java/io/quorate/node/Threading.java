package io.quorate.node;

/** Whose thread a node runs on. */
public enum Threading {
    /** The caller's thread, which calls {@link RaftNode#doWork}. */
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
