package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.internal.node.parts.FileProbe;
import io.quorate.node.Clocks;
import io.quorate.port.ForwardingLog;
import io.quorate.port.ForwardingVotes;
import io.quorate.port.LogStorage;
import io.quorate.port.Storage;
import io.quorate.port.VoteStore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The faults that one member of a rig suffers and survives: a pause, slow duty cycles, a stalled
 * disk, and clocks that have jumped. One thread injects them, and the member's threads notice them.
 */
final class MemberFaults {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final AtomicLong aheadNs = new AtomicLong();
    private volatile boolean isPaused;
    private volatile boolean isDiskStalled;
    private volatile long slownessNs;
    private long nextCycleNs;                            // while slow; of the member's thread

    /** Begins or ends a fault; {@code byNs} is its {@link FaultStrength}, and 0 at its end. */
    void set(final Fault fault, final boolean isOn, final long byNs) {
        switch (fault) {
            case PAUSE -> isPaused = isOn;
            case DISK_STALL -> isDiskStalled = isOn;
            case SLOW_NODE -> slownessNs = byNs;
            case CLOCK_STEP -> aheadNs.addAndGet(byNs);
            default -> throw fault.impossibleIn("one JVM");
        }
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Whether the member may run its next duty cycle; called by its thread. */
    boolean mayWork() {
        final long slowNs = slownessNs;
        if (slowNs == 0) {
            return !isPaused;
        }
        final long nowNs = System.nanoTime();
        if (isPaused || nowNs - nextCycleNs < 0) {
            return false;
        }
        nextCycleNs = nowNs + slowNs;
        return true;
    }

    Storage stalling(final Storage bare) {
        return stalling(bare, () -> isDiskStalled);
    }

    /** Wraps a disk probe so that it blocks while the disk is stalled. */
    FileProbe.Question stalling(final FileProbe.Question bare) {
        return () -> {
            bare.ask();
            while (isDiskStalled) {
                LockSupport.parkNanos(LOOK_NS);
            }
        };
    }

    /** By how much the member's clocks are ahead of the host's. */
    long aheadNs() {
        return aheadNs.get();
    }

    Clocks clocks() {
        return new Clocks(() -> System.nanoTime() + aheadNs(),
                () -> System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(aheadNs()));
    }

    /**
     * Wraps a storage so that its disk can stall: during a stall the node sees nothing become
     * durable. {@code stalls} may change its answer on any thread.
     */
    private static Storage stalling(final Storage storage, final BooleanSupplier stalls) {
        return new Storage(new Log(storage.log(), stalls), new Votes(storage.votes(), stalls),
                storage.snapshots());
    }

    /** Freezes the durable index during a stall, and lowers it when entries are truncated. */
    private static final class Log extends ForwardingLog {
        private static final long FREE = Long.MAX_VALUE;

        private final BooleanSupplier stalls;
        private volatile long ceiling = FREE;

        Log(final LogStorage log, final BooleanSupplier stalls) {
            super(log);
            this.stalls = stalls;
        }

        @Override
        public long durableIndex() {
            if (!stalls.getAsBoolean()) {
                ceiling = FREE;
            } else if (ceiling == FREE) {
                ceiling = log.durableIndex();
            }
            return Math.min(ceiling, log.durableIndex());
        }

        @Override
        public void truncateFrom(final long index) {
            ceiling = ceiling == FREE ? FREE : Math.min(ceiling, index - 1);
            log.truncateFrom(index);
        }

        @Override
        public void resetTo(final long index, final long term) {
            ceiling = ceiling == FREE ? FREE : index;
            log.resetTo(index, term);
        }
    }

    /** Reports votes that were stored during a stall as durable only after it. */
    private static final class Votes extends ForwardingVotes {
        private final BooleanSupplier stalls;
        private boolean isHeldUp;

        Votes(final VoteStore votes, final BooleanSupplier stalls) {
            super(votes);
            this.stalls = stalls;
        }

        @Override
        public void store(final long term, final int votedFor, final long promiseNs) {
            isHeldUp |= stalls.getAsBoolean();
            votes.store(term, votedFor, promiseNs);
        }

        @Override
        public boolean isDurable() {
            isHeldUp &= stalls.getAsBoolean();
            return !isHeldUp && votes.isDurable();
        }
    }
}
