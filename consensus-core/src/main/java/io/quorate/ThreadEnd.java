package io.quorate;

import java.util.concurrent.TimeUnit;

/** Waits until a thread that was told to stop has ended. */
@Internal
public class ThreadEnd {
    private static final long LOOK_MS = 100;             // whether it is in System.exit

    protected ThreadEnd() {
    }

    /**
     * Returns when that thread, which has been told to end, has ended. An interrupt of the
     * caller does not shorten that, for half a close is none; it is the caller's to know
     * afterwards.
     */
    public static void awaitEnd(final Thread thread) {
        boolean isInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns true when that thread has ended, as {@link #awaitEnd} does. Returns false if the
     * thread has called {@link System#exit}: it never ends, and runs no more code. Who waits for it
     * in a shutdown hook would keep the process from ending.
     */
    public static boolean awaitEndOrExit(final Thread thread) {
        boolean isInterrupted = false;
        while (thread.isAlive() && !isExiting(thread)) {
            try {
                TimeUnit.MILLISECONDS.timedJoin(thread, LOOK_MS);
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }

    private static boolean isExiting(final Thread thread) {
        for (final StackTraceElement frame : thread.getStackTrace()) {
            if (frame.getClassName().equals("java.lang.Shutdown")
                    && frame.getMethodName().equals("exit")) {
                return true;
            }
        }
        return false;
    }
}
