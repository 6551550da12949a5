package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.Outcome;
import io.quorate.server.client.RemoteCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real processes go through all changes that docs/operate describes, under the load of one
 * client that was told of member 1 alone. It sees no error, and no write is lost or runs twice.
 */
@Tag("long")
@Timeout(1800)
class ClusterLifeTest {
    /** Enough for a snapshot, after which the log no longer has the change before. */
    private static final int STEPS = 120;
    private static final int LONG_COMMAND = 32 << 10;

    @TempDir
    private Path home;
    private OperatedCluster cluster;
    private CheckedLoad load;
    private long longestGapMs;

    @Test
    void aClusterThatGrowsMovesAndChangesKeepsEachWriteOnce() throws IOException {
        try (OperatedCluster operated = new OperatedCluster(home)) {
            cluster = operated;
            try {
                moveAllAtOnce(changeUnderLoad());
            } catch (final AssertionError | RuntimeException e) {
                throw new AssertionError(e.getMessage() + cluster.logs(), e);
            }
        }
    }

    private long changeUnderLoad() {
        cluster.listAtNewPort(1);
        cluster.start(1, "bootstrap = true");
        try (CheckedLoad first = new CheckedLoad(cluster.clientFile(), 0)) {
            load = first;
            load.awaitSteps(STEPS);
            change("1 member grows to 3", this::grow);
            List.of(1, 2, 3).forEach(id -> change("member " + id + " moves", () -> move(id)));
            change("the disk of member 2 is replaced", () -> replaceDisk(2));
            change("member 4 is added", this::addFourth);
            change("member 1 is removed", this::removeFirst);
            List.of(2, 3, 4).forEach(id ->
                    change("max-command of member " + id + " is raised", () -> raiseLimit(id)));
            List.of(2, 3, 4).forEach(id ->
                    change("member " + id + " is restarted", () -> restart(id)));
            final long steps = load.end();
            System.out.println(2 * steps + " writes; the longest gap was " + longestGapMs + " ms");
            return steps;
        }
    }

    /** Makes a change, and waits until the cluster is whole and has taken more writes. */
    private void change(final String what, final Runnable operator) {
        operator.run();
        cluster.awaitGreen();
        load.awaitSteps(STEPS);
        final long gapMs = load.takeLongestGapMs();
        longestGapMs = Math.max(longestGapMs, gapMs);
        System.out.println(what + ": longest gap " + gapMs + " ms");
    }

    private void grow() {
        List.of(2, 3).forEach(cluster::listAtNewPort);
        List.of(2, 3).forEach(id -> cluster.start(id, "bootstrap = true"));
        List.of(2, 3).forEach(cluster::awaitAnswer);
        restart(1);
        List.of(2, 3).forEach(this::add);
    }

    private void add(final int id) {
        cluster.awaitAnswer(id);
        cluster.client("members add " + id + " " + cluster.address(id));
    }

    private void move(final int id) {
        cluster.stop(id);
        final String address = cluster.listAtNewPort(id);
        cluster.start(id);
        cluster.awaitAnswer(id);
        cluster.client("members move " + id + " " + address);
    }

    private void replaceDisk(final int id) {
        cluster.kill(id);
        cluster.replaceDisk(id);
        cluster.client("members remove " + id);
        cluster.start(id, "join = true");
        add(id);
    }

    private void addFourth() {
        cluster.listAtNewPort(4);
        cluster.start(4, "join = true");
        add(4);
    }

    private void removeFirst() {
        cluster.client("members remove 1");
        cluster.stop(1);
        cluster.unlist(1);
    }

    /** That member then leads, and takes a command that is too long for those after it. */
    private void raiseLimit(final int id) {
        cluster.maxCommand(id, "64KiB");
        restart(id);
        cluster.awaitGreen();
        cluster.client("transfer " + id);
        final RemoteCluster remote = RemoteCluster.of(cluster.clientFile());
        try (QuorateClient client = RemoteCluster.connect(
                remote.client().callTimeout(Duration.ofMinutes(2)),
                remote.members().stream().filter(member -> member.id() == id).toList())) {
            assertEquals(Outcome.COMMITTED,
                    client.submit(KeyValue.put("long", "x".repeat(LONG_COMMAND))).join().outcome());
        }
    }

    private void restart(final int id) {
        cluster.stop(id);
        cluster.start(id);
    }

    /** The first write of the new client expects exactly what the last one has left. */
    private void moveAllAtOnce(final long steps) {
        final List<Integer> members = cluster.running();
        members.forEach(cluster::stop);
        members.forEach(cluster::listAtNewPort);
        members.forEach(cluster::start);
        try (CheckedLoad second = new CheckedLoad(cluster.clientFile(), steps)) {
            second.awaitSteps(STEPS);
            cluster.awaitGreen();
            second.end();
        }
    }
}
