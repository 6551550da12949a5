package io.quorate.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.benchmarks.scenario.Scenario;
import io.quorate.benchmarks.scenario.ScenarioClusterFactory;
import io.quorate.benchmarks.scenario.ScenarioFinder;
import io.quorate.benchmarks.scenario.ScenarioRun;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.server.NearbyCluster;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.client.RemoteCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What drives the benchmarks of clusters that run elsewhere, and three members. */
@Timeout(120)
class RemoteTargetsTest {
    private static final int PAYLOAD = 32;
    private static final int COMMANDS = 1000;

    private static NearbyCluster members;

    @TempDir
    static Path directory;

    @BeforeAll
    static void launch() throws IOException {
        members = new NearbyCluster(directory);
    }

    @AfterAll
    static void close() {
        members.close();
    }

    @Test
    void whatWasPutLastIsReadBack() {
        try (PutLoadTarget target = new PutLoadTarget(members.known(), 64, PAYLOAD)) {
            final ClosedLoop loop = new ClosedLoop(target, 64, PAYLOAD);
            loop.complete(COMMANDS);
            loop.drain();

            assertEquals(loop.offered(), target.completed());
            target.verify();
        }
    }

    @Test
    void aValueThatIsNotThereIsABreachOfSafety() {
        try (PutLoadTarget target = new PutLoadTarget(members.known(), 64, PAYLOAD)) {
            // The value ends within its number, so no read finds the command, before or after it.
            assertTrue(target.offer(new UnsafeBuffer(new byte[PAYLOAD]), 0, 1));

            assertTrue(assertThrows(SafetyViolation.class, target::verify).getMessage()
                    .startsWith("command 0 was acknowledged as committed, but a later read"
                            + " returned"));
        }
    }

    @Test
    void readsAreAnsweredByTheLeaderAndByEachMemberThatIsNamed() {
        for (int member = 0; member <= 3; member++) {
            try (GetLoadTarget target =
                    new GetLoadTarget(members.known(), ReadLevel.LINEARIZABLE, member, 4096)) {
                final ClosedLoop loop = new ClosedLoop(target, 16, ClosedLoop.PAYLOAD_MIN);
                loop.complete(COMMANDS);
                loop.drain();

                assertEquals(loop.offered(), target.completed());
            }
        }
    }

    @Test
    void readsLeaveTheKeysOfUsersAlone() {
        final RemoteCluster cluster = members.known();
        try (QuorateClient user = RemoteCluster.connect(cluster.client(), cluster.members())) {
            user.submit(KeyValue.put("bench", "precious")).join();

            new GetLoadTarget(cluster, ReadLevel.LOCAL, 0, 1).close();

            assertEquals("precious", get(user, "bench"));
        }
    }

    @Test
    void aChangeOfTheLeaderFailsTheMeasurement() {
        final RemoteCluster cluster = members.known();
        try (QuorateClient user = RemoteCluster.connect(cluster.client(), cluster.members());
                PutLoadTarget target = new PutLoadTarget(cluster, 1, PAYLOAD)) {
            new ClosedLoop(target, 1, PAYLOAD).complete(1);
            target.noteLeader();
            target.requireSameLeader();

            user.transfer(0).join();

            assertTrue(assertThrows(IllegalStateException.class, target::requireSameLeader)
                    .getMessage().startsWith("the cluster has lost its leader"));
        }
    }

    @Test
    void readsForTheLeaderFollowItToAnotherMember() {
        final RemoteCluster cluster = members.known();
        try (QuorateClient user = RemoteCluster.connect(cluster.client(), cluster.members());
                GetLoadTarget target = new GetLoadTarget(cluster, ReadLevel.LOCAL, 0, 1)) {
            user.transfer(0).join();

            assertDoesNotThrow(target::noteLeader, "which it does at a follower");
        }
    }

    @Test
    void aScenarioLeavesTheKeysOfUsersAlone() throws IOException {
        final RemoteCluster cluster = members.known();
        final Scenario calm = ScenarioFinder.of(Files.writeString(directory.resolve("calm.toml"),
                "version = 1\nlength = \"1s\"").toString());
        try (QuorateClient user = RemoteCluster.connect(cluster.client(), cluster.members());
                ClusterUnderTest target = ScenarioClusterFactory.remote(calm, cluster, null)) {
            new ScenarioRun(calm, target).run();

            for (final String key : List.of("warm", "k1")) {
                assertNull(get(user, key), key);
                assertNotNull(get(user, "quorate-scenario/" + key), key);
            }
        }
    }

    private static String get(final QuorateClient user, final String key) {
        return KeyValue.text(user.read(ReadLevel.LINEARIZABLE, KeyValue.get(key)).join().bytes());
    }

    @Test
    void unknownMembersAndAMissingFileNameAreRefused() {
        assertTrue(assertThrows(IllegalArgumentException.class,
                () -> new GetLoadTarget(members.known(), ReadLevel.LOCAL, 9, 1)).getMessage()
                .startsWith("member 9 is not listed in "));
        assertThrows(BadInputException.class, () -> ClientBenchmarkBase.cluster(""));
        assertThrows(IllegalArgumentException.class,
                () -> new PutLoadTarget(members.known(), 1025, PAYLOAD));
    }
}
