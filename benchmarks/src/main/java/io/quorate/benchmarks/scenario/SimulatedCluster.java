package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.benchmarks.cluster.RaftGroupView;
import io.quorate.benchmarks.cluster.ShardRoutingClient;
import io.quorate.benchmarks.network.Arrivals;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.internal.shard.ShardConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.sim.Rehearsal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Runs a scenario in the simulator: in virtual time, and the same for the same seed. Each shard is
 * a simulated cluster of its own. All of them have the same time, and each fault strikes a member
 * in all of them at once.
 */
final class SimulatedCluster implements ClusterUnderTest {
    private static final long TURN_NS = 50_000;

    private final int members;
    private int earlierClients;
    private final List<SimulatedGroup> groups = new ArrayList<>();   // by shard
    private final Set<Integer> standing = new HashSet<>();

    SimulatedCluster(final Scenario scenario, final long seed, final String replay) {
        members = scenario.members();
        final NodeConfig node = scenario.config();
        for (int shard = 0; shard < node.shards(); shard++) {
            final Rehearsal rehearsal = new Rehearsal(seed + shard, config(node, shard),
                    scenario.load()::store, replay);
            final Arrivals arrivals = new Arrivals(scenario.network(), ~(seed + shard));
            rehearsal.delay((from, to, length) ->
                    arrivals.ofMessage(from, to, length, rehearsal.nowNs()) - rehearsal.nowNs());
            groups.add(new SimulatedGroup(rehearsal));
        }
    }

    /**
     * Returns the settings of a shard's group, which detects lost processes by its node's links.
     */
    private static NodeConfig config(final NodeConfig node, final int shard) {
        final NodeConfig group = ShardConfig.of(node, shard);
        return new NodeConfig(group.clusterId(), group.memberId(), group.members(), group.roles(),
                group.timing(), group.disk(), node.wire(), group.limits(), group.snapshots(),
                group.health(), group.threading(), group.idle(), group.seed(), group.shards(),
                group.keyring());
    }

    @Override
    public String label() {
        return "virtual time";
    }

    @Override
    public long nowNs() {
        return groups.get(0).nowNs();
    }

    @Override
    public void turn(final boolean isIdle) {
        final long untilNs = nowNs() + TURN_NS;
        each(rehearsal -> rehearsal.passUntil(untilNs));
    }

    private void each(final Consumer<Rehearsal> action) {
        groups.forEach(group -> action.accept(group.rehearsal));
    }

    @Override
    public boolean runs(final int member) {
        return groups.get(0).runs(member);
    }

    @Override
    public long counter(final int member, final NodeCounter counter) {
        return groups.get(0).counter(member, counter);
    }

    @Override
    public long aheadNs(final int member) {
        return groups.get(0).aheadNs(member);
    }

    @Override
    public List<RaftGroupView> groups() {
        return List.copyOf(groups);
    }

    @Override
    public void strike(final int member, final Fault fault, final FaultStrength by,
            final long forNs) {
        if (fault == Fault.PAUSE) {
            standing.add(member);
        }
        each(rehearsal -> strike(rehearsal, member, fault, by, forNs));
    }

    private void strike(final Rehearsal rehearsal, final int member, final Fault fault,
            final FaultStrength by, final long forNs) {
        switch (fault) {
            case CRASH -> rehearsal.crash(member, true);
            case KILL9 -> rehearsal.crash(member, false);
            case PAUSE -> rehearsal.stand(member, forNs);
            case PARTITION, ONE_WAY, ONE_WAY_OUT, LOSSY_LINK ->
                lose(rehearsal, member, fault.sentLoss(by), fault.receivedLoss(by));
            case DISK_STALL -> rehearsal.stallDisk(member, forNs);
            case SLOW_NODE -> rehearsal.slow(member, by.byNs());
            case CLOCK_STEP -> rehearsal.stepClock(member, by.byNs());
            case TRANSFER -> rehearsal.transfer(member);
            case REPLACED_DISK, RESTORED_COPY -> throw fault.impossibleIn(label());
        }
    }

    /** Drops the given shares of the messages that a member sends and receives. */
    private void lose(final Rehearsal rehearsal, final int member, final double sentShare,
            final double receivedShare) {
        for (int other = 1; other <= members; other++) {
            if (other != member) {
                rehearsal.lose(member, other, sentShare);
                rehearsal.lose(other, member, receivedShare);
            }
        }
    }

    @Override
    public long startingNs() {
        return 0;
    }

    @Override
    public void mend(final int member, final Fault fault) {
        switch (fault) {
            case CRASH, KILL9 -> each(rehearsal -> rehearsal.start(member));
            case PARTITION, ONE_WAY, ONE_WAY_OUT, LOSSY_LINK ->
                each(rehearsal -> lose(rehearsal, member, 0, 0));
            case PAUSE, DISK_STALL, SLOW_NODE -> {
                standing.remove(member);
                each(rehearsal -> rehearsal.mend(member));
            }
            default -> {
                // over at once, or never begun
            }
        }
    }

    @Override
    public ClientBuilder client() {
        return QuorateClient.builder(Scenario.CLUSTER_ID);
    }

    @Override
    public QuorateClient connect(final ClientBuilder builder) {
        return connect(builder, groups.get(0).rehearsal);
    }

    private QuorateClient connect(final ClientBuilder builder, final Rehearsal rehearsal) {
        for (int id = 1; id <= members; id++) {
            builder.member(id, "");
        }
        return builder.connect(rehearsal.way(), rehearsal::nowNs);
    }

    @Override
    public ShardRoutingClient clients(final UnaryOperator<ClientBuilder> settings) {
        if (earlierClients++ > 0) {                      // their late replies share the channels
            final long quietNs = nowNs() + TimeUnit.SECONDS.toNanos(1);
            while (nowNs() - quietNs < 0) {
                turn(true);
            }
            groups.forEach(group -> group.rehearsal.way().close());
        }
        return ShardRoutingClient.inline(groups.stream()
                .map(group -> connect(settings.apply(client()), group.rehearsal)).toList());
    }

    /** Counts the runs instead of reading a clock, so that a seed always gives the same. */
    @Override
    public long firstNumber() {
        return earlierClients * 1_000_000_000L;
    }

    /** Runs one cycle and checks nothing more, as the simulator has already checked every event. */
    @Override
    public void verify() {
        turn(false);
    }

    @Override
    public void close() {
        // its time has ended
    }

    /** One shard's simulated cluster. */
    private final class SimulatedGroup implements RaftGroupView {
        private final Rehearsal rehearsal;

        SimulatedGroup(final Rehearsal rehearsal) {
            this.rehearsal = rehearsal;
        }

        @Override
        public long nowNs() {
            return rehearsal.nowNs();
        }

        @Override
        public boolean runs(final int member) {
            return rehearsal.isUp(member) && !standing.contains(member);
        }

        @Override
        public long counter(final int member, final NodeCounter counter) {
            return rehearsal.counters(member).get(counter);
        }

        @Override
        public long aheadNs(final int member) {
            return rehearsal.aheadNs(member);
        }
    }
}
