package io.quorate.peers.microraft;

import io.microraft.Ordered;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.report.RaftTerm;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import io.quorate.peers.adapter.PeerNode;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;

/** One node, whose messages are handed to the others as they are: no network, no encoding. */
final class MicroRaftMember implements PeerNode, Transport, StateMachine, AutoCloseable {
    /** A node's name. */
    record Name(int number) implements RaftEndpoint {
        @Override
        public Object getId() {
            return number;
        }
    }

    private final PausableNodeExecutor thread;
    private final Map<RaftEndpoint, MicroRaftMember> all;
    private final Name name;
    private final RaftNode node;
    private final AtomicLong applied = new AtomicLong();
    private volatile boolean isDead;
    private boolean hasLived;

    /** A node among {@code all}, which is filled before any of them starts. */
    MicroRaftMember(final Name name, final List<RaftEndpoint> names,
            final Map<RaftEndpoint, MicroRaftMember> all, final RaftConfig config,
            final int speed) {
        this.name = name;
        this.all = all;
        thread = new PausableNodeExecutor("microraft-" + name.number(), speed);
        node = RaftNode.newBuilder().setGroupId("quorate").setLocalEndpoint(name)
                .setInitialGroupMembers(names).setConfig(config).setExecutor(thread)
                .setTransport(this).setStateMachine(this).setClock(new AcceleratedClock(speed))
                .build();
    }

    /** Starts the member, or resumes it with all its memory intact, unlike a real restart. */
    @Override
    public void start() {
        if (hasLived) {
            thread.resume();
            isDead = false;
        } else {
            hasLived = true;
            node.start().join();
        }
    }

    /** Submits a command for replication; only byte arrays are counted as commands. */
    CompletableFuture<Ordered<Object>> replicate(final Object command) {
        return node.replicate(command);
    }

    @Override
    public boolean isAlive() {
        return hasLived && !isDead;
    }

    @Override
    public boolean isLeader() {
        return !isDead && name.equals(node.getTerm().getLeaderEndpoint());
    }

    /** Returns the newest term that the node knows. */
    @Override
    public long term() {
        final RaftTerm term = node.getTerm();
        return term.getTerm();
    }

    @Override
    public long applied() {
        return applied.get();
    }

    /** Simulates a kill by pausing the node and dropping its messages. */
    @Override
    public void kill() {
        isDead = true;
        thread.stop();
    }

    @Override
    public void send(final RaftEndpoint target, final RaftMessage message) {
        final MicroRaftMember other = all.get(target);
        if (!isDead && !other.isDead) {
            other.node.handle(message);
        }
    }

    @Override
    public boolean isReachable(final RaftEndpoint target) {
        return !all.get(target).isDead;
    }

    @Override
    public Object runOperation(final long commitIndex, final Object operation) {
        if (operation instanceof byte[]) {
            applied.lazySet(applied.get() + 1);
        }
        return null;
    }

    @Override
    public void takeSnapshot(final long commitIndex, final Consumer<Object> chunks) {
        chunks.accept(applied.get());
    }

    @Override
    public void installSnapshot(final long commitIndex, final List<Object> chunks) {
        applied.lazySet((Long) chunks.get(0));
    }

    @Override
    public Object getNewTermOperation() {
        return "a new term";
    }

    @Override
    public void close() {
        thread.close();
    }

    /** A clock that runs faster than the real one by a fixed factor. */
    private static final class AcceleratedClock extends Clock {
        private final Clock real = Clock.systemUTC();
        private final long startMs = real.millis();
        private final int speed;

        AcceleratedClock(final int speed) {
            this.speed = speed;
        }

        @Override
        public long millis() {
            return startMs + (real.millis() - startMs) * speed;
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(millis());
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(final ZoneId zone) {
            return this;
        }
    }

    /**
     * The one thread of a node: a plain queue, and timers that may run faster than the clock.
     * Stopped, it drops what it is given and lets its timers wait, as if the process stood still.
     */
    private static final class PausableNodeExecutor implements RaftNodeExecutor, AutoCloseable {
        private static final long NAP_NS = TimeUnit.MILLISECONDS.toNanos(1);
        private static final int BATCH = 64;

        private record Timer(long dueNs, Runnable task) implements Comparable<Timer> {
            @Override
            public int compareTo(final Timer other) {
                return Long.compare(dueNs - other.dueNs, 0);
            }
        }

        private final ManyToOneConcurrentLinkedQueue<Runnable> tasks =
                new ManyToOneConcurrentLinkedQueue<>();
        private final PriorityQueue<Timer> timers = new PriorityQueue<>();     // this thread's own
        private final int speed;
        private final Thread thread;
        private volatile boolean isStopped;
        private volatile boolean isClosed;
        private volatile boolean isAsleep;

        /** A thread whose timers run so many times as fast as the clock. */
        PausableNodeExecutor(final String name, final int speed) {
            this.speed = speed;
            thread = new Thread(this::run, name);
            thread.setDaemon(true);
            thread.start();
        }

        @Override
        public void execute(final Runnable task) {
            if (!isStopped) {
                tasks.offer(task);
                if (isAsleep && Thread.currentThread() != thread) {
                    LockSupport.unpark(thread);
                }
            }
        }

        @Override
        public void submit(final Runnable task) {
            execute(task);
        }

        @Override
        public void schedule(final Runnable task, final long delay, final TimeUnit unit) {
            final long dueNs = System.nanoTime() + unit.toNanos(delay) / speed;
            execute(() -> timers.add(new Timer(dueNs, task)));
        }

        private void run() {
            while (!isClosed) {
                if (isStopped || work() == 0) {
                    sleep();
                }
            }
        }

        private int work() {
            int done = 0;
            Runnable task = tasks.poll();
            while (task != null) {
                task.run();
                done++;
                task = done < BATCH ? tasks.poll() : null;
            }
            final long nowNs = System.nanoTime();
            while (!timers.isEmpty() && timers.peek().dueNs() - nowNs <= 0) {
                timers.poll().task().run();
                done++;
            }
            return done;
        }

        private void sleep() {
            isAsleep = true;
            if (tasks.isEmpty()) {
                LockSupport.parkNanos(NAP_NS);
            }
            isAsleep = false;
        }

        /** Stops running tasks, and drops those that arrive. */
        void stop() {
            isStopped = true;
        }

        /** Runs tasks again after {@link #stop}. */
        void resume() {
            Runnable lost;
            do {
                lost = tasks.poll();        // what was on its way
            } while (lost != null);
            isStopped = false;
        }

        @Override
        public void close() {
            isClosed = true;
            try {
                thread.join();
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
