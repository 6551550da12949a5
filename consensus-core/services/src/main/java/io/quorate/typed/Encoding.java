package io.quorate.typed;

/**
 * How a value is written, which depends on who has to read it.
 *
 * <p>Format 1 leaves out each field that has its type's default. A reader cannot tell such a field
 * from one that the writer did not have, so format 2 stores all fields. Members write and receive
 * format 2 from the cluster's upgrade on. Until then a reader may be an older build, which reads a
 * null collection or {@code Optional} as an empty one, and does not know the newer types.
 */
enum Encoding {
    /** Format 2. */
    COMPLETE,
    /** Format 1 for a command or query. It refuses what an older build would read differently. */
    OLD_CALL,
    /** Format 1 for a snapshot. It refuses the newer types, which an older build lacks. */
    OLD_SNAPSHOT,
    /** Format 1 for a reply. It refuses nothing. */
    OLD_REPLY,
    /**
     * For a program that calls {@link Codec#encode} itself: byte for byte what an older build
     * writes. Those bytes may become part of the state, and are decoded at times that nobody knows,
     * so any difference could make members differ.
     */
    DIRECT;

    /** The wire version with which format 2 begins. */
    static final int COMPLETE_SINCE = 6;

    static CodecException needsUpgrade(final String what) {
        return new CodecException("the cluster's current format cannot store " + what
                + "; run \"quorate client FILE upgrade\" or call QuorateClient.upgrade() once all"
                + " members have this build of Quorate");
    }
}
