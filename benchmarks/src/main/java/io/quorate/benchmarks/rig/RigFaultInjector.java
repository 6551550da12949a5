package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.node.Clocks;
import io.quorate.node.FileProbe;
import io.quorate.node.HealthLimits;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Injects faults that a member survives: pauses, slow duty cycles, disk stalls, clock jumps and
 * lost messages. A rig is launched with it; until a fault is injected, it costs a few reads in each
 * duty cycle. Any thread may inject faults.
 */
public class RigFaultInjector implements RigCustomizer {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final LossyLinks links;
    private final AtomicIntegerArray isPaused;
    private final AtomicIntegerArray isStalled;
    private final AtomicLongArray slownessNs;
    private final AtomicLongArray stepNs;
    private final long[] nextNs;                         // of slow ones; each member's own thread

    /** No faults yet, for members with the ids 1 to {@code members}. */
    public RigFaultInjector(final int members) {
        links = new LossyLinks(members);
        isPaused = new AtomicIntegerArray(members + 1);
        isStalled = new AtomicIntegerArray(members + 1);
        slownessNs = new AtomicLongArray(members + 1);
        stepNs = new AtomicLongArray(members + 1);
        nextNs = new long[members + 1];
    }

    /**
     * Returns the customizer for repeated faults of one kind. For a crash, members are set up as in
     * any other measurement. For a disk stall they get only the disk's health limit, after which a
     * leader transfers its leadership. Other limits stay off: on a busy machine all members have
     * late duty cycles, and would delay their elections.
     */
    public static RigCustomizer of(final RigConfig config, final Fault fault) {
        final HealthLimits usual = HealthLimits.of(
                TimeUnit.MILLISECONDS.toNanos(config.electionTimeoutMinMs()),
                TimeUnit.MILLISECONDS.toNanos(config.electionTimeoutMaxMs()));
        final HealthLimits health = fault != Fault.DISK_STALL ? HealthLimits.off()
                : new HealthLimits(usual.diskNs(), 0, 0, usual.delayNs(), usual.quietNs(),
                        usual.standAfter());
        return fault.endsProcess() ? BARE : new RigFaultInjector(config.members()) {
            @Override
            public HealthLimits health() {
                return health;
            }
        };
    }

    /** Returns how many messages the link faults have dropped. */
    public long lost() {
        return links.lost();
    }

    @Override
    public void inject(final int member, final Fault fault, final FaultStrength by) {
        switch (fault) {
            case PAUSE -> isPaused.set(member, 1);
            case PARTITION, ONE_WAY, ONE_WAY_OUT, LOSSY_LINK ->
                links.loseOf(member, fault.sentLoss(by), fault.receivedLoss(by));
            case DISK_STALL -> isStalled.set(member, 1);
            case SLOW_NODE -> slownessNs.set(member, by.byNs());
            case CLOCK_STEP -> stepNs.addAndGet(member, by.byNs());
            default -> throw fault.impossibleIn("one JVM");
        }
    }

    @Override
    public void mend(final int member, final Fault fault) {
        switch (fault) {
            case PAUSE -> isPaused.set(member, 0);
            case PARTITION, ONE_WAY, ONE_WAY_OUT, LOSSY_LINK -> links.loseOf(member, 0, 0);
            case DISK_STALL -> isStalled.set(member, 0);
            case SLOW_NODE -> slownessNs.set(member, 0);
            default -> {
                // over at once
            }
        }
    }

    @Override
    public boolean isPaused(final int member) {
        return isPaused.get(member) != 0;
    }

    private boolean stalls(final int member) {
        return isStalled.get(member) != 0;
    }

    @Override
    public boolean mayWork(final int member) {
        final long slowNs = slownessNs.get(member);
        if (slowNs == 0) {
            return !isPaused(member);
        }
        final long nowNs = System.nanoTime();
        if (isPaused(member) || nowNs - nextNs[member] < 0) {
            return false;
        }
        nextNs[member] = nowNs + slowNs;
        return true;
    }

    @Override
    public Transport transport(final int member, final Transport bare) {
        return links.over(member, bare);
    }

    @Override
    public Storage storage(final int member, final Storage bare) {
        return StallingStorage.of(bare, () -> stalls(member));
    }

    /** Wraps a member's disk probe so that it blocks while the disk is stalled. */
    @Override
    public FileProbe.Question disk(final int member, final FileProbe.Question bare) {
        return () -> {
            bare.ask();
            while (stalls(member)) {
                LockSupport.parkNanos(LOOK_NS);
            }
        };
    }

    @Override
    public long aheadNs(final int member) {
        return stepNs.get(member);
    }

    @Override
    public Clocks clocks(final int member) {
        return new Clocks(() -> SystemNanoClock.INSTANCE.nanoTime() + aheadNs(member),
                () -> SystemEpochClock.INSTANCE.time()
                        + TimeUnit.NANOSECONDS.toMillis(stepNs.get(member)));
    }
}
