package io.quorate.storage.segment;

import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.threads.ThreadJoiner;
import io.quorate.internal.threads.Uninterrupted;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

/**
 * A background thread of storage. It runs its task whenever it is woken and parks in between. Never
 * interrupt it: an interrupt would close the file in use.
 */
final class StorageThread implements Runnable {
    /** The work of a storage thread. */
    @FunctionalInterface
    interface Task {
        /**
         * Does one piece of work.
         *
         * @return false if there was nothing to do
         */
        boolean work() throws IOException;
    }

    private final Task task;
    private final FailureLatch failure;
    private final Thread thread;
    private volatile boolean isParked;
    private volatile boolean isClosing;

    /**
     * Creates and starts the thread. If the task throws, the failure is latched and the task never
     * runs again.
     */
    static StorageThread start(final String name, final FailureLatch failure, final Task task) {
        final StorageThread created = new StorageThread(name, failure, task);
        created.thread.start();
        return created;
    }

    /**
     * Runs an action on a new thread, as the caller may be interrupted. Returns when it is done or
     * its failure is latched.
     */
    static void runOnce(final String name, final FailureLatch failure,
            final FileErrorMessages.Action action) {
        Uninterrupted.onNewThread(name, () -> {
            try {
                action.run();
            } catch (final IOException | RuntimeException | Error e) {
                failure.set(e);
            }
            return null;
        });
    }

    private StorageThread(final String name, final FailureLatch failure, final Task task) {
        this.task = task;
        this.failure = failure;
        this.thread = new Thread(this, name);
        thread.setDaemon(true);
    }

    /**
     * Wakes the thread if it is parked. Any thread may call it; it is nearly free if the thread is
     * busy.
     */
    void wake() {
        if (isParked) {
            LockSupport.unpark(thread);
        }
    }

    @Override
    public void run() {
        try {
            boolean isDone = false;
            while (!isDone) {
                final boolean isLastLook = isClosing;
                if (!task.work()) {
                    isDone = isLastLook;
                    parkUnlessWoken();
                }
            }
        } catch (final IOException | RuntimeException | Error e) {
            failure.set(e);
        }
    }

    /**
     * Parks the thread unless there is new work. The parked flag is set before the check for work,
     * so no wake-up is lost.
     */
    private void parkUnlessWoken() throws IOException {
        isParked = true;
        if (!isClosing && !task.work()) {
            LockSupport.park(this);
        }
        isParked = false;
    }

    /** Ends the thread after it has done all work that was there before the call. */
    void close() {
        isClosing = true;
        LockSupport.unpark(thread);
        ThreadJoiner.awaitEnd(thread);
    }
}
