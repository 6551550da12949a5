package io.quorate.client;

import io.quorate.Idle;
import io.quorate.internal.calls.CallKind;
import io.quorate.internal.calls.ClientCalls;
import io.quorate.internal.ports.WaitingIdleStrategy;
import io.quorate.internal.waits.GuardedFuture;
import io.quorate.internal.waits.WaitGuard;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.wire.ClientReply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;
import org.agrona.concurrent.NanoClock;

/**
 * The duty cycle of a {@link QuorateClient}: it takes calls from any thread, and runs the
 * {@link ClusterConnection} on a thread of its own or in its owner's loop.
 */
final class ClientAgent implements Agent, ClientCalls {
    /** The longest wait of an inline client, and of any that has something to send. */
    private static final long POLL_NS = 1_000_000;
    /** A thread that only waits for messages checks its timeouts so often within each. */
    private static final int LOOKS_PER_TIMEOUT = 50;
    /** What the unanswered calls of one client may take. Each counts with some overhead. */
    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 8;
    private static final int CALL_BYTES = 256;
    private static final int TAKEN_MAX = 1 << 14;        // calls in one cycle

    private final ManyToOneConcurrentLinkedQueue<Call> submitted =
            new ManyToOneConcurrentLinkedQueue<>();
    private final LongAdder heldBytes = new LongAdder();
    private final ArrayDeque<Call> offered = new ArrayDeque<>();
    private final Deque<Call> pool;              // free calls to offer; null without a listener
    private final ClusterConnection connection;
    private final String name;
    private final Channel channel;
    private final long callNs;
    private final long sleepNs;
    private final long pauseNs;                  // between two cycles: replies may have been lost
    private final NanoClock clock;
    private final WaitingIdleStrategy idle;
    private final Executor callbacks;
    private final ClientThread thread;
    private final MemberTable members;
    private final AtomicLong workedNs;
    private boolean isInCycle;                   // of an inline client
    private boolean isCloseDue;                  // a callback has closed the client
    private volatile AgentRunner runner;         // null if inline
    private volatile Runnable waker;
    private volatile boolean isClosed;

    ClientAgent(final Channel channel, final ClientSettings settings,
            final CommandListener listener, final Executor callbacks, final NanoClock clock) {
        this.channel = channel;
        this.clock = clock;
        this.callbacks = callbacks;
        thread = new ClientThread(channel);
        name = "quorate-client-" + settings.clusterId();
        workedNs = new AtomicLong(clock.nanoTime());
        pool = listener == null ? null : poolOf(2 * settings.window(), listener);
        connection = new ClusterConnection(channel, settings, workedNs());
        members = connection.members;
        callNs = settings.callNs();
        sleepNs = Math.max(POLL_NS, Math.min(callNs, settings.responseNs()) / LOOKS_PER_TIMEOUT);
        pauseNs = settings.responseNs() / 4 * 3;
        idle = new WaitingIdleStrategy(channel, this::idleNs, Idle.BACKOFF.strategy());
        waker = idle::wake;
    }

    private static Deque<Call> poolOf(final int calls, final CommandListener listener) {
        final Deque<Call> pool = new ArrayDeque<>(calls);
        while (pool.size() < calls) {
            pool.push(new Call(pool, (call, outcome, reply) -> listener.onAnswer(call.correlationId,
                    outcome, reply.index(), reply.buffer(), ClientReply.bodyOffset(),
                    reply.bodyLength())));
        }
        return pool;
    }

    /** Starts the client's own thread. */
    void startThread() {
        runner = new AgentRunner(idle, this::onError, null, this);
        AgentRunner.startOnThread(runner, task -> {
            final Thread own = new Thread(task, name);
            own.setDaemon(true);
            return own;
        });
    }

    @Override
    public void onStart() {
        enter();
    }

    private void onError(final Throwable thrown) {
        if (!(isCloseDue && thrown instanceof AgentTerminationException)) {
            report(thrown);
        }
    }

    /** Reports what the client or a handler has thrown, and lets the thread go on. */
    static void report(final Throwable thrown) {
        final Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
    }

    @Override
    public CompletableFuture<Reply> future(final CallKind kind, final int level,
            final byte[] body) {
        return future(kind, level, body, null);
    }

    @Override
    public CompletableFuture<Map<Integer, Reply>> broadcast(final CallKind kind, final int level,
            final byte[] body) {
        final Map<Integer, Reply> answers = new TreeMap<>();
        return future(kind, level, body, answers).thenApply(done -> answers);
    }

    private CompletableFuture<Reply> future(final CallKind kind, final int level, final byte[] body,
            final Map<Integer, Reply> answers) {
        final GuardedFuture<Reply> future = new GuardedFuture<>(thread.guardOf(kind, level));
        begin(kind, level, body, answers, reply -> {
            final boolean isWhole = reply.outcome().isDone()
                    && reply.outcome() != Outcome.ANSWER_TOO_LONG;
            future.completeOn(callbacks, reply, isWhole ? null
                    : new CallExceptionFactory(kind, reply, members, connection.target())
                            .exception(isClosed));
        });
        return future;
    }

    @Override
    public void begin(final CallKind kind, final int level, final byte[] body,
            final Consumer<Reply> onReply) {
        begin(kind, level, body, null, onReply);
    }

    private void begin(final CallKind kind, final int level, final byte[] body,
            final Map<Integer, Reply> answers, final Consumer<Reply> onReply) {
        final boolean hasRoom = kind == CallKind.URGENT || heldBytes.sum() < BYTES_MAX;
        heldBytes.add(CALL_BYTES + body.length);
        final Call call = new Call(kind, level, body, clock.nanoTime() + callNs,
                (ended, outcome, reply) -> {
                    heldBytes.add(-CALL_BYTES - ended.length);
                    final byte[] bytes = new byte[reply.bodyLength()];
                    reply.buffer().getBytes(ClientReply.bodyOffset(), bytes);
                    onReply.accept(Reply.wrap(outcome, reply.index(), reply.leaderId(), bytes));
                });
        call.answers = answers;
        if (isClosed) {
            call.giveUp(Outcome.STOPPED);
        } else if (hasRoom) {
            submit(call);
        } else {
            call.giveUpAsOverloaded();
        }
    }

    private void submit(final Call call) {
        submitted.offer(call);
        if (isClosed) {
            refuseSubmitted();                   // the thread that would take it may have ended
        } else {
            waker.run();
        }
    }

    @Override
    public Runnable startTimeout() {
        final long deadlineNs = clock.nanoTime() + callNs;
        return () -> {
            if (clock.nanoTime() - deadlineNs > 0) {
                throw new ClientException(Outcome.BACK_PRESSURED, "the command was not sent within"
                        + " callTimeout, because it was waiting for earlier commands; try again; "
                        + members);
            }
        };
    }

    /** See {@link QuorateClient#offer}. */
    boolean offer(final long correlationId, final DirectBuffer command, final int offset,
            final int length) {
        if (pool == null) {
            throw new IllegalStateException("this client has no listener; connect it with"
                    + " inline(listener) to offer commands");
        }
        command.boundsCheck(offset, length);
        final Call call = isClosed ? null : pool.poll();
        if (call == null) {
            return false;
        }
        offered.add(call.begin(correlationId, command, offset, length));
        return true;
    }

    /** Runs one duty cycle on the thread of an inline client's owner. */
    int runInline() {
        if (runner != null) {
            throw new IllegalStateException("this client runs on its own thread; connect it with"
                    + " inline() to run it in your own loop");
        }
        if (isClosed) {
            return 0;
        }
        final boolean isInterrupted = Thread.interrupted();      // transports would end by it
        thread.loop.enter();
        isInCycle = true;
        try {
            return doWork();
        } catch (final AgentTerminationException e) {
            report(e);
            close();
            return 0;
        } catch (final RuntimeException e) {
            report(e);
            return 0;
        } finally {
            endInlineCycle();
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void endInlineCycle() {
        isInCycle = false;
        try {
            if (isCloseDue) {
                onClose();
            }
        } finally {
            thread.loop.leave();
        }
    }

    @Override
    public int doWork() {
        if (isCloseDue) {
            throw new AgentTerminationException();
        }
        final long nowNs = clock.nanoTime();
        if (nowNs - workedNs() > pauseNs) {
            connection.resume(nowNs);
        }
        workedNs.setOpaque(nowNs);
        final int taken = takeSubmitted() + offered.size();
        while (!offered.isEmpty()) {
            final Call call = offered.remove();
            call.deadlineNs = nowNs + callNs;
            connection.add(call);
        }
        final int done = taken + connection.doWork(nowNs);
        if (runner != null) {
            Thread.interrupted();            // a handler's; only close() ends this thread
        }
        return done;
    }

    private int takeSubmitted() {
        for (int taken = 0; taken < TAKEN_MAX; taken++) {
            final Call call = submitted.poll();
            if (call == null) {
                return taken;
            }
            connection.add(call);
        }
        return TAKEN_MAX;
    }

    @Override
    public boolean hearsOnlyAnotherCluster() {
        return members.hearsOnlyAnotherCluster();
    }

    @Override
    public int voterCount() {
        return members.voterCount();
    }

    @Override
    public Executor callbacks() {
        return callbacks;
    }

    @Override
    public Configuration listOfEmptyMember() {
        return channel.listOfEmptyMember();
    }

    @Override
    public RuntimeException inDoubt(final CallKind kind) {
        return new InDoubtException(kind, members);
    }

    @Override
    public RuntimeException unanswered(final CallKind kind) {
        return CallExceptionFactory.unanswered(kind, members);
    }

    @Override
    public void enter() {
        thread.loop.enter();
    }

    @Override
    public WaitGuard guard() {
        return thread.guardOf(CallKind.COMMAND, 0);
    }

    @Override
    public NanoClock clock() {
        return clock;
    }

    @Override
    public long callNs() {
        return callNs;
    }

    @Override
    public void onClose() {
        isClosed = true;
        connection.close();
        refuseSubmitted();
        offered.forEach(call -> call.giveUp(Outcome.STOPPED));
        offered.clear();
        thread.loop.release();
    }

    @Override
    public String roleName() {
        return name;
    }

    private synchronized void refuseSubmitted() {
        while (!submitted.isEmpty()) {               // poll() misses one that is being added
            final Call call = submitted.poll();
            if (call != null) {
                call.giveUp(Outcome.STOPPED);
            }
        }
    }

    @Override
    public List<Peer> answering() {
        return members.answering();
    }

    private long workedNs() {
        return workedNs.getOpaque();
    }

    long idleNs() {
        if (!submitted.isEmpty() || !offered.isEmpty() || connection.resumesWithin(POLL_NS)) {
            return 0;
        }
        return runner != null && connection.awaitsOnlyMessages() ? sleepNs : POLL_NS;
    }

    void idle(final int workCount) {
        idle.idle(workCount);
    }

    void wakeBy(final Runnable next) {
        waker = next;
    }

    ClientEffort effort() {
        return connection.effort();
    }

    /** Ends the session and all calls. Idempotent. */
    void close() {
        final boolean wasClosed = isClosed;
        isClosed = true;
        if (thread.loop.isCurrent(false) && (runner != null || isInCycle)) {
            isCloseDue |= !wasClosed;            // the rest of the cycle still uses the channel
        } else if (runner != null) {
            runner.close();
        } else if (!wasClosed) {
            onClose();
        }
    }
}
