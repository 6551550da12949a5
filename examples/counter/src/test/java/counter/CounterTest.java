package counter;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.junit.TestCluster;
import io.quorate.typed.Codec;
import io.quorate.typed.TypedClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CounterTest {
    @RegisterExtension
    final TestCluster<Counter> cluster = TestCluster.of(3, id -> new Counter());

    @Test
    void theCountOutlivesItsLeader() {
        TypedClient client = cluster.client(Codec.records());
        client.submit(new Counter.Add(2)).join();

        cluster.kill(cluster.leader());

        assertEquals(2, client.read(new Counter.Get()).join());
    }
}
