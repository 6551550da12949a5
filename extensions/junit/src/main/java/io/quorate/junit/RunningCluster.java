package io.quorate.junit;

import io.quorate.client.QuorateClient;
import io.quorate.internal.node.member.Destination;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeCounter;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import io.quorate.typed.Codec;
import io.quorate.typed.TypedClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/** The members, client and directory of a {@link TestCluster}, from its start to its end. */
final class RunningCluster<M extends StateMachine> implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long LOOK_NS = 1_000_000;

    private final ClusterConfig config;
    private final Path directory;
    private final Partition partition = new Partition();
    private final List<TestMember<M>> members = new ArrayList<>();
    private final Map<Codec, TypedClient> typed = new HashMap<>();
    private QuorateClient client;                        // null until it is asked for

    private RunningCluster(final ClusterConfig config) {
        this.config = config;
        try {
            directory = Files.createTempDirectory("quorate-test");
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create a directory in java.io.tmpdir", e);
        }
    }

    /** Starts all members, and waits until each has the first leader's first entry. */
    static <M extends StateMachine> RunningCluster<M> start(final int size,
            final IntFunction<M> stateMachines, final List<UnaryOperator<ClusterConfig>> settings) {
        ClusterConfig config = ClusterConfig
                .of(ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE),
                        FreePorts.members(size).stream().map(Peer::address).toArray(String[]::new))
                .storage("mapped").durability(Durability.PAGE_CACHE).set("segment", "8MiB");
        for (final UnaryOperator<ClusterConfig> setting : settings) {
            config = setting.apply(config);
        }
        final RunningCluster<M> cluster = new RunningCluster<>(config);
        try {
            for (int id = 1; id <= size; id++) {
                cluster.members.add(new TestMember<>(
                        config.node(id).directory(cluster.directory.resolve("member-" + id))
                                .bootstrap(true).build(),
                        stateMachines, cluster.partition));
            }
            cluster.awaitApplied();
        } catch (final RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    ClusterConfig config() {
        return config;
    }

    QuorateClient client() {
        if (client == null) {
            client = QuorateClient.connect(config);
        }
        return client;
    }

    TypedClient client(final Codec codec) {
        return typed.computeIfAbsent(codec, absent -> TypedClient.of(client(), codec));
    }

    TestMember<M> member(final int id) {
        if (id < 1 || id > members.size()) {
            throw new IllegalArgumentException("there is no member " + id + "; choose from 1 to "
                    + members.size());
        }
        return members.get(id - 1);
    }

    void partition(final int... ids) {
        partition.cutOff(IntStream.of(ids).mapToObj(id -> member(id).id())
                .collect(Collectors.toUnmodifiableSet()));
    }

    int leader() {
        return await("a leader", this::currentLeader);
    }

    /** The id of the leader; 0 if there is none. */
    private int currentLeader() {
        return members.stream().filter(this::isFollowedByMajority).mapToInt(TestMember::id)
                .findFirst().orElse(0);
    }

    private boolean isFollowedByMajority(final TestMember<M> leader) {
        if (leader.node().role() != Role.LEADER) {
            return false;
        }
        final List<Integer> voters = leader.node().membership().configuration().members().stream()
                .filter(Configuration.Member::isVoter).map(Configuration.Member::id).toList();
        return 2 * reachedBy(leader.id()).stream().filter(member -> voters.contains(member.id())
                && member.node().leaderId() == leader.id()).count() > voters.size();
    }

    /**
     * Returns the running members in the configuration of member {@code id} that are on its side of
     * the partition.
     */
    private List<TestMember<M>> reachedBy(final int id) {
        final Configuration known = member(id).node().membership().configuration();
        return members.stream().filter(other -> other.node().isRunning()
                && known.member(other.id()) != null && partition.connects(id, other.id())).toList();
    }

    void awaitApplied() {
        final long[] lastIndex = new long[members.size() + 1];       // by the id of a leader
        await("all members to apply the leader's log", () -> {
            final int leader = currentLeader();
            if (leader == 0) {
                return 0;
            }
            if (lastIndex[leader] == 0) {
                lastIndex[leader] = member(leader).counter(NodeCounter.LAST_INDEX);
            }
            final long wanted = Math.max(1, lastIndex[leader]);
            final List<TestMember<M>> behind = reachedBy(leader).stream()
                    .filter(member -> member.counter(NodeCounter.APPLIED_INDEX) < wanted).toList();
            behind.forEach(member -> member.node().thread().check());
            return behind.isEmpty() ? leader : 0;
        });
    }

    /**
     * Polls {@code looking} until its value is not 0, and returns that value; fails after a
     * timeout.
     */
    private int await(final String what, final IntSupplier looking) {
        final long startNs = System.nanoTime();
        int found = looking.getAsInt();
        while (found == 0) {
            requireNoFailure();
            Destination.guard(this::destination, true).check();
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                throw new AssertionError("timed out after " + TIMEOUT.toSeconds() + " s waiting"
                        + " for " + what
                        + members.stream().map(member -> "\n" + member.node().explain())
                                .collect(Collectors.joining()));
            }
            LockSupport.parkNanos(LOOK_NS);
            found = looking.getAsInt();
        }
        return found;
    }

    private Destination destination() {
        return Destination.of(members.stream().map(member -> member.node().thread()).toList());
    }

    /** Throws the failure of a member that has stopped by itself. Each failure is thrown once. */
    void requireNoFailure() {
        members.forEach(TestMember::requireNoFailure);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(client);
        members.forEach(TestMember::kill);
        IoUtil.delete(directory.toFile(), true);
    }
}
