package jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.client.QuorateClient;
import io.quorate.junit.TestCluster;
import io.quorate.node.NodeCounter;
import io.quorate.node.ReadLevel;
import io.quorate.typed.Codec;
import io.quorate.typed.RefusedException;
import io.quorate.typed.TypedClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import jobs.Jobs.Count;
import jobs.Jobs.Done;
import jobs.Jobs.IndexTexts;
import jobs.Jobs.Lease;
import jobs.Jobs.Put;
import jobs.Jobs.Search;
import jobs.Jobs.Take;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JobQueueTest {
    @TempDir
    Path databases;

    @RegisterExtension
    final TestCluster<JobQueue> cluster =
            TestCluster.of(3, id -> new JobQueue(databases.resolve("member-" + id)));

    @Test
    void theJobOfAWorkerThatIsTooLateGoesToAnotherUnderTheNextLeader() {
        TypedClient client = cluster.client(Codec.records());
        client.submit(new Put("send the invoice")).join();
        Lease late = client.submit(new Take("worker-1", 300)).join().orElseThrow();

        cluster.kill(cluster.leader());
        Optional<Lease> next = Optional.empty();
        while (next.isEmpty()) {
            next = client.submit(new Take("worker-2", 60_000)).join();
        }

        assertEquals("send the invoice", next.get().text());
        assertInstanceOf(RefusedException.class, assertThrows(CompletionException.class,
                () -> client.submit(new Done(late)).join()).getCause());
        client.submit(new Done(next.get())).join();
        assertEquals(0, client.read(new Count()).join());
    }

    @Test
    void textsAreSearchedWithAndWithoutTheirIndex() {
        TypedClient client = cluster.client(Codec.records());
        client.submit(new Put("send the invoice")).join();
        assertEquals(1, client.read(new Search("inv.*e")).join());

        client.submit(new IndexTexts()).join();
        client.submit(new Put("pay the invoice")).join();

        assertEquals(1, client.read(new Search("^pay")).join());
    }

    @Test
    void membersStartFromTheirDatabasesWithoutReplayingTheLog() {
        TypedClient client = cluster.client(Codec.records());
        client.submit(new Put("first")).join();
        client.submit(new Put("second")).join();
        client.submit(new Take("worker-1", 600_000)).join();
        cluster.awaitApplied();

        for (int id = 1; id <= 3; id++) {
            cluster.restart(id);
        }
        cluster.awaitApplied();

        assertEquals(0, cluster.node(1).counters().get(NodeCounter.EXECUTED));
        assertEquals("second", client.submit(new Take("worker-2", 1)).join().orElseThrow().text());
    }

    @Test
    void aMemberThatHasLostItsDatabaseFillsItFromItsSnapshot() throws IOException {
        TypedClient client = cluster.client(Codec.records());
        long job = client.submit(new Put("first")).join();
        cluster.awaitApplied();
        cluster.node(1).takeSnapshot();
        while (cluster.node(1).counters().get(NodeCounter.SNAPSHOT_INDEX) < job) {
            Thread.yield();
        }

        cluster.kill(1);
        Files.delete(databases.resolve("member-1.mv.db"));
        cluster.restart(1);
        cluster.awaitApplied();

        assertEquals(0, cluster.node(1).counters().get(NodeCounter.EXECUTED));
        try (TypedClient local = TypedClient.of(
                QuorateClient.builder(1).connect(Map.of(1, cluster.node(1))), Codec.records())) {
            assertEquals(1, local.read(ReadLevel.LOCAL, new Count()).join());
        }
    }
}
