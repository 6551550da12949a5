package io.quorate.peers;

/** Chooses the heartbeat and election timeout of the systems in a comparison of failovers. */
enum ElectionTimingPreset {
    /** The same for all of them. */
    COMMON("common"),
    /** For each the lowest at which it still does its work. */
    LOWEST("lowest");

    private static final ElectionTiming OF_ALL = new ElectionTiming(50, 500);

    private final String label;

    ElectionTimingPreset(final String label) {
        this.label = label;
    }

    /** The name to show in tables and records. */
    String label() {
        return label;
    }

    ElectionTiming timing(final PeerKind kind) {
        return this == COMMON ? OF_ALL : kind.lowest();
    }
}
