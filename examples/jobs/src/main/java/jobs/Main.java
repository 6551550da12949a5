package jobs;

import io.quorate.client.QuorateClient;
import io.quorate.node.ClusterConfig;
import io.quorate.node.RaftNode;
import io.quorate.typed.Codec;
import io.quorate.typed.TypedClient;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import jobs.Jobs.Count;
import jobs.Jobs.Done;
import jobs.Jobs.IndexTexts;
import jobs.Jobs.Lease;
import jobs.Jobs.Put;
import jobs.Jobs.Search;
import jobs.Jobs.Take;

/**
 * A member, a producer or a worker of the queue.
 * <pre>
 *   java -jar target/jobs.jar member ID   ADDRESS...     runs until it is stopped
 *   java -jar target/jobs.jar found       ADDRESS...     once, when all members run
 *   java -jar target/jobs.jar put    TEXT ADDRESS...
 *   java -jar target/jobs.jar fill   N    ADDRESS...     puts N jobs, and then indexes all
 *   java -jar target/jobs.jar search REGEX ADDRESS...
 *   java -jar target/jobs.jar work   NAME ADDRESS...     ends when no job is free
 * </pre>
 */
public final class Main {
    private static final long LEASE_MS = 30_000;

    public static void main(String[] args) {
        if (args.length > 1 && args[0].equals("found")) {
            try (QuorateClient client = QuorateClient.connect(cluster(args, 1))) {
                client.found().join();
            }
            return;
        }
        if (args.length < 3 || !args[0].matches("member|put|fill|search|work")) {
            System.err.println("usage: jobs.jar (member ID | found | put TEXT | fill N"
                    + " | search REGEX | work NAME) ADDRESS...");
            System.exit(2);
        }
        ClusterConfig cluster = cluster(args, 2);
        if (args[0].equals("member")) {
            runMember(cluster, Integer.parseInt(args[1]));
            return;
        }
        try (TypedClient client = TypedClient.connect(cluster, Codec.records())) {
            switch (args[0]) {
                case "put" -> System.out.println("job " + client.submit(new Put(args[1])).join());
                case "fill" -> fill(client, Integer.parseInt(args[1]));
                case "search" -> System.out.println(client.read(new Search(args[1])).join());
                default -> work(client, args[1]);
            }
        }
    }

    private static ClusterConfig cluster(String[] args, int firstAddress) {
        return ClusterConfig.of(5, Arrays.copyOfRange(args, firstAddress, args.length));
    }

    private static void fill(TypedClient client, int jobs) {
        for (int from = 0; from < jobs; from += 1_000) {
            IntStream.range(from, Math.min(jobs, from + 1_000))
                    .mapToObj(job -> client.submit(new Put("job " + UUID.randomUUID()))).toList()
                    .forEach(CompletableFuture::join);
            System.out.print(Math.min(jobs, from + 1_000) + " jobs\r");
        }
        client.submit(new IndexTexts()).join();
        System.out.println(client.read(new Count()).join() + " jobs are indexed");
    }

    private static void runMember(ClusterConfig cluster, int id) {
        Path home = Path.of("data", Integer.toString(id));
        RaftNode node = RaftNode.launch(cluster.node(id).directory(home.resolve("raft")).build(),
                new JobQueue(home.resolve("jobs")));
        Runtime.getRuntime().addShutdownHook(new Thread(node::close));   // closes the database, too
    }

    private static void work(TypedClient client, String name) {
        Optional<Lease> lease;
        while ((lease = client.submit(new Take(name, LEASE_MS)).join()).isPresent()) {
            System.out.println(name + " does: " + lease.get().text());
            client.submit(new Done(lease.get())).join();
        }
    }
}
