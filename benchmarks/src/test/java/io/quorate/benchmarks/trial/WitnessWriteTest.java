package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.LocalCluster;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class WitnessWriteTest {
    @Test
    void aValueThatIsNoLongerThereIsASafetyViolation() {
        try (LocalCluster cluster = LocalCluster.launch(1, member -> new KeyValueStore());
                QuorateClient client = QuorateClient.of(cluster)) {
            final WitnessWrite write = new WitnessWrite(client, "witness", CompletableFuture::join);
            write.verify();

            client.submit(KeyValue.delete("witness")).join();

            assertThrows(SafetyViolation.class, write::verify);
        }
    }
}
