package io.quorate.server.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.internal.sockets.Address;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The HTTP server of a member. It listens from before the member starts until it has stopped. */
public final class MonitoringServer implements AutoCloseable {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int WRONG_METHOD = 405;
    private static final int UNAVAILABLE = 503;
    private static final int THREADS_MAX = 32;

    /** A request that arrives slowly keeps a thread; beyond the last one, requests are closed. */
    private final ExecutorService threads = new ThreadPoolExecutor(0, THREADS_MAX, 1,
            TimeUnit.MINUTES, new SynchronousQueue<>(), MonitoringServer::daemon);
    private final HttpServer http;
    private volatile Member member;                      // null until it has started

    /** What is asked about a member that has started. */
    private record Member(HealthProbes probes, MemberMetrics metrics) {
    }

    /**
     * Listens at {@code host:port}.
     *
     * @throws IOException if the address cannot be used
     */
    public MonitoringServer(final String address) throws IOException {
        // Without the first, an answer waits 40 ms for an acknowledgement. The others are seconds.
        System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "5");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "30");
        final InetSocketAddress socket = Address.parse(address).resolve();
        if (socket.isUnresolved()) {
            throw new UnknownHostException("the host is unknown");
        }
        http = HttpServer.create(socket, 0);
        http.createContext("/", this::handle);
        http.setExecutor(threads);
        http.start();
    }

    /**
     * Starts to serve the probes and metrics of a member. {@code groups} has one group, or one for
     * each shard.
     */
    public void watch(final NodeConfig config, final List<RaftNode> groups) {
        final HealthProbes probes = new HealthProbes(groups, config.timing()
                .electionTimeoutNsMax());
        member = new Member(probes, new MemberMetrics(config, groups, threads));
    }

    private static Thread daemon(final Runnable task) {
        final Thread thread = new Thread(task, "quorate-monitoring");
        thread.setDaemon(true);
        return thread;
    }

    private void handle(final HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!List.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                send(exchange, WRONG_METHOD, TEXT, "use GET\n");
            } else if (member == null) {
                send(exchange, UNAVAILABLE, TEXT, "the member is starting\n");
            } else {
                answer(exchange);
            }
        }
    }

    private void answer(final HttpExchange exchange) throws IOException {
        switch (exchange.getRequestURI().getPath()) {
            case "/metrics" -> sendMetrics(exchange);
            case "/live" -> judge(exchange, member.probes.whyNotLive());
            case "/ready" -> judge(exchange, member.probes.whyNotReady());
            default -> send(exchange, NOT_FOUND, TEXT, "ask for /metrics, /live or /ready\n");
        }
    }

    private void sendMetrics(final HttpExchange exchange) throws IOException {
        final MetricsFormat format = MetricsFormat
                .acceptedBy(exchange.getRequestHeaders().getOrDefault("Accept", List.of()));
        exchange.getResponseHeaders().set("Vary", "Accept");
        send(exchange, OK, format.contentType(), member.metrics.text(format));
    }

    private static void judge(final HttpExchange exchange, final Optional<String> whyNot)
            throws IOException {
        send(exchange, whyNot.isEmpty() ? OK : UNAVAILABLE, TEXT, whyNot.orElse("ok") + "\n");
    }

    private static void send(final HttpExchange exchange, final int status, final String type,
            final String text) throws IOException {
        final byte[] body = text.getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.sendResponseHeaders(status, -1);
        } else {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
    }
}
