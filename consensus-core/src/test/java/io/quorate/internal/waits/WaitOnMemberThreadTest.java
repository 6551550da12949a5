package io.quorate.internal.waits;

import static io.quorate.internal.waits.TaskMachine.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.LogLines;
import io.quorate.backup.Backup;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.member.Destination;
import io.quorate.node.ClusterConfig;
import io.quorate.node.LocalCluster;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.raft.Role;
import io.quorate.typed.Codec;
import io.quorate.typed.Command;
import io.quorate.typed.TypedClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Which waits a state machine is refused, and which it is allowed. */
@Timeout(120)
class WaitOnMemberThreadTest {
    private static final byte[] BYTE = {0};

    private final ClusterConfig alone =
            ClusterConfig.of(ThreadLocalRandom.current().nextLong(1, 1L << 42), "")
                    .transport("loopback").storage("memory");
    private final List<TaskMachine> machines =
            List.of(new TaskMachine(), new TaskMachine(), new TaskMachine());
    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(open);
    }

    private <T extends AutoCloseable> T opened(final T resource) {
        open.add(0, resource);
        return resource;
    }

    record Ping() implements Command<Void> {
    }

    private LocalCluster launch(final int size) {
        final LocalCluster cluster = opened(LocalCluster.launch(size, id -> machines.get(id - 1)));
        Await.until("all members to apply an entry", () -> IntStream.rangeClosed(1, size)
                .allMatch(id -> cluster.node(id).counters().get(NodeCounter.APPLIED_INDEX) > 0));
        return cluster;
    }

    /** Passes the id of a member in that role to code on its thread, where it keeps the role. */
    private void runOn(final Role role, final LocalCluster cluster, final IntConsumer code) {
        final AtomicBoolean hasRun = new AtomicBoolean();
        Await.until("a " + role, () -> {
            for (int member = cluster.size(); member > 0 && !hasRun.get(); member--) {
                final int id = member;
                machines.get(id - 1).start(cluster.node(id), () -> {
                    if (cluster.node(id).role() == role) {
                        hasRun.set(true);
                        code.accept(id);
                    }
                }).join();
            }
            return hasRun.get();
        });
    }

    @Test
    void everyKindOfWaitForTheOnlyMemberIsRefused(@TempDir final Path directory) {
        final TaskMachine machine = machines.get(0);
        final RaftNode node =
                opened(RaftNode.launch(alone.node(1).bootstrap(true).build(), machine));
        final QuorateClient client = opened(QuorateClient.connect(alone));
        final List<Executable> waits = List.of(() -> client.submit(BYTE).join(),
                () -> client.submit(BYTE).thenApply(Reply::text).copy().get(),
                () -> client.read(ReadLevel.LOCAL, BYTE).get(1, TimeUnit.DAYS),
                () -> client.status().join(), () -> client.upgrade().join(),
                () -> TypedClient.of(client, Codec.records()).submit(new Ping()).join(),
                () -> Backup.at(directory.resolve("backup")).save(client),
                () -> node.caller().call(BYTE, Await.TIMEOUT),
                () -> node.caller().read(ReadLevel.LOCAL, BYTE, Await.TIMEOUT),
                () -> node.change(node.membership().change()).join(),
                () -> node.transfer(0).thenRun(() -> {}).join(), () -> node.found().get(),
                () -> node.upgrade().join());
        final Runnable all =
                () -> waits.forEach(wait -> assertRefused("this thread runs member 1 of", wait));

        machine.start(node, all).join();         // before the client knows the cluster's identity
        assertEquals(Outcome.COMMITTED, client.submit(BYTE).join().outcome());
        machine.start(node, all).join();
    }

    @Test
    void ofThreeMembersAFollowerMayWaitForACommandButNotTheLeader() {
        final LocalCluster cluster = launch(3);
        final QuorateClient client = opened(QuorateClient.of(cluster));
        client.submit(BYTE).join();

        try (LogLines log = LogLines.of("io.quorate.node")) {
            runOn(Role.FOLLOWER, cluster, id -> client.submit(BYTE).join());
            assertTrue(log.lines().toString().contains("waits for its own cluster"));
        }
        runOn(Role.LEADER, cluster, id -> {
            assertRefused("runs member " + id, () -> client.submit(BYTE).join());
            assertRefused("runs member " + id,
                    () -> client.members().thenCompose(members -> client.submit(BYTE)).join());
            assertRefused("runs member " + id, () -> cluster.call(BYTE, Await.TIMEOUT));
        });
    }

    @Test
    void ofTwoMembersAFollowerMayWaitForTheOthersStatusButNotForACommand() {
        final LocalCluster cluster = launch(2);

        runOn(Role.FOLLOWER, cluster, id -> {
            final QuorateClient other =
                    opened(QuorateClient.builder(1).connect(Map.of(3 - id, cluster.node(3 - id))));
            assertEquals(3 - id, other.status().join().id());
            assertRefused("runs member " + id, () -> other.submit(BYTE).join());
        });
    }

    @Test
    void aLeaderMayWaitForAnotherClusterAndForACallThatHasEnded() {
        final QuorateClient other =
                opened(QuorateClient.of(opened(LocalCluster.launch(1, id -> new TaskMachine()))));
        final LocalCluster cluster = launch(1);
        final QuorateClient own = opened(QuorateClient.of(cluster));
        final CompletableFuture<Reply> ended = own.submit(BYTE);
        final Executor later = CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS);
        ended.join();

        runOn(Role.LEADER, cluster, id -> {
            other.submit(BYTE).join();
            ended.thenApplyAsync(Reply::text, later).join();
            ended.thenCompose(reply -> CompletableFuture.supplyAsync(reply::text, later)).join();
            assertRefused("runs member", () -> ended.thenCompose(reply -> own.submit(BYTE)).join());
        });
    }

    @Test
    void aClusterWithTheSameIdAtOtherAddressesIsAnotherCluster() {
        final NodeConfig config = alone.node(1).bootstrap(true).build();
        final RaftNode node = opened(RaftNode.launch(config, machines.get(0)));
        final Destination other = new Destination(config.clusterId(), 0, Map.of(1, "other:1"));

        machines.get(0).start(node, Destination.guard(() -> other, true)::check).join();
    }

    @Test
    void membersThatCloseTheirClusterTogetherDoNotWaitForEachOther() {
        final LocalCluster cluster = launch(2);
        final AtomicInteger arrived = new AtomicInteger();
        final Runnable close = () -> {
            arrived.incrementAndGet();
            Await.until("the other thread", () -> arrived.get() == 2);
            cluster.close();
        };

        CompletableFuture.allOf(machines.get(0).start(cluster.node(1), close),
                machines.get(1).start(cluster.node(2), close)).join();

        Await.until("the end", () -> !cluster.node(1).isRunning() && !cluster.node(2).isRunning());
    }
}
