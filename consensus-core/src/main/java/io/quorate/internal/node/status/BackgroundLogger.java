package io.quorate.internal.node.status;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Hands a node's messages to the application's logger on a daemon thread, so that a slow or blocked
 * logger never delays the node. All nodes share the thread, which ends after a second without
 * messages. If {@value #WAITING_MAX} messages wait, further ones are dropped.
 */
public final class BackgroundLogger implements NodeLog {
    private static final int WAITING_MAX = 1024;
    private static final int WAIT_MS = 250;
    private static final ThreadPoolExecutor WRITER = new ThreadPoolExecutor(1, 1, 1,
            TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), task -> {
                final Thread thread = new Thread(task, "quorate-log");
                thread.setDaemon(true);
                return thread;
            }, new ThreadPoolExecutor.DiscardPolicy());

    static {
        WRITER.allowCoreThreadTimeOut(true);
    }

    /** The prefix of the messages. */
    private final String name;
    private final String logger;

    /** Creates the log of one member; its messages begin with its id and its group. */
    public BackgroundLogger(final String logger, final int member, final String group) {
        this.logger = logger;
        name = "member " + member + " of " + group + " ";
    }

    /** Queues a message and returns at once. Any thread may call it. */
    @Override
    public void log(final Level level, final Object... parts) {
        WRITER.execute(new Task(this, level, Arrays.asList(parts)));
    }

    /**
     * Queues a message and waits up to {@value #WAIT_MS} ms until it is written. Any thread may
     * call it.
     */
    public void logAndWait(final Level level, final Object... parts) {
        try {
            WRITER.submit(new Task(this, level, Arrays.asList(parts)))
                    .get(WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (final ExecutionException | TimeoutException e) {
            // a broken or slow logger must not keep a node from closing
        }
    }

    /** Logs the member's failure, on the calling thread. */
    public void logFailure(final Throwable failure) {
        System.getLogger(logger).log(Level.ERROR, name + "has stopped", failure);
    }

    private record Task(BackgroundLogger to, Level level, List<Object> parts) implements Runnable {
        @Override
        public void run() {
            System.getLogger(to.logger).log(level, to.name + NodeLog.join(parts.toArray()));
        }
    }
}
