package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.LocalCluster;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A caller may change its array as soon as a call has returned. */
class ReusedArrayTest {
    private final LocalCluster cluster = LocalCluster.launch(1, id -> new KeyValueStore());
    /** Inline, so that it sends nothing before the test has overwritten the array. */
    private final QuorateClient client =
            QuorateClient.builder(1).inline().connect(Map.of(1, cluster.node(1)));

    @AfterEach
    void close() {
        CloseHelper.closeAll(client, cluster);
    }

    @Test
    void callsWithAFutureSendWhatTheArrayHeldAtTheCall() {
        callAndOverwrite(KeyValue.put("key", "value"), client::submit);

        assertEquals("value", KeyValue.text(callAndOverwrite(KeyValue.get("key"),
                query -> client.read(ReadLevel.LINEARIZABLE, query))));
    }

    @Test
    void callsWithAHandlerSendWhatTheArrayHeldAtTheCall() {
        final CompletableFuture<Reply> written = new CompletableFuture<>();
        final CompletableFuture<Reply> read = new CompletableFuture<>();
        callAndOverwrite(KeyValue.put("key", "value"), command -> {
            client.submit(command, written::complete);
            return written;
        });

        assertEquals("value", KeyValue.text(callAndOverwrite(KeyValue.get("key"), query -> {
            client.read(ReadLevel.LINEARIZABLE, query, read::complete);
            return read;
        })));
    }

    private byte[] callAndOverwrite(final byte[] bytes,
            final Function<byte[], CompletableFuture<Reply>> call) {
        final CompletableFuture<Reply> reply = call.apply(bytes);
        Arrays.fill(bytes, (byte) 0);
        Await.until("the reply", () -> client.doWork() == 0 && reply.isDone());
        return reply.join().bytes();
    }
}
