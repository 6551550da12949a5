package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A write that is acknowledged before a fault, and must be read back after it. */
public final class WitnessWrite {
    private final QuorateClient client;
    private final String key;
    private final Function<CompletableFuture<Reply>, Reply> waiter;
    private final String value = Long.toString(System.nanoTime());

    /**
     * Puts a new value into the client's key-value store, and waits for the answer.
     *
     * @param key    one that belongs to the client's shard
     * @param waiter returns a call's reply, and runs the client until then if it has no thread
     */
    public WitnessWrite(final QuorateClient client, final String key,
            final Function<CompletableFuture<Reply>, Reply> waiter) {
        this.client = client;
        this.key = key;
        this.waiter = waiter;
        await(client.submit(KeyValue.put(key, value)));
    }

    /** Throws a {@link SafetyViolation} unless the value is still there. */
    public void verify() {
        final String found =
                KeyValue.text(await(client.read(ReadLevel.LINEARIZABLE, KeyValue.get(key))));
        if (!value.equals(found)) {
            throw new SafetyViolation("lost: the value " + value + " was acknowledged before the"
                    + " fault, but a read after the fault returned '" + found + "'");
        }
    }

    private byte[] await(final CompletableFuture<Reply> call) {
        final Reply reply = waiter.apply(call);
        if (!reply.outcome().isDone()) {
            throw new IllegalStateException("a call for the key " + key + " failed with " + reply);
        }
        return reply.bytes();
    }
}
