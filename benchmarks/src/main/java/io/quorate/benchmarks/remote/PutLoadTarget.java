package io.quorate.benchmarks.remote;

import io.quorate.benchmarks.load.ClientTarget;
import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.client.ClientBuilder;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.client.RemoteCluster;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes each command as the value of one key that no other client uses. */
public final class PutLoadTarget extends ClientTarget {
    private final byte[] name =
            ("bench-" + Long.toHexString(ThreadLocalRandom.current().nextLong()))
                    .getBytes(StandardCharsets.US_ASCII);
    private final UnsafeBuffer key = new UnsafeBuffer(name);
    private final UnsafeBuffer value = new UnsafeBuffer();
    private final UnsafeBuffer put;
    private long last = -1;                                  // the number that was put last

    /** A target to the leader of that cluster. */
    public PutLoadTarget(final RemoteCluster cluster, final int window, final int payload) {
        this(cluster.client(), cluster.members(), window, payload);
    }

    /** A target to the leader of these members, by a client with the builder's settings. */
    public PutLoadTarget(final ClientBuilder builder, final List<Peer> members, final int window,
            final int payload) {
        super(builder, members, window);
        put = new UnsafeBuffer(ByteBuffer.allocateDirect(
                KeyValue.HEAD_LENGTH + key.capacity() + payload));
    }

    @Override
    public boolean offer(final DirectBuffer command, final int offset, final int length) {
        final long number = command.getLong(offset);
        value.wrap(command, offset, length);
        final boolean isTaken =
                client.offer(number, put, 0, KeyValue.writePut(put, 0, key, value));
        last = isTaken ? number : last;
        return isTaken;
    }

    /**
     * Reads the key back, when all commands are completed.
     *
     * @throws SafetyViolation if another value is there than the one that was put last
     */
    public void verify() {
        final Reply reply =
                await(client, client.read(ReadLevel.LINEARIZABLE, KeyValue.get(name)));
        final long found = reply.bytes().length < 2 + Long.BYTES ? -1
                : new UnsafeBuffer(reply.bytes()).getLong(2);
        if (found != last) {
            throw new SafetyViolation("command " + last + " was acknowledged as committed, but a"
                    + " later read returned command " + found + " (-1 means none)");
        }
    }

    /** Tries to remove the key. */
    @Override
    public void close() {
        try (client) {
            await(client, client.submit(KeyValue.delete(name)));
        }
    }

    @Override
    public String toString() {
        return "puts to a remote cluster";
    }
}
