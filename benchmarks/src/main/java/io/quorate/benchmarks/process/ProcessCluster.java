package io.quorate.benchmarks.process;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.benchmarks.cluster.RaftGroupView;
import io.quorate.benchmarks.cluster.ShardRoutingClient;
import io.quorate.benchmarks.cluster.TransferInjector;
import io.quorate.benchmarks.network.DistantClient;
import io.quorate.benchmarks.relay.Relay;
import io.quorate.client.ClientBuilder;
import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.operator.AdminClient;
import io.quorate.node.ClientConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.results.network.Network;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.client.RemoteCluster;
import io.quorate.shard.ShardedClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Runs a cluster as processes, each on its {@link Host}, started like {@code quorate node}. Faults
 * are signals, faked clocks, a relay that loses datagrams, and lost files; members are
 * observed by the counters that they publish. The same relay adds the plan's network. The processes
 * end when this is closed, or at the latest with this JVM.
 */
public final class ProcessCluster implements ClusterUnderTest {
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final ProcessClusterPlan plan;
    private final List<Host> hosts;
    private final List<Integer> ports;
    private final TempDataDirectory temporary;               // null if the plan names a directory
    private final List<MemberProcess> members = new ArrayList<>();
    private final SplittableRandom seeds;                // of the relay and of each client
    private RemoteCluster remote;
    private Relay relay;                                 // null where members meet directly
    private TransferInjector operator;                        // null unless transfers are planned
    private boolean isClosed;

    /**
     * Starts the members, and waits for nothing.
     *
     * @throws BadInputException if the settings are wrong, or this host can't have a relay
     */
    public ProcessCluster(final ProcessClusterPlan plan) {
        this.plan = plan;
        seeds = new SplittableRandom(plan.seed);
        hosts = IntStream.rangeClosed(1, plan.members()).mapToObj(plan::host).toList();
        ports = hosts.stream().map(host -> host.freePorts(1).get(0)).toList();
        temporary = plan.directory != null ? null
                : TempDataDirectory.in(TempDataDirectory.parent(""), "processes");
        try {
            start(temporary == null ? plan.directory : temporary.path());
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    private void start(final Path parent) {
        plan.writeKeys(parent);
        remote = RemoteCluster.of(DirectoryTree.write(parent.resolve("client.properties"),
                plan.clientFile(this::address)));
        final boolean strikesLinks =
                Stream.of(Fault.values()).filter(Fault::strikesLinks).anyMatch(plan.isPlanned);
        relay = strikesLinks || !plan.network.isNone() ? relay() : null;
        for (int id = 1; id <= plan.members(); id++) {
            final Host host = hosts.get(id - 1);
            members.add(
                    new MemberProcess(id, host, host.directory(parent), plan, plan.flags(host)));
            if (relay != null) {
                member(id).resolveNamesBy(relay.hosts(id));
            }
            member(id).configure(plan.memberFile(id, "bootstrap", this::addressForMembers));
        }
        members.forEach(MemberProcess::start);
        if (plan.isPlanned.test(Fault.TRANSFER)) {
            operator = new TransferInjector(
                    connect(client().callTimeout(TransferInjector.TIMEOUT).inline()));
        }
    }

    private Relay relay() {
        try {
            return new Relay(IntStream.range(0, ports.size())
                    .mapToObj(i -> new InetSocketAddress(hosts.get(i).address(), ports.get(i)))
                    .toList(), NodeConfig.loadCluster(remote.file()), plan.network,
                    seeds.nextLong());
        } catch (final IOException e) {
            throw new BadInputException("cannot cut or delay the links between processes, because"
                    + " this host cannot listen on loopback addresses such as 127.8.1.2 (Linux"
                    + " can): leave out " + (plan.network.isNone() ? "--processes" : "the network"),
                    e);
        }
    }

    private String address(final int id) {
        return hosts.get(id - 1).address() + ":" + ports.get(id - 1);
    }

    private String addressForMembers(final int id) {
        return relay == null ? address(id) : relay.address(id);
    }

    /** The members, in the order of their ids. */
    public List<MemberProcess> members() {
        return members;
    }

    /** The member of that id, from 1. */
    public MemberProcess member(final int id) {
        return members.get(id - 1);
    }

    /**
     * Returns the connection details for clients; their {@code file()} is for
     * {@code quorate client}. They lead to the members directly, past the plan's network.
     */
    public RemoteCluster remote() {
        return remote;
    }

    @Override
    public String label() {
        return members.size() + " processes over " + remote.transport()
                + (relay == null ? "" : " and a relay") + plan.describeJvm();
    }

    @Override
    public void turn(final boolean isIdle) {
        if (operator != null) {
            operator.turn();
        }
        if (isIdle) {
            verify();
            LockSupport.parkNanos(IDLE_NS);
        }
    }

    @Override
    public boolean runs(final int id) {
        return member(id).runs();
    }

    @Override
    public long counter(final int id, final NodeCounter counter) {
        return member(id).counter(counter);
    }

    @Override
    public List<RaftGroupView> groups() {
        return IntStream.range(0, plan.shards())
                .<RaftGroupView>mapToObj(shard -> new Shard(members, shard)).toList();
    }

    /** What the members publish about one shard. */
    private record Shard(List<MemberProcess> members, int shard) implements RaftGroupView {
        @Override
        public boolean runs(final int id) {
            return members.get(id - 1).runs();
        }

        @Override
        public long counter(final int id, final NodeCounter counter) {
            return members.get(id - 1).counter(shard, counter);
        }
    }

    /**
     * Returns the id of the newest term's leader, of the first shard if there are several; 0 for
     * none.
     */
    public int leaderId() {
        return IntStream.rangeClosed(1, members.size()).filter(id -> member(id).leads()).boxed()
                .max(Comparator.comparingLong(id -> counter(id, NodeCounter.TERM))).orElse(0);
    }

    /** Waits until a member leads, and returns it. */
    public MemberProcess awaitLeader() {
        final int[] leader = {0};
        await("a leader is elected", () -> (leader[0] = leaderId()) != 0);
        return member(leader[0]);
    }

    /**
     * Makes the member lead that is nearest to the client, unless the leader is as near. Otherwise
     * the first election would decide whether a commit takes one round trip or two.
     */
    public void leadNearClient() {
        final Comparator<Integer> byDistance =
                Comparator.comparingLong(id -> plan.network.link(Network.CLIENT, id).roundTripNs());
        final int nearest = IntStream.rangeClosed(1, members.size()).boxed().min(byDistance).get();
        if (byDistance.compare(members.indexOf(awaitLeader()) + 1, nearest) > 0) {
            try (QuorateClient client = connect(client().callTimeout(plan.timeout))) {
                await("member " + nearest + " leads", () -> leaderId() == nearest
                        || client.transfer(nearest).handle((reply, refused) -> false).join());
            }
        }
    }

    /**
     * Waits until all members follow the leader, have applied what it had committed, and are at
     * rest. A member that has just started still compiles its code, which slows the others. One at
     * rest uses less than 5 % of a processor, or with short intervals more, but hardly compiles.
     */
    public void awaitRest() {
        final long committed = awaitLeader().counter(NodeCounter.COMMIT_INDEX);
        await("all members have applied what was committed",
                () -> members.stream().allMatch(member -> member.runs()
                        && member.counter(NodeCounter.LEADER) != 0
                        && member.counter(NodeCounter.APPLIED_INDEX) >= committed));
        await("all members are idle", () -> {
            final ProcessCpuTime time = ProcessCpuTime.ofBusiest(this, SECOND_NS);
            return time.allNs() < SECOND_NS / 20 || time.compilerNs() < time.otherNs() / 10;
        });
    }

    /**
     * Waits for a condition.
     *
     * @throws IllegalStateException if the plan's timeout is over, or a member has ended by itself
     */
    public void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + plan.timeout.toNanos();
        while (!condition.getAsBoolean()) {
            turn(true);
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("timed out after " + plan.timeout.toSeconds()
                        + " s waiting until " + what + "; " + members);
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    /** How long anything may take, as the plan says. */
    public Duration timeout() {
        return plan.timeout;
    }

    @Override
    public void strike(final int id, final Fault fault, final FaultStrength by, final long forNs) {
        final MemberProcess member = member(id);
        if ((fault.strikesLinks() || fault.isMomentary()) && !plan.isPlanned.test(fault)) {
            throw fault.impossibleIn("processes whose plan does not name it");
        }
        switch (fault) {
            case CRASH, KILL9 -> member.kill();
            case PAUSE -> member.pause(true);
            case PARTITION, ONE_WAY, ONE_WAY_OUT, LOSSY_LINK ->
                relay.lose(id, fault.sentLoss(by), fault.receivedLoss(by));
            case SLOW_NODE -> member.throttle().ifPresent(throttle -> throttle.slow(by.byNs()));
            case CLOCK_STEP -> member.stepClock(by.byNs());
            case TRANSFER -> operator.transfer();
            case REPLACED_DISK -> member.loseDisk();
            case RESTORED_COPY -> member.restoreCopy();
            case DISK_STALL -> throw fault.impossibleIn("a process");
        }
    }

    @Override
    public void mend(final int id, final Fault fault) {
        if (isClosed) {
            return;                                      // nothing is started again
        }
        switch (fault) {
            case CRASH, KILL9, RESTORED_COPY -> member(id).start();
            case PAUSE -> member(id).pause(false);
            case PARTITION, ONE_WAY, ONE_WAY_OUT, LOSSY_LINK -> relay.lose(id, 0, 0);
            case SLOW_NODE -> member(id).throttle().ifPresent(throttle -> throttle.slow(0));
            case REPLACED_DISK -> addAgain(id);
            case CLOCK_STEP, TRANSFER, DISK_STALL -> {
                // over at once, or never begun
            }
        }
    }

    /**
     * Removes and re-adds a voter that has lost its disk, by docs/operate/change.md#replace-a-disk.
     */
    private void addAgain(final int id) {
        changeMembers("member " + id + " is removed", change -> change.remove(id));
        member(id).configure(plan.memberFile(id, "join", this::addressForMembers));
        member(id).start();
        changeMembers("member " + id + " is added again",
                change -> change.add(id, MemberRole.VOTER, addressForMembers(id)));
    }

    /** Also outlasts refusals that another fault causes, such as a voter that is still starting. */
    private void changeMembers(final String what, final UnaryOperator<MembershipChange> wanted) {
        final long beganNs = System.nanoTime();
        try (QuorateClient client = connect(client().callTimeout(plan.timeout))) {
            while (true) {
                try {
                    new AdminClient(client).change(wanted);
                    return;
                } catch (final ClientException e) {
                    verify();
                    if (System.nanoTime() - beganNs > plan.timeout.toNanos()) {
                        throw new IllegalStateException("timed out after "
                                + plan.timeout.toSeconds() + " s waiting until " + what + "; "
                                + members + "; " + e.getMessage(), e);
                    }
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
                }
            }
        }
    }

    @Override
    public ClientBuilder client() {
        if (plan.network.client().isEmpty()) {
            return direct(remote.client());
        }
        final ClientConfig config = clientConfig();
        return direct(ShardedClient.builder(config, 0)
                .link(plan.shards() == 1 ? config.link() : NodeConfig.Wire.NO_LINK));
    }

    /** Returns the configuration of one more client, at its site if the network gives it one. */
    private ClientConfig clientConfig() {
        final ClientConfig bare = NodeConfig.loadCluster(remote.file());
        return plan.network.client().isEmpty() ? bare
                : DistantClient.over(plan.network, seeds.nextLong(), bare);
    }

    @Override
    public QuorateClient connect(final ClientBuilder builder) {
        return RemoteCluster.connect(direct(builder), remote.members());
    }

    /**
     * Restricts a client to its configured addresses if there is a relay. The log then holds host
     * names that only members can resolve.
     */
    private ClientBuilder direct(final ClientBuilder builder) {
        return relay == null ? builder : builder.onlyListedMembers();
    }

    @Override
    public ShardRoutingClient clients(final UnaryOperator<ClientBuilder> settings) {
        return plan.shards() == 1 ? ClusterUnderTest.super.clients(settings)
                : ShardRoutingClient.of(connectToShards(settings), plan.shards());
    }

    /** Connects a client of all shards, which has a thread of its own. */
    public ShardedClient connectToShards(final UnaryOperator<ClientBuilder> settings) {
        return ShardedClient.connect(clientConfig(), builder -> direct(settings.apply(builder)));
    }

    /** Throws if a member's process or the relay has failed; compares no states. */
    @Override
    public void verify() {
        members.forEach(MemberProcess::checkFailure);
        if (relay != null) {
            relay.requireRuns();
        }
    }

    /**
     * Waits until all members have applied the same entries. Call it after a load, because one that
     * went on without a member was that of a smaller cluster.
     */
    public void awaitCaughtUp() {
        verify();
        await("all members have caught up with the load", () -> members.stream()
                .mapToLong(member -> member.counter(NodeCounter.APPLIED_INDEX)).distinct()
                .count() == 1);
    }

    @Override
    public void close() {
        isClosed = true;
        members.forEach(MemberProcess::kill);
        CloseHelper.closeAll(this::awaitEnd, relay, operator, temporary);
    }

    private void awaitEnd() {
        members.forEach(MemberProcess::awaitEnd);
        members.stream().filter(member -> temporary != null && !member.host().isThisMachine())
                .forEach(member -> member.host().remove(member.directory().getParent()));
    }
}
