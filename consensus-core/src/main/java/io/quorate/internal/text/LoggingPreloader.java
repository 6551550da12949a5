package io.quorate.internal.text;

import java.time.ZoneId;

/**
 * Lets a process write its first warning at the open file limit. The JDK reads its file of time
 * zones when it formats the first line. If it cannot, that line and all later ones throw an
 * {@link Error}, which would end the thread of a member or client.
 */
public final class LoggingPreloader {
    private LoggingPreloader() {
    }

    /** Loads the time zones, unless they are loaded already. */
    @SuppressWarnings("ReturnValueIgnored")
    public static void preload() {
        ZoneId.systemDefault().getRules();
    }
}
