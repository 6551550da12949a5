package io.quorate.benchmarks.trial;

import java.time.Duration;
import java.util.BitSet;
import java.util.function.LongSupplier;

/**
 * Times one failover, of any system. The time begins just before the fault. It ends when a new
 * leader has committed a request that was issued after the fault; with several Raft groups, when
 * that has happened in each. Other commits do not end it, because a leader that is dying may still
 * answer, and an older request may have been committed before the fault.
 *
 * <p>One thread calls everything. Times are of {@code System.nanoTime}. This class uses the JDK
 * alone, so that it also runs with the libraries of an older release.
 */
public final class FailoverTimer {
    /** The requests of a client while the failover lasts. */
    @FunctionalInterface
    public interface Load {
        /**
         * Sends what is due, and reports commits to {@link FailoverTimer#onCommit}. It may wait
         * for an answer, but should return without idling once the timer has recovered.
         */
        void turn(FailoverTimer timer);
    }

    private final int groups;
    private final Duration timeout;
    private final LongSupplier clock;
    private final BitSet awaited = new BitSet();         // the groups that have not recovered
    private boolean hasFault;
    private long faultNs;
    private long recoveredNs;

    /** A timer for one Raft group, which gives up after {@code timeout}. */
    public FailoverTimer(final Duration timeout) {
        this(1, timeout);
    }

    /** A timer for a fault that takes the leaders of several groups, which are numbered from 0. */
    public FailoverTimer(final int groups, final Duration timeout) {
        this(groups, timeout, System::nanoTime);
    }

    FailoverTimer(final int groups, final Duration timeout, final LongSupplier clock) {
        if (groups < 1) {
            throw new IllegalArgumentException("a failover needs 1 group or more, not " + groups);
        }
        this.groups = groups;
        this.timeout = timeout;
        this.clock = clock;
    }

    /**
     * Injects the fault, and runs the load until the failover is over; returns its nanoseconds.
     *
     * @throws IllegalStateException if it is not over in time, or if this timer was used before
     */
    public long time(final Runnable fault, final Load load) {
        if (hasFault) {
            throw new IllegalStateException("a timer times one failover; make another");
        }
        awaited.set(0, groups);
        hasFault = true;
        faultNs = clock.getAsLong();
        recoveredNs = faultNs;
        fault.run();
        while (!hasRecovered()) {
            requireInTime(load);
            load.turn(this);
        }
        return recoveredNs - faultNs;
    }

    private void requireInTime(final Load load) {
        if (clock.getAsLong() - faultNs > timeout.toNanos()) {
            throw new IllegalStateException("no new leader has committed a request within "
                    + timeout.toSeconds() + " s of the fault"
                    + (groups == 1 ? "" : " in " + awaited.cardinality() + " of " + groups
                            + " groups")
                    + "; " + load);
        }
    }

    /**
     * Whether a new leader's commit of a request that was issued at that time would end the outage
     * of its group. Ask this first if finding out who leads takes time.
     */
    public boolean isAwaited(final int group, final long issuedNs) {
        return awaited.get(group) && issuedNs - faultNs >= 0;
    }

    /**
     * Reports that a request was answered as committed.
     *
     * @param group         0 if there is only one
     * @param issuedNs      when the request was due, or first sent
     * @param answeredNs    when the client had the answer
     * @param isOfNewLeader whether it was committed by a successor of the leader that was struck
     */
    public void onCommit(final int group, final long issuedNs, final long answeredNs,
            final boolean isOfNewLeader) {
        if (isOfNewLeader && isAwaited(group, issuedNs)) {
            awaited.clear(group);
            recoveredNs = answeredNs - recoveredNs > 0 ? answeredNs : recoveredNs;
        }
    }

    /** Whether the fault was injected, and the outage of that group has ended. */
    public boolean hasRecovered(final int group) {
        return hasFault && !awaited.get(group);
    }

    /** Whether the fault was injected, and the outage of every group has ended. */
    public boolean hasRecovered() {
        return hasFault && awaited.isEmpty();
    }

    /** Returns when the fault was injected: t0. */
    public long faultNs() {
        return faultNs;
    }

    /** Returns when the failover ended: t7. */
    public long recoveredNs() {
        return recoveredNs;
    }
}
