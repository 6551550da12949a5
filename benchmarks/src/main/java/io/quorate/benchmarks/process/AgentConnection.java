package io.quorate.benchmarks.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Sends requests to a {@link HostAgent}, and keeps it alive with pings. Once the connection is
 * lost, all requests fail with the reason. Any thread.
 */
final class AgentConnection implements AutoCloseable {
    private final String host;
    private final SshProcess ssh;
    private final Map<Integer, CompletableFuture<byte[]>> open = new ConcurrentHashMap<>();
    private final AtomicInteger ids = new AtomicInteger();
    private volatile String loss;                        // null while the connection works
    private volatile Consumer<String> onLoss = reason -> {};

    /** Takes over a connection whose agent is ready; {@code host} is its name for errors. */
    AgentConnection(final String host, final SshProcess ssh) {
        this.host = host;
        this.ssh = ssh;
        SshProcess.inBackground(this::readReplies);
        SshProcess.inBackground(this::ping);
    }

    private void readReplies() {
        try {
            while (true) {
                final AgentFrame reply = AgentFrame.read(ssh.in);
                ssh.onHeard();
                final CompletableFuture<byte[]> request = open.remove(reply.id);
                if (request == null) {
                    throw new IOException("a reply without a request");
                } else if (reply.kind == AgentFrame.REPLY) {
                    request.complete(reply.body);
                } else {
                    request.completeExceptionally(new IllegalStateException("on host " + host + ": "
                            + new String(reply.body, StandardCharsets.UTF_8)));
                }
            }
        } catch (final IOException e) {
            loss = "the connection to host " + host + " was lost (" + ssh.whyEnded() + ")";
            open.values().forEach(this::fail);
            onLoss.accept(loss);
        }
    }

    /** Sets who is told the reason if the connection ends before it is closed. */
    void onLoss(final Consumer<String> listener) {
        onLoss = listener;
    }

    private void fail(final CompletableFuture<byte[]> request) {
        request.completeExceptionally(new IllegalStateException(loss));
    }

    private void ping() {
        while (loss == null) {
            var _ = request(AgentFrame.PING, new byte[0]);
            LockSupport.parkNanos(HostAgent.PING_NS);
        }
    }

    /** Sends a request without waiting, and returns the body of its reply. */
    CompletableFuture<byte[]> request(final byte kind, final byte[] body) {
        final CompletableFuture<byte[]> reply = new CompletableFuture<>();
        final int id = ids.incrementAndGet();
        open.put(id, reply);
        if (loss != null) {
            fail(reply);
            return reply;
        }
        try {
            new AgentFrame(id, kind, body).write(ssh.out);
        } catch (final IOException hasEnded) {
            return reply;                                // the reader fails it, with the reason
        }
        return reply;
    }

    /** Starts a task on the host without waiting. */
    <T> CompletableFuture<T> submit(final Host.Task<T> task) {
        try {
            return request(AgentFrame.CALL, AgentFrame.serialized(task)).thenApply(this::result);
        } catch (final IOException e) {
            throw new UncheckedIOException("a task for host " + host + " captures a value that"
                    + " cannot be serialized: " + e.getMessage(), e);
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})         // as its task declares
    private <T> T result(final byte[] body) {
        try {
            return (T) AgentFrame.result(body);
        } catch (final IOException e) {
            throw new UncheckedIOException("host " + host + " returned a result that is not plain"
                    + " data: " + e.getMessage(), e);
        }
    }

    /** Runs a task on the host, and returns its result. */
    <T> T call(final Host.Task<T> task) {
        return await(submit(task));
    }

    /** Waits for a result, and throws a failure as it is. */
    static <T> T await(final CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    /** Ends the agent, and waits until it has killed its processes and its files are gone. */
    @Override
    public void close() {
        onLoss = reason -> {};
        ssh.close();
    }
}
