package io.quorate.node;

import io.quorate.Await;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.loopback.LoopbackNetwork;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.memory.MemorySnapshotStore;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.ExecutionRecord;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.internal.raft.LastResort;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.port.LogStorage;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.raft.Role;
import io.quorate.session.SessionLimits;
import io.quorate.storage.segment.RealFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;

/** Nodes in one thread, over loopback, whose time is a number that the test moves. */
public final class InlineCluster implements AutoCloseable {
    public static final long MS = 1_000_000;
    static final long HEARTBEAT = 10 * MS;
    static final long TIMEOUT_MIN = 100 * MS;
    static final long TIMEOUT_MAX = 200 * MS;
    public static final int MAX_COMMAND = 256;
    public static final int MAX_ENTRY = MAX_COMMAND + SessionEntry.HEAD_LENGTH;
    static final int MAX_UNCOMMITTED = 64;
    /** Answers each command with the command itself. */
    public static final StateMachine ECHO = (index, command, offset, length, reply) -> {
        reply.putBytes(0, command, offset, length);
        return length;
    };

    final List<NodeAgent> nodes = new ArrayList<>();
    final List<NodeCounters> counters = new ArrayList<>();
    final List<ExecutionRecord> executions = new ArrayList<>();
    final List<CuttableTransport> transports = new ArrayList<>();
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final List<Storage> disks = new ArrayList<>();
    private final List<List<String>> lines = new ArrayList<>();
    private final List<Integer> members;
    private final IntFunction<StateMachine> stateMachines;
    private final int maxUncommitted;
    SnapshotPolicy policy;
    private final IntFunction<IngressConfig> limits;
    private ObjIntConsumer<NodeDescription> equipment = (_, _) -> {};
    private long nowNs = 1_000 * MS;
    /** By how much each member's wall clock is off. */
    final long[] skewMs = new long[31];

    InlineCluster(final int size, final IntFunction<StateMachine> stateMachines) {
        this(size, stateMachines, id -> new MemoryLog(1 << 20, MAX_ENTRY), MAX_UNCOMMITTED);
    }

    public InlineCluster(final int size, final IntFunction<StateMachine> stateMachines,
            final IntFunction<LogStorage> logs, final int maxUncommitted) {
        this(size, stateMachines, logs, maxUncommitted, SnapshotPolicy.OFF);
    }

    public InlineCluster(final int size, final IntFunction<StateMachine> stateMachines,
            final IntFunction<LogStorage> logs, final int maxUncommitted,
            final SnapshotPolicy policy) {
        this(size, stateMachines, logs, maxUncommitted, policy, limits(false));
    }

    /** The same, with what each member takes in. */
    InlineCluster(final int size, final IntFunction<StateMachine> stateMachines,
            final IntFunction<LogStorage> logs, final int maxUncommitted,
            final SnapshotPolicy policy, final IntFunction<IngressConfig> limits) {
        this.limits = limits;
        this.policy = policy;
        members = IntStream.rangeClosed(1, size).boxed().toList();
        this.stateMachines = stateMachines;
        this.maxUncommitted = maxUncommitted;
        for (final int id : members) {
            disks.add(new Storage(logs.apply(id), new MemoryVoteStore(1000 + id),
                    new MemorySnapshotStore(77)));
            counters.add(NodeCounters.inMemory());
            executions.add(new ExecutionRecord());
            lines.add(new ArrayList<>());
            transports.add(null);
            nodes.add(null);
            start(id);
        }
    }

    /** Starts a member on what its storage holds. */
    public void start(final int id) {
        final Storage disk = disks.get(id - 1);
        ((MemoryVoteStore) disk.votes()).open();
        transports.set(id - 1, new CuttableTransport(network.open(id, members)));
        final NodeDescription node = new NodeDescription(config(id), limits.apply(id), disk,
                transports.get(id - 1), stateMachines.apply(id),
                new Clocks(() -> nowNs, () -> nowNs / MS + skewMs[id - 1]), counters.get(id - 1));
        node.snapshots = policy;
        node.executions = executions.get(id - 1);
        node.log = (level, parts) -> lines.get(id - 1).add(level + " " + NodeLog.join(parts));
        equipment.accept(node, id);
        nodes.set(id - 1, new NodeAgent(node));
    }

    /** Replaces the members, which have not run yet, by ones with further parts. */
    public InlineCluster equip(final ObjIntConsumer<NodeDescription> parts) {
        equipment = parts;
        close();
        members.forEach(this::start);
        return this;
    }

    /** Returns the lines of all members that match. */
    public List<String> logged(final String pattern) {
        return members.stream().flatMap(id -> logged(id, pattern).stream()).toList();
    }

    /** Returns the lines, each with its level, that a member has logged and that match. */
    public List<String> logged(final int id, final String pattern) {
        return lines.get(id - 1).stream().filter(line -> line.matches("(?s)" + pattern)).toList();
    }

    /** Cuts a stopped member's log after that entry, and makes it the only voter. */
    void recoverAlone(final int id, final long lastKept) {
        if (lastKept < log(id).lastIndex()) {
            log(id).truncateFrom(lastKept + 1);
        }
        LastResort.prepare(config(id), disks.get(id - 1), Set.of(id));
        LastResort.force(config(id), disks.get(id - 1), Set.of(id));
    }

    /** Members that send writes on to their leader. */
    public static InlineCluster forwarding(final int size,
            final IntFunction<StateMachine> machines) {
        return new InlineCluster(size, machines, id -> new MemoryLog(1 << 20, MAX_ENTRY),
                MAX_UNCOMMITTED, SnapshotPolicy.OFF, limits(true));
    }

    /** Members that send writes on to their leader, and refuse what is more than that. */
    public static InlineCluster limited(final int size, final IntFunction<StateMachine> machines,
            final AdmissionLimits admission) {
        return new InlineCluster(size, machines, id -> new MemoryLog(1 << 20, MAX_ENTRY),
                MAX_UNCOMMITTED, SnapshotPolicy.OFF, id -> limits(true).apply(id).with(admission));
    }

    public static InlineCluster of(final int size) {
        return new InlineCluster(size, id -> ECHO);
    }

    private RaftConfig config(final int id) {
        return RaftConfig.of(77, id, members, HEARTBEAT, TIMEOUT_MIN, TIMEOUT_MAX, id)
                .withLimits(64, 1 << 20, maxUncommitted);
    }

    private static IntFunction<IngressConfig> limits(final boolean isForwarding) {
        return id -> new IngressConfig(MAX_COMMAND, MAX_COMMAND, 64 << 10)
                .with(new SessionLimits(4, 64, 1000)).forwarding(isForwarding);
    }

    public LogStorage log(final int id) {
        return disks.get(id - 1).log();
    }

    public NodeAgent node(final int id) {
        return nodes.get(id - 1);
    }

    /** One cycle of each node that runs; returns how much was done. */
    public int cycle() {
        int work = 0;
        for (int i = 0; i < nodes.size(); i++) {             // an iterator would be allocated
            work += nodes.get(i).isStopped() ? 0 : nodes.get(i).doWork();
        }
        return work;
    }

    long nowNs() {
        return nowNs;
    }

    /** Moves the clock. A sync of real files takes no simulated time, however slow the disk is. */
    public void pass(final long ns) {
        for (int id = 1; id <= disks.size(); id++) {
            final LogStorage files = log(id);
            if (RealFiles.areBehind(files)) {
                Await.until("the sync of member " + id, () -> {
                    cycle();
                    return files.durableIndex() == files.lastIndex();
                });
            }
        }
        nowNs += ns;
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i).cycle().tickIfOverdue();
        }
    }

    /** Lets time pass until it is so, or fails after a simulated minute. */
    public InlineCluster runUntil(final BooleanSupplier condition) {
        final long deadlineNs = nowNs + 60_000 * MS;
        while (!condition.getAsBoolean()) {
            if (nowNs > deadlineNs) {
                throw new AssertionError("not within a simulated minute: " + nodes.stream()
                        .map(node -> node.raft().toString()).toList());
            }
            cycle();
            pass(MS);
        }
        return this;
    }

    /** Lets that much time pass. */
    public InlineCluster run(final long ns) {
        final long endNs = nowNs + ns;
        return runUntil(() -> nowNs - endNs >= 0);
    }

    /** Elects a leader whom all follow, and returns it. */
    public NodeAgent lead() {
        runUntil(() -> leader() != null && nodes.stream().allMatch(node -> node.isStopped()
                || node.raft().leaderId() == id(leader())
                        && node.appliedIndex() == leader().raft().lastIndex()));
        return leader();
    }

    /** The leader of the newest term, or null. */
    public NodeAgent leader() {
        NodeAgent newest = null;
        for (final NodeAgent node : nodes) {
            if (!node.isStopped() && node.raft().role() == Role.LEADER
                    && (newest == null || node.raft().term() > newest.raft().term())) {
                newest = node;
            }
        }
        return newest;
    }

    public NodeAgent aFollower() {
        return nodes.stream().filter(node -> node.raft().role() == Role.FOLLOWER).findFirst()
                .orElseThrow();
    }

    public int id(final NodeAgent node) {
        return nodes.indexOf(node) + 1;
    }

    public CuttableTransport transportOf(final NodeAgent node) {
        return transports.get(nodes.indexOf(node));
    }

    public NodeCounters countersOf(final NodeAgent node) {
        return counters.get(nodes.indexOf(node));
    }

    @Override
    public void close() {
        nodes.forEach(NodeAgent::onClose);
    }
}
