package jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.junit.TestCluster;
import io.quorate.node.NodeCounter;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.NodeState;
import io.quorate.port.PersistentStateMachine;
import io.quorate.port.StateMachine;
import io.quorate.typed.Codec;
import java.nio.file.Path;
import jobs.Jobs.Count;
import jobs.Jobs.Put;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OldDatabaseTest {
    /** Makes the queue store the whole node state as one value. */
    static final class OldQueue extends ForwardingStateMachine implements PersistentStateMachine {
        private final JobQueue queue;

        OldQueue(JobQueue queue) {
            super(queue);
            this.queue = queue;
        }

        @Override
        public DirectBuffer committedState() {
            return queue.committedState();
        }

        @Override
        public void onCheckpoint(long index, NodeState state) {
            queue.onCheckpoint(index, state::write);
        }
    }

    @TempDir
    Path databases;
    private int starts;

    @RegisterExtension
    final TestCluster<StateMachine> cluster = TestCluster.of(1, id -> {
        JobQueue queue = new JobQueue(databases.resolve("member"));
        return starts++ == 0 ? new OldQueue(queue) : queue;
    });

    @Test
    void aDatabaseWithoutRecordsMovesToThemWithoutReplayingTheLog() {
        for (String job : new String[] {"before the move", "after it"}) {
            cluster.client(Codec.records()).submit(new Put(job)).join();
            cluster.awaitApplied();

            cluster.restart(1);
            cluster.awaitApplied();

            assertEquals(0, cluster.node(1).counters().get(NodeCounter.EXECUTED));
        }
        assertEquals(2, cluster.client(Codec.records()).read(new Count()).join());
    }
}
