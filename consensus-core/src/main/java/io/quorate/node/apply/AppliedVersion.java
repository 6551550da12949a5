package io.quorate.node.apply;

import io.quorate.wire.Message;
import java.util.function.IntSupplier;

/**
 * Tells Quorate's own code, when a state machine calls it, under which wire version the current
 * entry was written. An old entry must give the state that it gave then.
 */
public final class AppliedVersion {
    private static final ThreadLocal<IntSupplier> OF_THREAD = new ThreadLocal<>();

    private AppliedVersion() {
    }

    /** Returns the version of the entry that this thread applies; the newest if there is none. */
    public static int current() {
        final IntSupplier version = OF_THREAD.get();
        return version == null ? Message.NEWEST_VERSION : version.getAsInt();
    }

    /** Sets the source for this thread; null once it has stopped applying. */
    public static void set(final IntSupplier version) {
        OF_THREAD.set(version);
    }
}
