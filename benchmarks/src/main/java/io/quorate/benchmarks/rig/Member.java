package io.quorate.benchmarks.rig;

import io.quorate.internal.liveness.TcpLiveness;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.HeapGauge;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.node.Clocks;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.node.SnapshotPolicy;
import io.quorate.port.LogStorage;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.raft.Role;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One member of a rig, across crashes and restarts. A crash stops it between two duty cycles; it
 * sends nothing more, and its TCP links end at once, as those of a killed process do. Its files and
 * its transport are closed before it is restarted.
 */
public final class Member implements Agent {
    private static final long PURGE_STEP = 1 << 16;         // indexes between two purges
    /** Keeps entries before a snapshot, so that no follower that lags a little is sent one. */
    private static final SnapshotPolicy ON_REQUEST = new SnapshotPolicy(0, 0, 0, PURGE_STEP / 2);
    private static final String SNAPSHOTS = "snapshot.";
    private static final ErrorHandler KEPT_BY_THE_NODE = error -> {};

    final MemberFaults faults = new MemberFaults();
    final MemberEventLog events;

    private final int id;
    private final SplittableRandom seeds;     // one for each start, so that no run repeats another
    private final RigResources parts;
    private final boolean hasFaults;
    private final RecordingStateMachine history;
    private final StateMachine machine;
    private NodeCounters counters = NodeCounters.inMemory();
    private volatile NodeAgent node;
    private LogStorage log;
    private TcpLiveness links;           // null where there are none
    private AgentRunner runner;
    private volatile boolean isCrashed = true;
    private long purgedTo;
    private volatile boolean isPurgedBySnapshots;

    /** A member that was never started. Without ballast it purges its log itself. */
    Member(final int id, final SplittableRandom seeds, final RigResources parts) {
        this.id = id;
        this.seeds = seeds;
        this.parts = parts;
        hasFaults = parts.customizer.hasFaults();
        isPurgedBySnapshots = parts.config.isGiven(SNAPSHOTS);
        history = new RecordingStateMachine(id());
        machine = parts.config.ballastBytes() == 0 ? history
                : new PaddedStateMachine(history, parts.config.ballastBytes());
        events = new MemberEventLog(id(), parts.leaders, faults::aheadNs);
    }

    /** Opens the member's parts; {@code isFirst} allows new storage to be created. */
    void open(final boolean isFirst) {
        final Transport transport = parts.transport(id());
        try {
            final Storage storage = parts.storage(id(), isFirst);
            open(hasFaults ? faults.stalling(storage) : storage, transport);
        } catch (final RuntimeException e) {
            transport.close();
            throw e;
        }
    }

    private void open(final Storage storage, final Transport transport) {
        final RaftConfig config = parts.raftConfig(id, seeds.nextLong());
        final IngressConfig limits = parts.ingress();
        final HealthLimits health = parts.health();
        log = storage.log();
        purgedTo = 0;
        events.forget();
        counters = NodeCounters.inMemory();
        final NodeDescription member = new NodeDescription(config, limits, storage, transport,
                parts.customizer.machine(id(), machine),
                hasFaults ? faults.clocks() : Clocks.system(), counters);
        member.snapshots = snapshots();
        member.health = health;
        member.heap = HeapGauge.ofJvm(limits.admission().heapPercent());
        member.probe = parts.probe(id(), health, faults);
        member.peers = parts.peers;
        if (parts.config.hasLinks()) {
            links = parts.links(id(), storage.votes().incarnation());
            member.links = links;
        }
        node = new NodeAgent(member);
        node.loan().standIn().useThread(node.roleName(), config.heartbeatNs(), false);
        isCrashed = false;
    }

    private SnapshotPolicy snapshots() {
        return parts.config.isGiven(SNAPSHOTS) ? parts.config.member().snapshots()
                : machine == history ? ON_REQUEST : SnapshotPolicy.OFF;
    }

    /** Runs the member on a thread of its own, unless the rig's members are inline. */
    void startThread() {
        if (!parts.config.isInline()) {
            runner = new AgentRunner(parts.config.member().idle().strategy(), KEPT_BY_THE_NODE,
                    null, this);
            AgentRunner.startOnThread(runner, task -> {
                final Thread thread = new Thread(task);
                thread.setDaemon(true);
                return thread;
            });
        }
    }

    @Override
    public int doWork() {
        if (isCrashed) {
            node.stop();
            return 0;
        }
        if (hasFaults && !faults.mayWork()) {
            return 0;
        }
        final int work = node.doWork();
        events.look(node.raft());
        final long allowed = parts.purgeable.get();
        if (allowed - purgedTo >= PURGE_STEP && machine == history && !isPurgedBySnapshots) {
            purge(allowed);
        }
        return work;
    }

    /**
     * Purges applied, durable entries up to index {@code allowed}. A short log keeps the kernel's
     * write-back out of the measurements.
     */
    private void purge(final long allowed) {
        purgedTo = allowed;
        log.purgeTo(Math.min(allowed, Math.min(log.durableIndex(), node.appliedIndex())));
    }

    /**
     * Requests a snapshot if many entries were applied since the last one. Also stops purging the
     * log without snapshots, which would prevent a restart.
     *
     * @return the index that the snapshot will reach at least; 0 if none was requested
     */
    long prepareRestart() {
        isPurgedBySnapshots = true;
        final long applied = appliedIndex();
        if (isCrashed || applied - snapshotIndex() < PURGE_STEP) {
            return 0;
        }
        node.takeSnapshot();
        return applied;
    }

    /** Returns whether this member has an open TCP liveness link to {@code other}. */
    boolean isWatching(final Member other) {
        return links != null && links.isWatching(other.id());
    }

    /**
     * Stops the member between two duty cycles and ends its links. Call it on the rig's thread. The
     * links end after the longest way to a member, or that would overtake the last messages.
     */
    void crash() {
        isCrashed = true;
        final long delayNs = parts.peers.stream()
                .mapToLong(peer -> parts.config.network().link(id, peer.id()).longestRoundTripNs())
                .max().orElse(0) / 2;
        if (links != null && delayNs == 0) {
            links.end();
        } else if (links != null) {
            CompletableFuture.delayedExecutor(delayNs, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(links::end);
        }
    }

    /** Ends the member's thread, if it has one, and closes its transport and storage. */
    void releaseResources() {
        if (runner != null) {
            runner.close();
            runner = null;
        } else if (node != null) {
            node.onClose();
        }
        node = null;
    }

    @Override
    public void onClose() {
        node.onClose();
    }

    @Override
    public String roleName() {
        return "quorate-member-" + id;
    }

    /** Returns the member's id, from 1. */
    public int id() {
        return id;
    }

    /** Returns the node of the member's current run, for requests. Any thread. */
    public NodeAgent node() {
        return node;
    }

    /** Returns whether the member was started and has not crashed. */
    public boolean isAlive() {
        return !isCrashed;
    }

    /** Returns the member's role; a crashed member counts as a follower. */
    public Role role() {
        return isCrashed ? Role.FOLLOWER : counters.role();
    }

    /** The last published value of a counter, also after a crash. */
    public long counter(final NodeCounter counter) {
        return counters.get(counter);
    }

    /** Returns the member's current term. */
    public long term() {
        return counter(NodeCounter.TERM);
    }

    /** Returns the id of the leader that this member knows; 0 for none. */
    public int leaderId() {
        return (int) counters.get(NodeCounter.LEADER);
    }

    /** Returns the last index of the member's log. */
    public long lastIndex() {
        return counter(NodeCounter.LAST_INDEX);
    }

    /** Returns the member's commit index. */
    public long commitIndex() {
        return counter(NodeCounter.COMMIT_INDEX);
    }

    /** Returns the index of the last entry that the member has applied. */
    public long appliedIndex() {
        return counter(NodeCounter.APPLIED_INDEX);
    }

    /** Returns the highest index that the member has both made durable and applied. */
    long settledIndex() {
        return Math.min(counters.get(NodeCounter.DURABLE_INDEX), appliedIndex());
    }

    /** Returns the last index that the member's newest snapshot covers; 0 if there is none. */
    public long snapshotIndex() {
        return counter(NodeCounter.SNAPSHOT_INDEX);
    }

    /** Returns the first index of the member's log, as last published. */
    public long lowestIndex() {
        return counter(NodeCounter.FIRST_INDEX);
    }

    /** Returns the state machine that records what the member applied. */
    public RecordingStateMachine history() {
        return history;
    }

    /** Returns whether this member's configuration includes the id {@code member}. */
    public boolean isInConfiguration(final int member) {
        final NodeAgent alive = node;
        return alive != null && alive.membership().configuration().member(member) != null;
    }

    /** Returns the error that stopped the member; null if there was none. */
    Throwable failure() {
        final NodeAgent alive = node;
        return alive == null ? null : alive.failure();
    }

    NodeCounters counters() {
        return counters;
    }

    /**
     * A {@link RecordingStateMachine} with a given number of bytes of state, so that snapshots have
     * something to carry. Each command changes one page; a page that an open snapshot view still
     * needs is copied first.
     */
    private static final class PaddedStateMachine implements StateMachine {
        private static final int PAGE_BYTES = 16 << 10;
        private static final long SPREAD = 0x9E37_79B9_7F4A_7C15L;

        private final RecordingStateMachine machine;
        private final UnsafeBuffer[] pages;
        private final boolean[] isShared;                    // with the open view
        private int restored;

        PaddedStateMachine(final RecordingStateMachine machine, final long bytes) {
            this.machine = machine;
            final int count = (int) Math.max(1, bytes / PAGE_BYTES);
            pages = new UnsafeBuffer[count];
            isShared = new boolean[count];
            for (int page = 0; page < count; page++) {
                pages[page] = new UnsafeBuffer(ByteBuffer.allocateDirect(PAGE_BYTES));
            }
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            final int page = Integer.remainderUnsigned((int) (index * SPREAD >>> 32), pages.length);
            if (isShared[page]) {
                isShared[page] = false;
                final UnsafeBuffer copy = new UnsafeBuffer(ByteBuffer.allocateDirect(PAGE_BYTES));
                copy.putBytes(0, pages[page], 0, PAGE_BYTES);
                pages[page] = copy;
            }
            pages[page].putLong(0, pages[page].getLong(0) ^ index);
            return machine.apply(index, command, offset, length, reply);
        }

        @Override
        public SnapshotView snapshot() {
            Arrays.fill(isShared, true);
            return new View();
        }

        @Override
        public void beginRestore() {
            restored = 0;
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            if (restored == 0) {
                machine.restore(record, offset);
            } else {
                pages[restored - 1].putBytes(0, record, offset, PAGE_BYTES);
            }
            restored++;
        }

        private final class View implements SnapshotView {
            private final UnsafeBuffer[] frozen = pages.clone();
            private final UnsafeBuffer first = machine.encode();
            private int written = -1;                        // pages; the first record comes before

            @Override
            public boolean write(final SnapshotSink sink, final int maxBytes) {
                if (written < 0) {
                    sink.put(first, 0, first.capacity());
                    written = 0;
                }
                for (int bytes = 0; bytes < maxBytes && written < frozen.length;
                        bytes += PAGE_BYTES) {
                    sink.put(frozen[written], 0, PAGE_BYTES);
                    frozen[written++] = null;
                }
                return written == frozen.length;
            }

            @Override
            public void close() {
                Arrays.fill(isShared, false);
            }
        }
    }
}
