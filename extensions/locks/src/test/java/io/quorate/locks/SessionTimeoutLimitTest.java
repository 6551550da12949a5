package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.client.QuorateClient;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.node.LocalCluster;
import io.quorate.port.ForwardingStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

/** No session trusts its locks for longer than a new history waits. */
class SessionTimeoutLimitTest {
    private final List<Long> timeoutsMs = new CopyOnWriteArrayList<>();

    private final class RecordingCoordinator extends ForwardingStateMachine {
        RecordingCoordinator() {
            super(Coordinator.create());
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            final CoordinatorRequest request = CoordinatorRequest.decode(command, offset, length);
            if (request.op() == Opcode.OPEN) {
                timeoutsMs.add(request.ms());
            }
            return super.apply(index, command, offset, length, reply);
        }
    }

    @Test
    void aTimeoutAboveTheMembersLimitIsCutToIt() {
        try (LocalCluster cluster = LocalCluster.launch(1, id -> new RecordingCoordinator());
                QuorateClient client = QuorateClient.of(cluster)) {
            for (final Duration timeout : List.of(Duration.ofSeconds(59), Duration.ofHours(1))) {
                try (Session session =
                        Session.builder(client, "anna").timeout(timeout).withoutListener().open()) {
                    assertEquals(Math.min(60, timeout.toSeconds()), session.timeout().toSeconds());
                }
            }
        }

        assertEquals(List.of(59_000L, 60_000L), timeoutsMs);
    }
}
