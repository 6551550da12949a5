package io.quorate.internal.node.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;

/**
 * Hands {@link AdminTask}s from any thread to the node's thread, and runs them there. Tasks of one
 * class run one after the other, tasks of different classes side by side. Each task ends, at the
 * latest when the node stops. An empty mailbox allocates nothing.
 */
public final class AdminMailbox {
    private final ManyToOneConcurrentLinkedQueue<AdminTask<?>> posted =
            new ManyToOneConcurrentLinkedQueue<>();
    private final List<AdminTask<?>> tasks = new ArrayList<>();      // in the order of arrival
    private final AtomicInteger size = new AtomicInteger();
    private volatile boolean isStopped;

    /** Any thread: adds a task. The node's thread completes the future, unless it has stopped. */
    <T> CompletableFuture<T> post(final AdminTask<T> task) {
        size.incrementAndGet();
        posted.offer(task);
        if (isStopped) {
            stopPosted();
        }
        return task.result;
    }

    /** Whether a task was posted since the last {@link #poll}. */
    public boolean hasNews() {
        return !posted.isEmpty();
    }

    /** How many tasks wait or are under way. */
    int size() {
        return size.get();
    }

    /** Whether a task of that class is under way. */
    boolean isRunning(final Class<?> kind) {
        return underWay(kind) != null;
    }

    /** Continues the running tasks and accepts new ones; returns the work done. */
    int poll() {
        int work = 0;
        int at = 0;
        while (at < tasks.size()) {
            if (run(tasks.get(at))) {
                work++;
            } else {
                at++;
            }
        }
        for (AdminTask<?> task = nextPosted(); task != null; task = nextPosted()) {
            final AdminTask<?> other = underWay(task.getClass());
            if (other == null || task.waitsFor(other)) {
                tasks.add(task);
                run(task);
            } else {
                size.decrementAndGet();
            }
            work++;
        }
        return work;
    }

    private AdminTask<?> nextPosted() {
        return isStopped ? null : posted.poll();
    }

    /** The first task of that class; null if there is none. */
    private AdminTask<?> underWay(final Class<?> kind) {
        for (int i = 0; i < tasks.size(); i++) {
            if (tasks.get(i).getClass() == kind) {
                return tasks.get(i);
            }
        }
        return null;
    }

    /** Polls a task unless another of its class is ahead of it; returns whether it has ended. */
    private boolean run(final AdminTask<?> task) {
        if (task.equals(underWay(task.getClass()))) {
            task.poll();
        }
        if (task.isDone) {
            tasks.remove(task);
            size.decrementAndGet();
        }
        return task.isDone;
    }

    /** Ends all tasks, as the node has stopped. */
    public void stop() {
        isStopped = true;
        while (!tasks.isEmpty()) {
            tasks.remove(0).onStopped();
        }
        stopPosted();
    }

    private synchronized void stopPosted() {
        for (AdminTask<?> task = posted.poll(); task != null; task = posted.poll()) {
            task.onStopped();
        }
    }
}
