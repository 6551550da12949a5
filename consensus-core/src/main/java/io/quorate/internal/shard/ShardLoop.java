package io.quorate.internal.shard;

import io.quorate.Idle;
import io.quorate.internal.node.standin.StandIn;
import io.quorate.internal.ports.WaitingIdleStrategy;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;

/**
 * Runs the groups of some shards on one thread. It ends them when it is closed: those that lead
 * transfer leadership first. During a slow call of one group's state machine, one {@link StandIn}
 * serves them all.
 */
public final class ShardLoop implements AutoCloseable {
    private static final long UPKEEP_NS = 100_000_000;

    private final SharedTransport transport;
    private final RaftNode[] nodes;
    private final ShardRunner[] runners;
    private final BooleanSupplier[] inputs;
    private final LongConsumer[] upkeep;
    private final IdleLoops.Loop place;
    private final IdleStrategy idle;
    private final long transferNs;                       // for leaders that are closed
    private final Thread thread;
    private final StandIn standIn;
    private long upkeepDueNs = System.nanoTime();
    private volatile boolean isClosed;

    /**
     * A group of this loop.
     *
     * @param id       the cluster id in its messages
     * @param hasInput whether something has arrived for it
     * @param upkeep   called with the time, about ten times a second
     */
    public record Group(long id, RaftNode node, BooleanSupplier hasInput, LongConsumer upkeep) {
        private ShardRunner runner() {
            final ShardRunner runner = new ShardRunner(node::doWork, node::idleNs, hasInput);
            node.wakeBy(runner::wake);
            return runner;
        }
    }

    /**
     * Starts the thread.
     *
     * @param idleLoops  where all loops of the transport wait
     */
    public ShardLoop(final String name, final SharedTransport transport, final List<Group> groups,
            final NodeConfig config, final IdleLoops idleLoops) {
        final Idle idle = config.idle();
        this.transport = transport;
        nodes = groups.stream().map(Group::node).toArray(RaftNode[]::new);
        runners = groups.stream().map(Group::runner).toArray(ShardRunner[]::new);
        inputs = groups.stream().map(Group::hasInput).toArray(BooleanSupplier[]::new);
        upkeep = groups.stream().map(Group::upkeep).toArray(LongConsumer[]::new);
        transferNs = 2 * config.timing().electionTimeoutNsMin();
        standIn = new StandIn(transport::receive, this::afterStandIn);
        standIn.useThread(name, config.raft().heartbeatNs(), nodes[0].loan().standIn().mayTake());
        Stream.of(nodes).forEach(node -> node.loan().share(standIn));
        thread = new Thread(this::run, name);
        place = idleLoops.add(thread);
        this.idle = idle == Idle.BACKOFF ? waiting(groups, idle.strategy()) : idle.strategy();
        thread.start();
    }

    private IdleStrategy waiting(final List<Group> groups, final IdleStrategy otherwise) {
        final WaitingIdleStrategy waiting = new WaitingIdleStrategy(place, this::idleNs, otherwise);
        for (int i = 0; i < nodes.length; i++) {
            transport.wakeBy(groups.get(i).id(), waiting::wake);
            final ShardRunner runner = runners[i];
            nodes[i].wakeBy(() -> {
                runner.wake();
                waiting.wake();
            });
        }
        return waiting;
    }

    /** The stand-in has taken the groups' input, so none may rest because it sees none. */
    private void afterStandIn() {
        transport.flush();
        for (final ShardRunner runner : runners) {
            runner.wake();
        }
    }

    private long idleNs() {
        final long nowNs = System.nanoTime();
        long shortestNs = Long.MAX_VALUE;
        for (int i = 0; i < runners.length; i++) {
            shortestNs = inputs[i].getAsBoolean() ? 0      // which another loop may have received
                    : Math.min(shortestNs, runners[i].idleNs(nowNs));
        }
        return shortestNs;
    }

    private void run() {
        for (final RaftNode node : nodes) {
            node.thread().enter();
        }
        try {
            while (!isClosed) {
                idle.idle(runAll());
            }
            transferLeadership();
        } finally {
            try {
                for (final RaftNode node : nodes) {
                    node.close();
                }
            } finally {
                place.leave();
            }
        }
    }

    private int runAll() {
        standIn.onTurn();
        int work = transport.receive();
        final long nowNs = System.nanoTime();
        for (final ShardRunner runner : runners) {
            work += runner.run(nowNs);
        }
        if (nowNs - upkeepDueNs >= 0 && !isClosed) {
            upkeepDueNs = nowNs + UPKEEP_NS;
            for (final LongConsumer ofGroup : upkeep) {
                ofGroup.accept(nowNs);
            }
        }
        Thread.interrupted();                            // only close() ends the thread
        transport.flush();
        if (work > 0) {
            place.onWork();
        }
        return work;
    }

    private void transferLeadership() {
        final List<Future<?>> transfers = new ArrayList<>();
        for (final RaftNode node : nodes) {
            if (node.role() == Role.LEADER) {
                transfers.add(node.transfer(0));
            }
        }
        final long beganNs = System.nanoTime();
        while (transfers.stream().anyMatch(transfer -> !transfer.isDone())
                && System.nanoTime() - beganNs < transferNs) {
            idle.idle(runAll());
        }
    }

    /** Tells the loop to end, and does not wait for it. */
    public void beginClose() {
        isClosed = true;
    }

    @Override
    public void close() {
        beginClose();
        standIn.awaitEnd(thread);
    }
}
