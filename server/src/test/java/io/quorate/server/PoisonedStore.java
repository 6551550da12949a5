package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.locks.Coordinator;
import io.quorate.node.ApplyException;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.server.client.ClusterAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The state machine of {@code quorate node}, with a bug: it throws on a put of the key poison. */
final class PoisonedStore extends ForwardingStateMachine {
    private static final byte[] POISON = KeyValue.put("poison", "x");

    private PoisonedStore() {
        super(Coordinator.create());
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        if (new UnsafeBuffer(command, offset, length).equals(new UnsafeBuffer(POISON))) {
            throw new ArithmeticException("/ by zero");
        }
        return super.apply(index, command, offset, length, reply);
    }

    /** Runs the members of those files until the put has stopped one; returns the put's entry. */
    static long stop(final List<Path> files) {
        final CompletableFuture<Throwable> failure = new CompletableFuture<>();
        final List<RaftNode> nodes = files.stream().map(file -> RaftNode
                .launch(NodeConfig.load(file), new PoisonedStore(), failure::complete))
                .toList();
        try (QuorateClient client =
                new ClusterAccess(files.getFirst(), Duration.ofMinutes(2)).connect()) {
            client.submit(POISON, reply -> {});
            return assertInstanceOf(ApplyException.class,
                    failure.orTimeout(2, TimeUnit.MINUTES).join()).index();
        } finally {
            CloseHelper.closeAll(nodes);
        }
    }
}
