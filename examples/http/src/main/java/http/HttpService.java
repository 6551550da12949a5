package http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.client.ClientException;
import io.quorate.client.InDoubtException;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ClusterHealth;
import io.quorate.node.NodeConfig;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;

/**
 * One member of a replicated key-value store with an HTTP interface: PUT and GET of /keys/NAME, and
 * GET of /health. Arguments: its number, its HTTP port, then the address of each member. To found
 * the cluster, give the last member -Dfound=true at its first start.
 */
public final class HttpService {
    private final RaftNode node;
    private final QuorateClient client;

    private HttpService(RaftNode node, QuorateClient client) {
        this.node = node;
        this.client = client;
    }

    private void keys(HttpExchange exchange) throws IOException {
        byte[] key = exchange.getRequestURI().getPath().substring("/keys/".length())
                .getBytes(UTF_8);
        try {
            switch (exchange.getRequestMethod()) {
                case "PUT" -> {
                    byte[] value = exchange.getRequestBody().readAllBytes();
                    answer(exchange, client.submit(KeyValue.put(key, value)).join());
                }
                case "GET" ->
                    answer(exchange, client.read(ReadLevel.LINEARIZABLE, KeyValue.get(key)).join());
                default -> answer(exchange, 405, new byte[0]);
            }
        } catch (CompletionException e) {
            int status = switch (e.getCause()) {
                case InDoubtException _ -> 504;  // the value may or may not have been written
                case ClientException refusal when refusal.outcome() == Outcome.TOO_LARGE -> 413;
                default -> 503;                  // nothing was done: no leader, or overloaded
            };
            answer(exchange, status, e.getCause().getMessage().getBytes(UTF_8));
        }
    }

    /** A request that was executed can still have failed: only the store's reply says so. */
    private static void answer(HttpExchange exchange, Reply reply) throws IOException {
        KeyValue.Status status = KeyValue.status(reply.bytes());
        byte[] value = KeyValue.value(reply.bytes());
        switch (status) {
            case OK -> answer(exchange, 200, value == null ? new byte[0] : value);
            case NOT_FOUND -> answer(exchange, 404, new byte[0]);
            default -> answer(exchange, 500, ("the store replied " + status).getBytes(UTF_8));
        }
    }

    private void health(HttpExchange exchange) throws IOException {
        boolean isUp = node.isRunning() && node.clusterHealth() != ClusterHealth.RED;
        answer(exchange, isUp ? 200 : 503, node.explain().toString().getBytes(UTF_8));
    }

    private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    public static void main(String[] args) throws IOException {
        ClusterConfig cluster = ClusterConfig.of(2, Arrays.copyOfRange(args, 2, args.length))
                .storage("chronicle");
        NodeConfig config =
                cluster.node(Integer.parseInt(args[0])).directory(Path.of("data", args[0])).build();
        RaftNode node = RaftNode.launch(config, new KeyValueStore());
        if (Boolean.getBoolean("found")) {
            try {
                node.found().join();
            } catch (CompletionException e) {    // such as a cluster that exists already
                node.close();
                throw e;
            }
        }
        QuorateClient client = QuorateClient.connect(cluster);
        HttpService service = new HttpService(node, client);
        HttpServer server = HttpServer.create(
                new InetSocketAddress("127.0.0.1", Integer.parseInt(args[1])), 0);
        server.createContext("/keys/", service::keys);
        server.createContext("/health", service::health);
        server.setExecutor(Executors.newFixedThreadPool(16));
        server.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            server.stop(1);                      // no new requests
            client.close();
            node.close();                        // transfers leadership first
        }));
    }
}
