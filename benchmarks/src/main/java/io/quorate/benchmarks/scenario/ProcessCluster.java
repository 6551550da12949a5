package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.fault.Fault;
import io.quorate.benchmarks.fault.FaultStrength;
import io.quorate.benchmarks.relay.Relay;
import io.quorate.benchmarks.rig.DataDirectory;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.node.FreePorts;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.server.BadInputException;
import io.quorate.shard.ShardedClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Runs a scenario on processes of this host, started like {@code quorate node}. Faults are signals,
 * faked clocks and transfer requests; members are observed by their published counters. A relay is
 * between the members only if the scenario has faults of links. The processes end when this is
 * closed, or at the latest with this JVM.
 */
final class ProcessCluster implements ScenarioCluster {
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final DataDirectory directory;
    private final List<NodeProcess> members = new ArrayList<>();
    private final List<String> addresses;                // as clients reach members: directly
    private final Scenario scenario;
    private final NodeConfig.Wire wire;
    private final MemberJvm jvm;
    private final Relay relay;                           // null where they meet directly
    private final Path fakeTime;                         // null where no clock is stepped
    private final AdminClient operator;                     // null where no order is given
    private boolean isOver;                              // nothing is started again

    ProcessCluster(final Scenario scenario) {
        this.scenario = scenario;
        final List<Integer> ports = FreePorts.find(scenario.members());
        addresses = ports.stream().map(port -> "127.0.0.1:" + port).toList();
        wire = scenario.config().wire();
        jvm = scenario.jvm();
        relay = scenario.strikesLinks() ? relay(ports, scenario) : null;
        fakeTime = scenario.strikes(Fault.CLOCK_STEP) ? FakedWallClock.library() : null;
        directory = DataDirectory.in(DataDirectory.parent(""), "processes", this::end);
        try {
            for (int id = 1; id <= scenario.members(); id++) {
                members.add(member(scenario, id));
                start(id);
            }
            operator = scenario.strikes(Fault.TRANSFER) ? operator() : null;
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    private static Relay relay(final List<Integer> ports, final Scenario scenario) {
        try {
            return new Relay(ports, scenario.config().wire().hasLinks());
        } catch (final IOException e) {
            throw new BadInputException("the links between processes can't be struck on this host,"
                    + " as it lends no addresses such as 127.8.1.2 (Linux does): leave out"
                    + " --processes", e);
        }
    }

    private NodeProcess member(final Scenario scenario, final int id) {
        final List<String> known = relay == null ? addresses
                : IntStream.rangeClosed(1, scenario.members()).mapToObj(relay::address).toList();
        return new NodeProcess(scenario, id, directory.path(), known,
                relay == null ? null : relay.hosts(id), fakeTime);
    }

    private AdminClient operator() {
        return new AdminClient(connect(QuorateClient.builder(Scenario.CLUSTER_ID)
                .callTimeout(AdminClient.TIMEOUT).inline()));
    }

    @Override
    public String label() {
        return members.size() + " processes over " + wire.transport()
                + (relay == null ? "" : " and a relay")
                + (jvm.touchedBytes() == 0 ? "" : ", with " + (jvm.touchedBytes() >> 20)
                        + " MiB of heap touched in each")
                + (jvm.flags().isEmpty() ? "" : ", " + String.join(" ", jvm.flags()));
    }

    @Override
    public long nowNs() {
        return System.nanoTime();
    }

    @Override
    public void turn(final boolean isIdle) {
        if (operator != null) {
            operator.turn();
        }
        if (isIdle) {
            requireAsItShouldBe();
            LockSupport.parkNanos(IDLE_NS);
        }
    }

    @Override
    public boolean runs(final int id) {
        return members.get(id - 1).runs();
    }

    @Override
    public long counter(final int id, final NodeCounter counter) {
        return members.get(id - 1).counter(counter);
    }

    @Override
    public List<ObservedGroup> groups() {
        return IntStream.range(0, scenario.shards()).<ObservedGroup>mapToObj(Shard::new).toList();
    }

    /** What the members publish about one shard. */
    private final class Shard implements ObservedGroup {
        private final int shard;

        Shard(final int shard) {
            this.shard = shard;
        }

        @Override
        public long nowNs() {
            return ProcessCluster.this.nowNs();
        }

        @Override
        public boolean runs(final int id) {
            return ProcessCluster.this.runs(id);
        }

        @Override
        public long counter(final int id, final NodeCounter counter) {
            return members.get(id - 1).counter(shard, counter);
        }
    }

    private void requireAsItShouldBe() {
        members.forEach(NodeProcess::requireAsItShouldBe);
        if (relay != null) {
            relay.requireRuns();
        }
    }

    @Override
    public void strike(final int id, final Fault fault, final FaultStrength by, final long forNs) {
        switch (fault) {
            case CRASH, KILL9 -> members.get(id - 1).kill();
            case PAUSE -> members.get(id - 1).stand(true);
            case PARTITION -> relay.lose(id, 1, 1);
            case ONE_WAY -> relay.lose(id, 1, 0);
            case LOSSY_LINK -> relay.lose(id, by.share(), by.share());
            case SLOW_NODE -> members.get(id - 1).slow(by.byNs());
            case CLOCK_STEP -> members.get(id - 1).stepClock(by.byNs());
            case TRANSFER -> operator.transfer();
            case DISK_STALL -> throw new IllegalStateException("it was not refused in time");
        }
    }

    @Override
    public void mend(final int id, final Fault fault) {
        switch (fault) {
            case CRASH, KILL9 -> start(id);
            case PAUSE -> members.get(id - 1).stand(false);
            case PARTITION, ONE_WAY, LOSSY_LINK -> relay.lose(id, 0, 0);
            case SLOW_NODE -> members.get(id - 1).slow(0);
            case CLOCK_STEP, TRANSFER, DISK_STALL -> {
                // over at once, or never begun
            }
        }
    }

    @Override
    public QuorateClient connect(final ClientBuilder builder) {
        for (int id = 1; id <= members.size(); id++) {
            builder.member(id, addresses.get(id - 1));
        }
        wire.options().forEach(builder::option);
        // The log may have the names of the relay, which only the members can resolve.
        return builder.transport(wire.transport()).link(wire.link()).onlyListedMembers().connect();
    }

    @Override
    public ShardClients clients(final UnaryOperator<ClientBuilder> settings) {
        if (scenario.shards() == 1) {
            return ScenarioCluster.super.clients(settings);
        }
        final NodeConfig cluster =
                scenario.config(1, directory.path(), id -> addresses.get(id - 1)).build();
        return ShardClients.of(ShardedClient.connect(cluster,
                builder -> settings.apply(builder).onlyListedMembers()), scenario.shards());
    }

    /**
     * Does nothing: the members' states are not accessible, and the written values were read back.
     */
    @Override
    public void verify() {
        requireAsItShouldBe();
    }

    private synchronized void start(final int id) {
        if (!isOver) {
            members.get(id - 1).start();
        }
    }

    private synchronized void end() {
        isOver = true;
        members.forEach(NodeProcess::kill);
        members.forEach(NodeProcess::awaitEnd);
        if (relay != null) {
            relay.close();
        }
    }

    @Override
    public void close() {
        end();
        if (operator != null) {
            operator.close();
        }
        directory.close();
    }
}
