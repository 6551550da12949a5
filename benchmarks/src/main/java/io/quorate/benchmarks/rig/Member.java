package io.quorate.benchmarks.rig;

import io.quorate.liveness.TcpLiveness;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.HeapGauge;
import io.quorate.node.IngressConfig;
import io.quorate.node.MembershipView;
import io.quorate.node.NodeAgent;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.node.SnapshotPolicy;
import io.quorate.node.Submitter;
import io.quorate.port.LogStorage;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.RaftConfig;
import io.quorate.raft.Role;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;

/**
 * One member of a rig, across crashes and restarts. A crash stops it between two duty cycles; it
 * sends nothing more, and its TCP links end at once, as those of a killed process do. Its files and
 * its transport are closed before it is restarted.
 */
public final class Member implements Agent {
    private static final long PURGE_STEP = 1 << 16;         // indexes between two purges
    /** Keeps entries before a snapshot, so that no follower that lags a little is sent one. */
    private static final SnapshotPolicy ON_REQUEST = new SnapshotPolicy(0, 0, 0, PURGE_STEP / 2);
    private static final ErrorHandler KEPT_BY_THE_NODE = error -> {};

    private final RaftConfig config;
    private final IngressConfig limits;
    private final RigResources parts;
    private final AtomicLong purgeable;
    private final RigCustomizer customizer;
    private final RecordingStateMachine history;
    private final StateMachine machine;
    private final MemberEventLog trace;
    private NodeCounters counters = NodeCounters.inMemory();
    private volatile NodeAgent node;
    private LogStorage log;
    private TcpLiveness links;           // null where there are none
    private AgentRunner runner;
    private volatile boolean isCrashed = true;
    private long purgedTo;
    private volatile boolean isPurgedBySnapshots;

    /**
     * A member that was never started.
     *
     * @param purgeable    the highest index that no member will need again
     * @param ballastBytes of extra state, for snapshots; with 0 the member purges its log itself
     */
    Member(final RaftConfig config, final IngressConfig limits, final RigResources parts,
            final LeadersByTerm leaders, final AtomicLong purgeable, final long ballastBytes,
            final RigCustomizer customizer) {
        this.config = config;
        this.limits = limits;
        this.parts = parts;
        this.purgeable = purgeable;
        this.customizer = customizer;
        history = new RecordingStateMachine(config.self());
        machine = ballastBytes == 0 ? history : new PaddedStateMachine(history, ballastBytes);
        trace = new MemberEventLog(config.self(), leaders, () -> customizer.aheadNs(config.self()));
    }

    /** Starts the member; {@code isFirst} allows new storage to be created. */
    void start(final boolean isFirst) {
        final Transport transport =
                customizer.transport(config.self(), parts.transport(config.self()));
        try {
            start(customizer.storage(config.self(), parts.storage(config.self(), isFirst)),
                    transport);
        } catch (final RuntimeException e) {
            transport.close();
            throw e;
        }
    }

    private void start(final Storage storage, final Transport transport) {
        log = storage.log();
        purgedTo = 0;
        trace.forget();
        counters = NodeCounters.inMemory();
        node = new NodeAgent(config, limits,
                machine == history ? ON_REQUEST : SnapshotPolicy.OFF, storage, transport,
                customizer.machine(config.self(), machine),
                customizer.clocks(config.self()), counters);
        node.watchHealth(customizer.health());
        node.watchHeap(HeapGauge.ofJvm(limits.admission().heapPercent()));
        node.watchDisk(parts.probe(config.self(), customizer));
        node.connectAlsoTo(parts.peers());
        links = parts.links(config.self(), storage.votes().incarnation());
        if (links != null) {
            node.watchProcesses(links);
        }
        isCrashed = false;
    }

    /** Runs the member on a thread of its own. */
    void startThread() {
        runner = new AgentRunner(parts.idleStrategy(), KEPT_BY_THE_NODE, null, this);
        AgentRunner.startOnThread(runner, task -> {
            final Thread thread = new Thread(task, roleName());
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public int doWork() {
        if (isCrashed) {
            node.stop();
            return 0;
        }
        if (!customizer.mayWork(config.self())) {
            return 0;
        }
        final int work = node.doWork();
        trace.look(node.raft());
        final long allowed = purgeable.get();
        if (allowed - purgedTo >= PURGE_STEP && machine == history && !isPurgedBySnapshots) {
            purge(allowed);
        }
        return work;
    }

    /**
     * Purges the log up to {@code allowed} at most, as snapshots would, so that no run measures the
     * write-back of old pages.
     */
    private void purge(final long allowed) {
        purgedTo = allowed;
        log.purgeTo(Math.min(allowed, Math.min(log.durableIndex(), node.appliedIndex())));
    }

    /**
     * Requests a snapshot if many entries were applied since the last one. From now on only
     * snapshots purge the member's log, as a restart requires.
     *
     * @return the entry that the snapshot will cover at least; 0 if none is due
     */
    long prepareRestart() {
        isPurgedBySnapshots = true;
        final long applied = appliedIndex();
        if (isCrashed || applied - snapshotIndex() < PURGE_STEP) {
            return 0;
        }
        takeSnapshot();
        return applied;
    }

    /** Returns whether this member has a link that would report the end of {@code other}. */
    boolean isWatching(final Member other) {
        return links != null && links.isWatching(other.id());
    }

    /** Stops the member between two duty cycles and ends its links. Call it on the rig's thread. */
    void crash() {
        isCrashed = true;
        if (links != null) {
            links.end();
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
        return "quorate-member-" + config.self();
    }

    /** Returns the member's id, from 1. */
    public int id() {
        return config.self();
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

    /** Asks the member to transfer its leadership, if it leads. Any thread may call this. */
    public void transfer() {
        final var unused = node.transfer(0);             // what came of it is seen in its role
    }

    /** Returns the member's current term. */
    public long term() {
        return counters.get(NodeCounter.TERM);
    }

    /** Returns the id of the leader that this member knows; 0 for none. */
    public int leaderId() {
        return (int) counters.get(NodeCounter.LEADER);
    }

    /** Returns the first index of the log. Call it only if the member is inline or at rest. */
    long firstIndex() {
        return log.firstIndex();
    }

    /** Returns the last index of the member's log. */
    public long lastIndex() {
        return counters.get(NodeCounter.LAST_INDEX);
    }

    /** Returns the member's commit index. */
    public long commitIndex() {
        return counters.get(NodeCounter.COMMIT_INDEX);
    }

    /** Returns the index of the last entry that the member has applied. */
    public long appliedIndex() {
        return counters.get(NodeCounter.APPLIED_INDEX);
    }

    /** Returns the highest index that the member has both made durable and applied. */
    long settledIndex() {
        return Math.min(counters.get(NodeCounter.DURABLE_INDEX), appliedIndex());
    }

    /** Asks the member to take a snapshot. Any thread may call this. */
    public void takeSnapshot() {
        node.takeSnapshot();
    }

    /** Returns the last index that the member's newest snapshot covers; 0 if there is none. */
    public long snapshotIndex() {
        return counters.get(NodeCounter.SNAPSHOT_INDEX);
    }

    /** Returns the first index of the member's log, as last published. */
    public long lowestIndex() {
        return counters.get(NodeCounter.FIRST_INDEX);
    }

    /** Returns the state machine that records what the member applied. */
    public RecordingStateMachine history() {
        return history;
    }

    /** Returns the last index of the member's log just before it was last elected. */
    long lastIndexBeforeElection() {
        return trace.lastIndexBeforeElection();
    }

    List<ElectionEvent> eventsSince(final long fromNs) {
        return trace.since(fromNs);
    }

    /** Returns whether this member's configuration includes the id {@code member}. */
    boolean isInConfiguration(final int member) {
        final NodeAgent alive = node;
        return alive != null && alive.membership().configuration().member(member) != null;
    }

    /** Returns the cluster configuration that this member knows. */
    public MembershipView membership() {
        return node.membership();
    }

    /** Requests a membership change, which succeeds only if this member leads. */
    public CompletableFuture<ChangeAnswer> change(final MembershipChange change) {
        return node.change(change);
    }

    /** Opens a submitter with that window. Any thread. */
    public Submitter submitter(final int window) {
        return node.submitter(window);
    }

    /** Returns the error that stopped the member; null if there was none. */
    Throwable failure() {
        final NodeAgent alive = node;
        return alive == null ? null : alive.failure();
    }
}
