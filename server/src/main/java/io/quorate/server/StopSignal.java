package io.quorate.server;

import io.quorate.server.cli.ExitCode;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Turns SIGTERM and Ctrl-C into a request to stop, and keeps the process alive until the member has
 * stopped. It sets no time limit: a stop that is cut off may leave a directory that is refused
 * after a reboot, so only the service manager decides when to kill.
 */
final class StopSignal {
    private static final long PROGRESS_SECONDS = 5;

    private final Consumer<String> say;
    private final Thread hook = new Thread(this::awaitStop, "quorate-signal");
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile boolean isRaised;
    private volatile int exitCode;

    private StopSignal(final Consumer<String> say) {
        this.say = say;
    }

    /** Handles signals from now on, and prints the progress of a stop. */
    static StopSignal install(final Consumer<String> say) {
        final StopSignal signal = new StopSignal(say);
        Runtime.getRuntime().addShutdownHook(signal.hook);
        ignoreHangUp();
        return signal;
    }

    /**
     * Ignores SIGHUP. Uses reflection, as the compiler warns of each use of
     * {@code sun.misc.Signal}.
     */
    private static void ignoreHangUp() {
        try {
            final Class<?> signal = Class.forName("sun.misc.Signal");
            final Class<?> handler = Class.forName("sun.misc.SignalHandler");
            signal.getMethod("handle", signal, handler).invoke(null,
                    signal.getConstructor(String.class).newInstance("HUP"),
                    handler.getField("SIG_IGN").get(null));
        } catch (final ReflectiveOperationException e) {
            // this host has no such signal, or the JVM was told to leave signals alone
        }
    }

    /** Whether a signal has asked the member to stop. */
    boolean isRaised() {
        return isRaised;
    }

    /** Reports that the member has stopped. After a signal, exits with {@code code}. */
    void finish(final int code) {
        exitCode = code;
        finished.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException isShuttingDown) {
            // the hook ends the process
        }
    }

    private void awaitStop() {
        isRaised = true;
        try {
            for (long seconds = PROGRESS_SECONDS;
                    !finished.await(PROGRESS_SECONDS, TimeUnit.SECONDS);
                    seconds += PROGRESS_SECONDS) {
                say.accept("still stopping after " + seconds + " s: a leader first tries to hand"
                        + " over leadership, and then the files are synced");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        if (exitCode == ExitCode.OK) {
            say.accept("stopped");
        }
        Runtime.getRuntime().halt(exitCode);             // else the code would be the signal's
    }
}
