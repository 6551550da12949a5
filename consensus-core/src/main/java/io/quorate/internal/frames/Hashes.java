package io.quorate.internal.frames;

/** Combines numbers into 64-bit hashes. They are part of the log and of messages. */
public final class Hashes {
    private Hashes() {
    }

    /** Scrambles the bits of a number (SplitMix64). */
    public static long mix(final long number) {
        final long first = (number ^ number >>> 30) * 0xBF58_476D_1CE4_E5B9L;
        final long second = (first ^ first >>> 27) * 0x94D0_49BB_1331_11EBL;
        return second ^ second >>> 31;
    }

    /** Returns the hash of a sequence that has grown by one number. */
    public static long extend(final long hash, final long number) {
        return Long.rotateLeft((hash ^ number) * 0x9E37_79B9_7F4A_7C15L, 29) + 1;
    }
}
