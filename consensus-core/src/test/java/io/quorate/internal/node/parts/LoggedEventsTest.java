package io.quorate.internal.node.parts;

import static io.quorate.node.InlineCluster.MAX_ENTRY;
import static io.quorate.node.InlineCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.node.CellMachine;
import io.quorate.node.Client;
import io.quorate.node.ClusterHealth;
import io.quorate.node.HealthLimits;
import io.quorate.node.InlineCluster;
import io.quorate.node.SlowDisk;
import io.quorate.node.SnapshotPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What running members log about refusals, snapshots and health. */
class LoggedEventsTest {
    private static final String SNAPSHOTS = ".* a snapshot .*";

    private static void commit(final InlineCluster cluster, final int commands) {
        final Client client = new Client(cluster.lead(), 1);
        for (int i = 1; i <= commands; i++) {
            client.submit(i, "command " + i);
            final int answered = i;
            cluster.runUntil(() -> client.answers().size() == answered);
        }
    }

    @Test
    void refusalsAreLoggedOnceASecond() {
        try (InlineCluster cluster = InlineCluster.of(1)
                .equip((node, _) -> node.heap = new HeapGauge(() -> 950, 1000, 95))) {
            final Client client = new Client(cluster.lead(), 128);
            for (int i = 0; i < 100; i++) {
                client.submit(i, "command");
                if (i % 5 == 4) {
                    cluster.run(100 * MS);
                }
            }
            final String line = "WARNING is overloaded and refused %d requests because of"
                    + " breaker.heap (950 bytes in use)";
            assertEquals(List.of(line.replace("%d", "5"), line.replace("%d", "50")),
                    cluster.logged("WARNING .*"));
        }
    }

    @Test
    void aSnapshotIsLoggedAsTakenOrReceivedAndNotAgainAfterARestart() {
        try (InlineCluster cluster = new InlineCluster(3, _ -> new CellMachine(),
                _ -> new MemoryLog(1024, MAX_ENTRY), 64, new SnapshotPolicy(0, 0, 0, 0))) {
            final NodeAgent leader = cluster.lead();
            final int away = cluster.id(cluster.aFollower());
            cluster.node(away).onClose();
            commit(cluster, 100);
            final String which = " a snapshot up to entry " + leader.appliedIndex();
            leader.takeSnapshot();
            cluster.runUntil(() -> cluster.log(cluster.id(leader)).firstIndex() > 20);
            cluster.start(away);
            cluster.lead();
            cluster.node(away).onClose();
            cluster.start(away);
            cluster.lead();
            assertEquals(List.of("INFO has taken" + which),
                    cluster.logged(cluster.id(leader), SNAPSHOTS));
            assertEquals(List.of("INFO has received" + which), cluster.logged(away, SNAPSHOTS));
        }
    }

    @Test
    void healthIsLoggedWhenItChanges() {
        final SlowDisk disk = new SlowDisk(new MemoryLog(1 << 20, MAX_ENTRY));
        try (InlineCluster cluster = new InlineCluster(1, _ -> InlineCluster.ECHO, _ -> disk, 64)
                .equip((node, _) -> node.health = HealthLimits.of(100 * MS, 200 * MS))) {
            final Client client = new Client(cluster.lead(), 1);
            disk.stall(true);
            client.submit(1, "command");
            cluster.run(1_000 * MS);
            disk.stall(false);
            cluster.run(3_000 * MS);
            assertEquals(List.of("WARNING is not healthy enough to lead: its disk is slow",
                    "INFO is healthy again"), cluster.logged("\\w+ is .*healthy.*"));
        }
    }

    @Test
    void aLeaderLogsVotersThatAreMissingForASecond() {
        try (InlineCluster cluster = InlineCluster.of(3)) {
            final NodeAgent leader = cluster.lead();
            final int away = cluster.id(cluster.aFollower());
            cluster.node(away).onClose();
            cluster.runUntil(() -> leader.counters().clusterHealth() == ClusterHealth.YELLOW);
            assertEquals(List.of(), cluster.run(990 * MS).logged(".* sees that .* voter.*"));
            cluster.run(500 * MS).start(away);
            assertLinesMatch(List.of(
                    "(?s)WARNING sees that some voter is missing or behind\\R.*member " + away
                            + ".*", "INFO sees that all voters are up to date"),
                    cluster.run(2_000 * MS).logged(".* sees that \\w+ voter.*"));
        }
    }
}
