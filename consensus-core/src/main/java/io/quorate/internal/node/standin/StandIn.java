package io.quorate.internal.node.standin;

import io.quorate.internal.threads.ThreadJoiner;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The second thread of a loop that runs one member, or some shards. The loop <i>lends</i> its
 * members during each call of users' code. If its turn is late, this thread takes them, runs the
 * part of a cycle that needs no state machine, and gives them back.
 * It ticks four times in a heartbeat, and each tick ends the loop's batch of calls, so the loop
 * need not read the clock. It sleeps while there are no calls.
 *
 * <p>The hand-over is Dekker's: each side writes its own volatile flag, and then reads the other's.
 * <pre>
 *   the loop, after a call      call = NONE    wait while there is a holder
 *   a thread that takes         holder = it    go on if call != NONE
 * </pre>
 */
public final class StandIn {
    public static final int TICKS_PER_HEARTBEAT = 4;

    private static final int NONE = 0;
    private static final long TICK_NS_MIN = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long DOZE_NS = TimeUnit.SECONDS.toNanos(1);
    /** How long closing waits for a call, before it leaves the rest to that call's thread. */
    private static final long HUNG_NS = TimeUnit.SECONDS.toNanos(5);

    private final AtomicReference<Thread> holder = new AtomicReference<>();
    private final List<Runnable> afterHolding = new ArrayList<>();       // belongs to the holder
    private final AtomicLong turns = new AtomicLong();
    private final List<Loan> members = new CopyOnWriteArrayList<>();
    private final IntSupplier receive;
    private final Runnable flush;
    private Loan caller;                                 // whose cycle the loop runs
    private Thread loop;
    private boolean mayTake;
    private long tickNs;
    private volatile Thread thread;                      // null if nobody ticks
    private volatile boolean isAwake;
    private volatile int call;                           // the kind that the loop is in
    private volatile boolean hasTicked;
    private volatile int takenCall;                      // NONE unless the members are taken
    private volatile long lateNs;

    /** Creates the stand-in of one member, whose cycles are the loop's turns. */
    StandIn() {
        this(() -> 0, () -> {});
    }

    /** Creates one for members that share a transport, which these two read and flush. */
    public StandIn(final IntSupplier receive, final Runnable flush) {
        this.receive = receive;
        this.flush = flush;
    }

    /**
     * Gives it a thread, which starts with the first call and ends with the last member.
     *
     * @param isTaking false if some part must stay on one thread; it then only ticks
     */
    public void useThread(final String name, final long heartbeatNs, final boolean isTaking) {
        mayTake = isTaking;
        tickNs = Math.max(TICK_NS_MIN, heartbeatNs / TICKS_PER_HEARTBEAT);
        thread = new Thread(this::run, name + "-stand-in");
        thread.setDaemon(true);
        isAwake = false;                                 // the launch may have made calls
    }

    void add(final Loan member) {
        members.add(member);
    }

    void remove(final Loan member) {
        members.remove(member);
        LockSupport.unpark(thread);
    }

    // ---- the loop's thread ----------------------------------------------------------------------

    /** Begins a turn, in which the loop serves each of its members. */
    public void onTurn() {
        turns.setRelease(turns.getPlain() + 1);
    }

    @SuppressWarnings("ReferenceEquality")
    void onCycle(final Loan member) {
        if (caller != member || loop != Thread.currentThread()) {
            caller = member;
            loop = Thread.currentThread();
        }
    }

    void lend(final int kind) {
        call = kind;
        if (!isAwake) {
            wake();
        }
    }

    private void wake() {
        isAwake = true;
        if (thread != null && thread.getState() == Thread.State.NEW) {
            thread.start();
        } else {
            LockSupport.unpark(thread);
        }
    }

    /** Ends a call, and waits for one cycle of another thread at most. */
    @SuppressWarnings("ThreadPriorityCheck")
    void reclaim() {
        call = NONE;
        while (holder.get() != null) {
            Thread.yield();
        }
    }

    boolean hasTicked() {
        return hasTicked;
    }

    void forgetTick() {
        if (hasTicked) {
            hasTicked = false;
        }
    }

    // ---- the second thread ----------------------------------------------------------------------

    private void run() {
        long seenTurn = -1;
        long seenNs = 0;
        long nextTickNs = System.nanoTime();
        long dozeNs = nextTickNs + DOZE_NS;
        while (!members.isEmpty()) {
            final long nowNs = System.nanoTime();
            if (nowNs - nextTickNs >= 0) {
                nextTickNs = nowNs + tickNs;
                tick();
            }
            if (turns.get() != seenTurn) {
                seenTurn = turns.get();
                seenNs = nowNs;
            }
            lateNs = isLent() ? nowNs - seenNs : 0;
            Thread.interrupted();                        // which would close a file of the log
            if (mayTake && lateNs >= tickNs) {
                LockSupport.parkNanos(standIn(lateNs) > 0 ? 0 : PAUSE_NS);
            } else if (nowNs - dozeNs >= 0) {
                doze();
                dozeNs = System.nanoTime() + DOZE_NS;
            } else {
                LockSupport.parkNanos(nextTickNs - nowNs);
            }
        }
    }

    /** Ends the loop's batch of calls. A simulation calls this in place of the thread. */
    public void tick() {
        hasTicked = true;
    }

    private void doze() {
        isAwake = false;
        while (!isLent() && !isAwake && !members.isEmpty() && !Thread.interrupted()) {
            LockSupport.park();
        }
        isAwake = true;
    }

    /**
     * Runs one cycle of each member if they are lent; returns the work done. A simulation calls
     * this in place of the thread.
     *
     * @param turnNs how long the loop's turn has lasted
     */
    public int standIn(final long turnNs) {
        if (!tryTake()) {
            return 0;
        }
        tick();
        try {
            int work = receive.getAsInt();
            for (final Loan member : members) {
                work += member.standIn(turnNs);
            }
            flush.run();
            return work;
        } finally {
            giveBack();
        }
    }

    private boolean tryTake() {
        if (call == NONE || !holder.compareAndSet(null, Thread.currentThread())) {
            return false;
        }
        takenCall = call;
        if (takenCall == NONE) {
            giveBack();
            return false;
        }
        return true;
    }

    private void giveBack() {
        final List<Runnable> due = afterHolding.isEmpty() ? List.of() : List.copyOf(afterHolding);
        afterHolding.clear();
        takenCall = NONE;
        holder.set(null);
        due.forEach(Runnable::run);
    }

    /** Ends a call that will never return, in place of the loop. */
    void endCall() {
        duringCall(() -> call = NONE);
    }

    // ---- any thread -----------------------------------------------------------------------------

    /** Runs {@code action} with the members if the loop is in a call; else returns null. */
    @SuppressWarnings("ThreadPriorityCheck")
    <T> T duringCall(final Supplier<T> action) {
        while (!tryTake()) {
            if (!isLent()) {
                return null;
            }
            Thread.yield();
        }
        try {
            return action.get();
        } finally {
            giveBack();
        }
    }

    public boolean isLent() {
        return call != NONE || takenCall != NONE;
    }

    /** Whether the call is that member's. Only for a thread that has the members. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isCallOf(final Loan member) {
        return isLent() && caller == member;
    }

    /** How long the loop's turn has lasted, if it is in a call; else 0. */
    public long lateNs() {
        return isLent() ? lateNs : 0;
    }

    public boolean mayTake() {
        return mayTake;
    }

    /** Runs users' code now, or once this thread has given back the members that it holds. */
    void runUnlocked(final Runnable code) {
        if (isHeldByCurrentThread()) {
            afterHolding.add(code);
        } else {
            code.run();
        }
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isHeldByCurrentThread() {
        return holder.get() == Thread.currentThread();
    }

    @SuppressWarnings("ReferenceEquality")
    public boolean isCurrentThread() {
        return Thread.currentThread() == thread;
    }

    /** The loop's thread. Read it only after {@link #isLent}. */
    public Thread loop() {
        return loop;
    }

    /** The kind of the call. Only for a thread that has taken the members. */
    public int takenCall() {
        return takenCall;
    }

    /**
     * Waits until a loop that was told to end has ended. If it hangs in a call, this stops its
     * members and returns. Their files stay open until the call returns, as it may be reading them.
     *
     * @return false if the loop is in {@link System#exit}, so that it will never close them
     */
    public boolean awaitEnd(final Thread ending) {
        final long beganNs = System.nanoTime();
        return ThreadJoiner.awaitEndOrExit(ending, () -> System.nanoTime() - beganNs > HUNG_NS
                && (lateNs() > HUNG_NS || members.isEmpty()) && abandon());
    }

    /** Stops the members if the loop is in a call; returns whether it is. */
    boolean abandon() {
        return duringCall(() -> {
            members.forEach(Loan::abandon);
            return true;
        }) != null;
    }
}
