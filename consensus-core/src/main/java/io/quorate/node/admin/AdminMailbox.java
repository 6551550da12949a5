package io.quorate.node.admin;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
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
    private final List<Deque<AdminTask<?>>> queues = new ArrayList<>();      // one for each class
    private final AtomicInteger size = new AtomicInteger();
    private volatile boolean isStopped;

    /** Any thread: adds a task. The node's thread completes the future, unless it has stopped. */
    public <T> CompletableFuture<T> post(final AdminTask<T> task) {
        size.incrementAndGet();
        posted.offer(task);
        if (isStopped) {
            stopPosted();
        }
        return task.result();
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
    public boolean isRunning(final Class<?> kind) {
        return queueOf(kind) != null;
    }

    /** Continues the tasks that are under way, then takes new ones; returns how many moved on. */
    public int poll() {
        int work = 0;
        for (int i = 0; i < queues.size(); i++) {
            work += run(queues.get(i));
        }
        if (work > 0) {
            queues.removeIf(Deque::isEmpty);
        }
        for (AdminTask<?> task = nextPosted(); task != null; task = nextPosted()) {
            take(task);
            work++;
        }
        return work;
    }

    private AdminTask<?> nextPosted() {
        return isStopped ? null : posted.poll();
    }

    private void take(final AdminTask<?> task) {
        final Deque<AdminTask<?>> known = queueOf(task.getClass());
        if (known == null) {
            final Deque<AdminTask<?>> queue = new ArrayDeque<>(List.of(task));
            queues.add(queue);
            run(queue);
            queues.removeIf(Deque::isEmpty);
        } else if (task.waitsFor(known.peek())) {
            known.add(task);
        } else {
            size.decrementAndGet();
        }
    }

    private Deque<AdminTask<?>> queueOf(final Class<?> kind) {
        for (int i = 0; i < queues.size(); i++) {
            if (!queues.get(i).isEmpty() && queues.get(i).peek().getClass() == kind) {
                return queues.get(i);
            }
        }
        return null;
    }

    /** Polls the first task, and the next whenever one has ended; returns how many have ended. */
    private int run(final Deque<AdminTask<?>> queue) {
        int ended = 0;
        for (AdminTask<?> task = queue.peek(); task != null; task = queue.peek()) {
            task.poll();
            if (!task.isDone()) {
                break;
            }
            queue.poll();                        // empty if the task's user has stopped the node
            size.decrementAndGet();
            ended++;
        }
        return ended;
    }

    /** Ends all tasks, as the node has stopped. */
    public void stop() {
        isStopped = true;
        for (final Deque<AdminTask<?>> queue : List.copyOf(queues)) {
            for (AdminTask<?> task = queue.poll(); task != null; task = queue.poll()) {
                task.onStopped();
            }
        }
        stopPosted();
    }

    private synchronized void stopPosted() {
        for (AdminTask<?> task = posted.poll(); task != null; task = posted.poll()) {
            task.onStopped();
        }
    }
}
