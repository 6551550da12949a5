package io.quorate.locks;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The real clocks, and daemon threads that all sessions share and that end when they are idle. */
final class SystemScheduler implements Scheduler {
    static final SystemScheduler INSTANCE = new SystemScheduler();
    static final System.Logger LOGGER = System.getLogger("io.quorate.locks");

    private final ScheduledThreadPoolExecutor timers =
            new ScheduledThreadPoolExecutor(1, task -> daemon(task, "quorate-session-timer"));
    private final Executor callbacks =
            Executors.newCachedThreadPool(task -> daemon(task, "quorate-session-callback"));

    private SystemScheduler() {
        timers.setKeepAliveTime(1, TimeUnit.MINUTES);
        timers.allowCoreThreadTimeOut(true);
    }

    static Thread daemon(final Runnable task, final String name) {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long wallMs() {
        return System.currentTimeMillis();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored")
    public void after(final long delayNs, final Runnable action) {
        timers.schedule(() -> logged("a session's timer", action), delayNs, TimeUnit.NANOSECONDS);
    }

    @Override
    public void execute(final Runnable userCode) {
        callbacks.execute(userCode);
    }

    @Override
    public void warn(final String text) {
        LOGGER.log(System.Logger.Level.WARNING, text);
    }

    /** Runs an action, and logs what it throws. */
    static void logged(final String what, final Runnable action) {
        try {
            action.run();
        } catch (final Throwable e) {            // other JVM languages throw checked ones too
            LOGGER.log(System.Logger.Level.WARNING, what + " has failed", e);
        }
    }
}
