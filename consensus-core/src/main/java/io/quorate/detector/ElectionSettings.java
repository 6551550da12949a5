package io.quorate.detector;

/**
 * The schedule of elections. Times are nanoseconds, and only {@link Kind#BACK_OFF} uses them. The
 * other kinds use the election timeouts.
 *
 * @param kind       the kind of schedule
 * @param initialNs  the limit of the first delay; more than 0
 * @param backOffNs  how much the limit grows with each election without a result
 * @param maxNs      the highest limit; at least the first
 * @param durationNs the minimum time for an election; more than 0
 */
public record ElectionSettings(Kind kind, long initialNs, long backOffNs, long maxNs,
        long durationNs) {
    private static final long MS = 1_000_000;

    /** Raft's schedule. */
    public static final ElectionSettings RANDOM =
            new ElectionSettings(Kind.RANDOM, 100 * MS, 100 * MS, 10_000 * MS, 500 * MS);

    /** The schedule that members use by default. */
    public static final ElectionSettings RANKED = new ElectionSettings(Kind.RANKED,
            RANDOM.initialNs, RANDOM.backOffNs, RANDOM.maxNs, RANDOM.durationNs);

    /** The kinds of schedules. */
    public enum Kind {
        /**
         * As in the Raft paper: a random time from the range of election timeouts for each
         * election.
         */
        RANDOM("random"),
        /** As in Elasticsearch: a random delay whose limit grows with each election. */
        BACK_OFF("back-off"),
        /**
         * The followers suspect their leader after the shortest election timeout, and try in an
         * order that they all know. If that round fails, they go on as with {@link #RANDOM}.
         */
        RANKED("ranked");

        private final String label;

        Kind(final String label) {
            this.label = label;
        }

        /** The name in files. */
        public String label() {
            return label;
        }
    }

    /** Checks the ranges. */
    public ElectionSettings {
        if (initialNs <= 0 || backOffNs < 0 || maxNs < initialNs || durationNs <= 0) {
            throw new IllegalArgumentException("an election's initial wait and duration must be"
                    + " more than 0, its back-off must be 0 or more, and its maximum wait must be"
                    + " at least the initial wait");
        }
    }
}
