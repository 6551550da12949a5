package io.quorate.internal.node.standin;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lends one member to its {@link StandIn} during each call of users' code. Between {@link #begin}
 * and {@link #end} the calling thread touches only what belongs to the state machine: its sessions,
 * timers, waiting queries and reply buffers, and committed entries. The stand-in leaves those
 * alone. Everything else may have changed after a call, such as the role and the term. The same
 * holds for all of a {@linkplain #beginRun run} of commands.
 */
public final class Loan {
    /** The kinds of calls. */
    public enum Call {
        COMMAND("a command"),
        QUERY("a query"),
        TIMER("a timer"),
        CHECKPOINT("a checkpoint"),
        SNAPSHOT("a call that takes a snapshot"),
        RESTORE("a call that restores a snapshot"),
        LEADING("onLeading"),
        LISTENER("a listener");

        private final String words;

        Call(final String words) {
            this.words = words;
        }
    }

    /** What another thread does with the member during a call. */
    public interface Member {
        /** Runs the part of a cycle that needs no state machine; returns the work done. */
        int runWhileLent(long turnNs);

        /** Stops the member, because that cycle has failed or, with null, it is being closed. */
        void stopWhileLent(Throwable reason);
    }

    /**
     * Ends the cycle of a member that was stopped during a call. It is an {@link InternalError},
     * because the callers of users' code pass only those on unchanged.
     */
    public static final class Stopped extends InternalError {
        private static final long serialVersionUID = 1;

        private Stopped() {
            super("the member was stopped during this call");
        }
    }

    private enum State {
        RUNNING,
        /** The call that is under way must end the cycle when it returns. */
        STOPPED_IN_CALL,
        STOPPED
    }

    private final Queue<Runnable> completions = new ArrayDeque<>();
    private final Member member;
    private StandIn standIn = new StandIn();
    private boolean isShared;
    private boolean isTaken;
    private boolean wasTaken;                            // since the cycle began
    private boolean isInRun;
    private State state = State.RUNNING;

    public Loan(final Member member) {
        this.member = member;
        standIn.add(this);
        standIn.onCycle(this);                   // the launch makes calls too
    }

    public StandIn standIn() {
        return standIn;
    }

    /** Joins the other members of a loop. Call it before that loop runs. */
    public void share(final StandIn ofLoop) {
        standIn.remove(this);
        standIn = ofLoop;
        isShared = true;
        ofLoop.add(this);
    }

    public void onCycle() {
        wasTaken = false;
        standIn.onCycle(this);
        if (!isShared) {
            standIn.onTurn();
        }
    }

    @SuppressWarnings("EnumOrdinal")
    public void begin(final Call call) {
        standIn.lend(call.ordinal() + 1);
    }

    public void end() {
        if (isInRun) {
            begin(Call.COMMAND);
            return;
        }
        standIn.reclaim();
        if (state == State.STOPPED_IN_CALL) {
            state = State.STOPPED;
            throw new Stopped();
        }
    }

    /** Lends the member for all calls until {@link #endRun}, because each loan costs two fences. */
    public void beginRun() {
        begin(Call.COMMAND);
        isInRun = true;
    }

    public void endRun() {
        isInRun = false;
        end();
    }

    public void beginCommand() {
        if (!isInRun) {
            begin(Call.COMMAND);
        }
    }

    public void endCommand() {
        if (!isInRun) {
            end();
        }
    }

    /** Takes the member back from a call that will never return, so that it can be closed. */
    public void endForGood() {
        standIn.endCall();
    }

    /** Makes a call that is too rare for its lambda to matter. */
    public void during(final Call call, final Runnable code) {
        begin(call);
        try {
            code.run();
        } finally {
            end();
        }
    }

    /** Begins a batch of calls, which should end once it {@link #isOverdue}. */
    public void beginBatch() {
        standIn.forgetTick();
    }

    public boolean isOverdue() {
        return standIn.hasTicked();
    }

    /** Whether the code that asks runs in place of the member's own thread. */
    public boolean isTaken() {
        return isTaken;
    }

    /** Whether the loop is in a call of that kind. Only for the stand-in. */
    @SuppressWarnings("EnumOrdinal")
    public boolean isIn(final Call call) {
        return standIn.takenCall() == call.ordinal() + 1;
    }

    public boolean wasTaken() {
        return wasTaken;
    }

    int standIn(final long turnNs) {
        isTaken = true;
        wasTaken = true;
        try {
            return member.runWhileLent(turnNs);
        } catch (final Throwable reason) {
            member.stopWhileLent(reason);
            return 0;
        } finally {
            isTaken = false;
        }
    }

    void abandon() {
        member.stopWhileLent(null);
    }

    /** Any thread: runs {@code action} with the member if it is lent; else returns null. */
    public <T> T duringCall(final Supplier<T> action) {
        return standIn.duringCall(action);
    }

    /** Returns a future that ends like {@code source}, but never while the member is taken. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public <T> CompletableFuture<T> onOwnThread(final CompletableFuture<T> source) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        source.whenComplete((value, failure) -> {
            final Runnable completion = failure == null ? () -> result.complete(value)
                    : () -> result.completeExceptionally(failure);
            if (standIn.isHeldByCurrentThread() && state == State.RUNNING) {
                completions.add(completion);
            } else {
                standIn.runUnlocked(completion);
            }
        });
        return result;
    }

    /** Completes the futures whose work has ended during a call; returns how many. */
    public int completeFutures() {
        int count = 0;
        for (; !completions.isEmpty(); count++) {
            standIn.runUnlocked(completions.remove());
        }
        return count;
    }

    /** Ends the stand-in's work for this member, and the cycle of a call that is under way. */
    public void onStopped() {
        state = standIn.isCallOf(this) ? State.STOPPED_IN_CALL : State.STOPPED;
        if (state == State.STOPPED_IN_CALL) {
            standIn.tick();
        }
        standIn.remove(this);
    }

    /**
     * Says for how long and where the member waits. Only for a thread that has taken it.
     *
     * @param turnNs how long the loop's turn has lasted at least
     */
    public String describeCall(final long turnNs) {
        return "has waited " + TimeUnit.NANOSECONDS.toMillis(Math.max(turnNs, standIn.lateNs()))
                + " ms for " + (standIn.isCallOf(this) ? "its" : "another shard's")
                + " state machine, which is in " + Call.values()[standIn.takenCall() - 1].words
                + Stream.of(standIn.loop().getStackTrace()).filter(Loan::isOfUser).findFirst()
                        .map(frame -> ", at " + frame).orElse("");
    }

    private static boolean isOfUser(final StackTraceElement frame) {
        return Stream.of("java.", "jdk.", "sun.", "io.quorate.internal.node.standin.Loan",
                "io.quorate.internal.node.standin.StandIn")
                .noneMatch(frame.getClassName()::startsWith);
    }
}
