package io.quorate.node;

import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/**
 * A whole cluster in this process and in memory, to try out or test a state machine. Each member
 * has a thread of its own. Any thread may call.
 */
public final class LocalCluster implements AutoCloseable {
    private static final long PARK_NS = 1_000_000;

    private final List<RaftNode> nodes = new ArrayList<>();
    private final List<Caller> callers = new ArrayList<>();

    private LocalCluster() {
    }

    /**
     * Starts the members 1 to {@code size}.
     *
     * @param stateMachines creates the state machine of a member, by its id
     */
    public static LocalCluster launch(final int size,
            final IntFunction<StateMachine> stateMachines) {
        final long clusterId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        final LocalCluster cluster = new LocalCluster();
        try {
            for (int id = 1; id <= size; id++) {
                final RaftNode node =
                        RaftNode.launch(config(clusterId, id, size), stateMachines.apply(id));
                cluster.nodes.add(node);
                cluster.callers.add(node.caller());
            }
        } catch (final RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    private static NodeConfig config(final long clusterId, final int self, final int size) {
        final NodeConfigBuilder builder = NodeConfig.builder().cluster(clusterId).self(self)
                .storage("memory", Durability.MEMORY).transport("loopback").bootstrap(true)
                .set("writes", "redirect");          // a call finds the leader by itself
        for (int id = 1; id <= size; id++) {
            builder.member(id, "");
        }
        return builder.build();
    }

    /**
     * Submits a command to the leader and waits for the reply. A command that was refused is
     * submitted again; one with an unknown outcome is not.
     *
     * @return the reply; after the timeout, the last attempt's
     */
    public Reply call(final byte[] command, final Duration timeout) {
        return insist(timeout, (caller, left) -> caller.call(command, left));
    }

    /**
     * Runs a query on the first member that is running.
     *
     * @param level how current the answer must be
     * @return the reply; after the timeout, the last attempt's
     */
    public Reply read(final ReadLevel level, final byte[] query, final Duration timeout) {
        return insist(timeout, (caller, left) -> caller.read(level, query, left));
    }

    private Reply insist(final Duration timeout,
            final BiFunction<Caller, Duration, Reply> attempt) {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        Reply reply;
        long leftNs = timeout.toNanos();
        int leader = 0;
        do {
            leader = runningAt(leader);
            reply = attempt.apply(callers.get(leader), Duration.ofNanos(leftNs));
            if (reply.outcome() != Outcome.NOT_LEADER && reply.outcome() != Outcome.STOPPED) {
                break;
            }
            leader = reply.leaderId() == 0 ? leader + 1 : reply.leaderId() - 1;
            LockSupport.parkNanos(PARK_NS);
            leftNs = deadlineNs - System.nanoTime();
        } while (leftNs > 0);
        return reply;
    }

    /**
     * Returns the position of the first running member from {@code place} on, wrapping around; 0 if
     * none runs.
     */
    private int runningAt(final int place) {
        for (int i = 0; i < nodes.size(); i++) {
            final int next = (place + i) % nodes.size();
            if (nodes.get(next).isRunning()) {
                return next;
            }
        }
        return 0;
    }

    /** The member with that id. */
    public RaftNode node(final int id) {
        return nodes.get(id - 1);
    }

    /** How many members were started. */
    public int size() {
        return nodes.size();
    }

    /**
     * Closes all members. Idempotent. On a member's thread it returns without waiting, because
     * members that apply the same command would wait for each other.
     */
    @Override
    public void close() {
        if (nodes.stream().anyMatch(node -> node.thread().isCurrent())) {
            new Thread(this::close, "quorate-close").start();
            return;
        }
        callers.forEach(Caller::close);
        nodes.forEach(RaftNode::close);
    }
}
