package scheduler;

import io.quorate.client.QuorateClient;
import io.quorate.locks.Coordinator;
import io.quorate.locks.Session;
import io.quorate.locks.Store;
import io.quorate.locks.Term;
import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Arrays;

/**
 * One of several copies of a service, of which one runs a job each second. Each copy is a member of
 * the cluster, too. Arguments: its number or "found", then the address of each copy.
 */
public final class Scheduler {
    private static final long PERIOD_MS = 1_000;

    private Scheduler() {}

    public static void main(String[] arguments) throws InterruptedException {
        ClusterConfig cluster =
                ClusterConfig.of(7, Arrays.copyOfRange(arguments, 1, arguments.length));
        if (arguments[0].equals("found")) {
            try (QuorateClient client = QuorateClient.connect(cluster)) {
                client.found().join();
            }
            return;
        }
        int id = Integer.parseInt(arguments[0]);
        NodeConfig config = cluster.node(id).directory(Path.of("data", "copy-" + id)).build();
        try (RaftNode node = RaftNode.launch(config, Coordinator.create());
                QuorateClient client = QuorateClient.builder(cluster)
                        .callTimeout(Duration.ofHours(1))        // the others may start later
                        .connect();
                Session session = Session.open(client, "copy " + id)) {
            session.observe("scheduler", holder -> System.out.println(
                    holder.map(leader -> leader.owner() + " leads").orElse("nobody leads")));
            session.lead("scheduler", term -> runJobs(Store.of(client), term));
            while (node.isRunning()) {
                Thread.sleep(PERIOD_MS);
            }
        }
    }

    /** Goes on with the schedule where the last leader has left it, until it is interrupted. */
    private static void runJobs(Store store, Term term) throws InterruptedException {
        long dueMs = store.get("scheduler/next-run").map(Long::parseLong)
                .orElse(System.currentTimeMillis());
        System.out.println("took over at " + LocalTime.now() + "; the job was missed for "
                + Math.max(0, System.currentTimeMillis() - dueMs) + " ms");
        while (true) {
            Thread.sleep(Math.max(0, dueMs - System.currentTimeMillis()));
            dueMs = Math.max(dueMs, System.currentTimeMillis() - PERIOD_MS / 2) + PERIOD_MS;
            // A former leader is refused here, however long it was paused.
            store.put("scheduler/next-run", Long.toString(dueMs), term.condition());
            System.out.println("the job runs with token " + term.token());
        }
    }
}
