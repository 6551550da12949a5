package io.quorate.tools.gate;

import com.sun.management.ThreadMXBean;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.benchmarks.virtual.VirtualCluster;
import io.quorate.internal.loopback.LoopbackNetwork;
import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Clocks;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeCounters;
import io.quorate.node.Outcome;
import io.quorate.node.Submitter;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.raft.Role;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What a command allocates in steady state. Three nodes, the loopback between them and their client
 * turn in one thread, whose allocations the JVM counts to the byte; no other thread's are in it.
 * Time is a number that each turn moves, so that a stall of the machine is none of theirs.
 */
final class CommandAllocationMeter implements AutoCloseable {
    private static final ThreadMXBean THREADS =
            (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final List<Integer> MEMBERS = List.of(1, 2, 3);
    private static final long MS = 1_000_000;
    private static final long TURN_NS = 10_000;
    private static final long TURNS_MAX = 60_000 * MS / TURN_NS;
    private static final int SEGMENT_BYTES = 4 << 20;
    private static final int ENTRY_MAX = 4096;
    private static final int PAYLOAD = 32;
    private static final int WINDOW = 64;
    private static final int KEPT = 1000;
    private static final int WARM_UP = 200_000;
    private static final int ROUNDS = 11;
    private static final int ROUND = 10_000;
    private static final int PUTS = 4 * VirtualTimePutWorkload.WINDOW;

    private final List<NodeAgent> nodes = new ArrayList<>();
    private final List<LogStorage> logs = new ArrayList<>();
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[PAYLOAD]);
    private final AnswerHandler onAnswer = this::onAnswer;
    private long nowNs = 1_000 * MS;
    private long offered;
    private long committed;

    private CommandAllocationMeter(final String storage, final Path directory,
            final StateMachine machine) {
        final LoopbackNetwork network = new LoopbackNetwork();
        for (final int id : MEMBERS) {
            final Storage opened = Adapters.storage(storage).open(new StorageFactory.Settings(
                    directory.resolve("member-" + id), VirtualCluster.ID, id,
                    storage.equals("memory") ? Durability.MEMORY : Durability.PAGE_CACHE, true,
                    SEGMENT_BYTES, ENTRY_MAX));
            logs.add(opened.log());
            nodes.add(new NodeAgent(new NodeDescription(
                    RaftConfig.of(VirtualCluster.ID, id, MEMBERS, 10 * MS, 100 * MS, 200 * MS, id)
                            .withLimits(64, 1 << 20, 2 * WINDOW),
                    new IngressConfig(PAYLOAD, 0, 64 << 10), opened, network.open(id, MEMBERS),
                    machine, new Clocks(() -> nowNs, () -> nowNs / MS),
                    NodeCounters.inMemory())));
        }
    }

    /**
     * Measures the bytes that three nodes allocate per thousand commands. Returns the lowest of
     * several rounds, which leaves out the rare allocation of a new segment.
     *
     * @param storage {@code memory} or {@code mapped}
     */
    static long perThousand(final String storage) {
        return perThousand(storage, (index, command, offset, length, reply) -> 0);
    }

    /** The allocations of a thousand commands, with that state machine on each node. */
    static long perThousand(final String storage, final StateMachine machine) {
        try (TempDataDirectory directory = TempDataDirectory.in(TempDataDirectory.parent(""),
                "gate");
                CommandAllocationMeter nodes = new CommandAllocationMeter(storage, directory.path(),
                        machine)) {
            final Submitter submitter = nodes.leader().submitter(WINDOW);
            nodes.commit(submitter, WARM_UP);
            long least = Long.MAX_VALUE;
            for (int i = 0; i < ROUNDS; i++) {
                final long before = THREADS.getCurrentThreadAllocatedBytes();
                nodes.commit(submitter, ROUND);
                least = Math.min(least, THREADS.getCurrentThreadAllocatedBytes() - before);
            }
            return least * 1000 / ROUND;
        }
    }

    /**
     * Measures the bytes that a thousand puts to one key allocate, in the client and three members
     * together. Returns the lowest of several rounds.
     */
    static long perThousandPuts(final int valueLength) {
        try (VirtualTimePutWorkload puts = new VirtualTimePutWorkload(new byte[valueLength],
                part -> {})) {
            long least = Long.MAX_VALUE;
            for (int i = 0; i < ROUNDS; i++) {
                final long before = THREADS.getCurrentThreadAllocatedBytes();
                puts.commit(PUTS);
                least = Math.min(least, THREADS.getCurrentThreadAllocatedBytes() - before);
            }
            return least * 1000 / PUTS;
        }
    }

    private NodeAgent leader() {
        until(() -> nodes.stream().anyMatch(node -> node.raft().role() == Role.LEADER
                && node.raft().commitIndex() == node.raft().lastIndex()));
        return nodes.stream().filter(node -> node.raft().role() == Role.LEADER).findFirst()
                .orElseThrow();
    }

    private void until(final BooleanSupplier holds) {
        for (long i = 0; !holds.getAsBoolean(); i++) {
            if (i == TURNS_MAX) {
                throw new IllegalStateException("no leader within a simulated minute");
            }
            turn();
        }
    }

    private void turn() {
        for (int i = 0; i < nodes.size(); i++) {             // an iterator would be allocated
            nodes.get(i).doWork();
        }
        nowNs += TURN_NS;
    }

    /** Commits that many commands, and waits until every node has applied them. */
    private void commit(final Submitter submitter, final int count) {
        final long target = committed + count;
        while (committed < target || !isApplied()) {
            while (offered < target
                    && submitter.submit(offered, command, 0, PAYLOAD) == Outcome.ACCEPTED) {
                offered++;
            }
            turn();
            submitter.poll(onAnswer, WINDOW);
            purge();
        }
    }

    private boolean isApplied() {
        boolean isApplied = true;
        for (int i = 0; i < nodes.size(); i++) {
            isApplied &= nodes.get(i).appliedIndex() == logs.get(i).lastIndex();
        }
        return isApplied;
    }

    private void onAnswer(final Answer answer) {
        if (answer.outcome() == Outcome.COMMITTED) {
            committed++;
        } else if (answer.outcome() == Outcome.BACK_PRESSURED) {
            offered--;                                       // the log waits for a segment
        } else {
            throw new IllegalStateException("a command failed with outcome " + answer.outcome());
        }
    }

    /** Purges a few old entries, so that their memory is reused. */
    private void purge() {
        for (int i = 0; i < nodes.size(); i++) {
            final LogStorage log = logs.get(i);
            final long index = Math.min(log.durableIndex(), nodes.get(i).appliedIndex()) - KEPT;
            if (index > log.firstIndex()) {
                log.purgeTo(index);
            }
        }
    }

    @Override
    public void close() {
        nodes.forEach(NodeAgent::onClose);
    }
}
