package io.quorate.locks;

import static io.quorate.locks.SimulatedWorld.MS;

import io.quorate.client.Channel;
import io.quorate.client.InMemoryChannel;
import io.quorate.internal.calls.LocalReply;
import io.quorate.internal.loopback.LoopbackNetwork;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.BackupRestoreBootstrap;
import io.quorate.internal.raft.LastResort;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sessions.TokenFloor;
import io.quorate.node.Clocks;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounters;
import io.quorate.node.Submitter;
import io.quorate.port.Snapshot;
import io.quorate.raft.Role;
import io.quorate.wire.ClientRequest;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;

/**
 * Members that lose the end of their history while owners run, and that an operator brings back by
 * {@code recover}, by {@code recover --members} or from a backup. In some runs their clocks start
 * an hour fast, so that the log's date stays ahead. After some restores the clocks are an hour
 * slow, and the operator names a token floor.
 */
final class HistoryLosingMembers extends InMemoryChannel implements SimulatedMembers {
    private static final List<Integer> IDS = List.of(1, 2, 3);
    private static final long EPOCH_MS = 1_800_000_000_000L;
    private static final long HOUR_MS = 3_600_000;
    private static final int WINDOW = 1 << 11;

    private final SimulatedWorld world;
    private final Hole hole;
    private final LoopbackNetwork network = new LoopbackNetwork();
    private final MemoryDisk[] disks = new MemoryDisk[COUNT + 1];        // these three are by id
    private final NodeAgent[] nodes = new NodeAgent[COUNT + 1];          // null while it is down
    private final Submitter[] submitters = new Submitter[COUNT + 1];
    private final LocalReply reply = new LocalReply();
    private final boolean wasClockFast;
    private long clockRightIndex;                        // by then, the log knows the right time
    private long nowNs;
    private long clockErrorMs;
    private boolean needsFloor;

    HistoryLosingMembers(final SimulatedWorld world, final Hole hole) {
        this.world = world;
        this.hole = hole;
        wasClockFast = world.random.nextBoolean();
        clockErrorMs = wasClockFast ? HOUR_MS : 0;
        for (final int id : IDS) {
            disks[id] = new MemoryDisk(id);
            start(id);
        }
    }

    private void start(final int id) {
        final NodeConfig config = SimulatedMembers.config(id);
        final NodeDescription node = new NodeDescription(raftOf(id), config.ingress(),
                disks[id].open(), network.open(id, IDS),
                new ObservedCoordinator(world.rules, hole.machine(Coordinator.create())),
                new Clocks(() -> nowNs, () -> EPOCH_MS + nowNs / MS + clockErrorMs),
                NodeCounters.inMemory());
        node.snapshots = config.snapshots();
        nodes[id] = new NodeAgent(node);
        submitters[id] = nodes[id].submitter(WINDOW);
    }

    private RaftConfig raftOf(final int id) {
        return RaftConfig.of(1, id, IDS, 50 * MS, 300 * MS, 600 * MS, world.random.nextLong());
    }

    private void stop(final int id) {
        nodes[id].onClose();
        nodes[id] = null;
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public void step() {
        nowNs += MS;
        if (nowNs == 1_200 * MS) {
            clockErrorMs = 0;
        } else if (nowNs == 1_500 * MS && wasClockFast) {
            clockRightIndex = world.rules.newestIndex();
        }
        for (final int id : IDS) {
            if (nodes[id] != null) {
                nodes[id].doWork();
            }
        }
    }

    /** Copies the disks now, and loses what is written in the next few seconds. */
    @Override
    public long strike() {
        final int leader = leader();
        if (leader == 0) {
            return 0;
        }
        final MemoryDisk[] copies = {null, disks[1].copy(), disks[2].copy(), disks[3].copy()};
        final long appliedIndex = world.rules.newestIndex();
        final long lostNs = world.someMs(10, world.random.nextBoolean() ? 2_000 : 8_000);
        final long outageNs = world.someMs(1, 1_500);
        world.after(lostNs, () -> IDS.forEach(this::stop));
        world.after(lostNs + outageNs, () -> {
            bringBack(copies, leader, appliedIndex);
            IDS.forEach(this::start);
        });
        return lostNs + outageNs + MS;
    }

    /** A leader that has applied an entry of its own term; 0 if there is none. */
    private int leader() {
        return IDS.stream().filter(id -> nodes[id].raft().role() == Role.LEADER
                && nodes[id].raft().compaction().termAt(nodes[id].appliedIndex())
                        == nodes[id].raft().term()).findFirst().orElse(0);
    }

    private void bringBack(final MemoryDisk[] copies, final int leader, final long appliedIndex) {
        final Snapshot backup = copies[leader].snapshots.newest();
        if (backup != null && world.random.nextInt(3) == 0) {
            restore(backup);
            return;
        }
        world.rules.onLoss(appliedIndex, copies[leader].log.lastIndex());
        for (final int id : IDS) {
            disks[id] = copies[id];
            disks[id].acceptLoss();
        }
        if (world.random.nextBoolean()) {
            LastResort.prepare(raftOf(leader), disks[leader].open(), Set.copyOf(IDS));
            LastResort.force(raftOf(leader), disks[leader].open(), Set.copyOf(IDS));
        }
    }

    private void restore(final Snapshot backup) {
        world.rules.onLoss(backup.lastIndex(), backup.lastIndex());
        // A backup from before a floor or a wrong clock cannot know the tokens since then.
        final boolean isClockSlow = world.random.nextInt(3) == 0;
        needsFloor |= isClockSlow || backup.lastIndex() < clockRightIndex;
        clockErrorMs -= isClockSlow ? HOUR_MS : 0;
        final BackupRestoreBootstrap start = new BackupRestoreBootstrap(raftOf(1),
                world.random.nextLong(1, Long.MAX_VALUE),
                needsFloor ? TokenFloor.toMs(world.rules.highestToken()) : 0, 0);
        for (final int id : IDS) {
            disks[id] = new MemoryDisk(world.random.nextLong(1, Long.MAX_VALUE));
            disks[id].restore(backup, start);
        }
    }

    @Override
    public long hash() {
        return 31L * world.rules.writes().hashCode() + world.rules.highestToken();
    }

    @Override
    public Channel way() {
        return this;
    }

    @Override
    public boolean send(final int member, final ClientRequest request, final DirectBuffer body,
            final int offset, final int length) {
        if (nodes[member] != null) {
            submitters[member].submit(request, body, offset, length);
        }
        return true;
    }

    @Override
    public int poll(final ReplyHandler handler) {
        int count = 0;
        for (final int id : IDS) {
            count += nodes[id] == null ? 0
                    : submitters[id].poll(answer -> handler.onReply(reply.keep(answer)), WINDOW);
        }
        return count;
    }

    @Override
    public void close() {
        // the members run to the end of the simulation
    }
}
