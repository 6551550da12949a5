package io.quorate.port;

/** What an acknowledged entry survives on the node that acknowledged it. */
public enum Durability {
    /** Nothing: the entry is lost when the process ends. */
    MEMORY("memory"),
    /** The end of the process, even by kill -9, but not a crash of the host. */
    PAGE_CACHE("page-cache"),
    /** Power loss: the entry is synced to the disk before it is acknowledged. */
    FSYNC("fsync");

    private final String label;

    Durability(final String label) {
        this.label = label;
    }

    /** The name in configuration files, parameters and results. */
    public String label() {
        return label;
    }

    /**
     * Returns the durability of that name.
     *
     * @throws IllegalArgumentException naming the valid names
     */
    public static Durability ofLabel(final String label) {
        for (final Durability durability : values()) {
            if (durability.label.equals(label)) {
                return durability;
            }
        }
        throw new IllegalArgumentException(
                "durability must be memory, page-cache or fsync, not '" + label + "'");
    }
}
