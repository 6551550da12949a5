package io.quorate.benchmarks.floor;

import io.aeron.ExclusivePublication;
import io.aeron.ImageFragmentAssembler;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The leader's end of a client's connection: receives commands and sends back the commit count. */
final class FloorClientEndpoint {
    private static final int FRAGMENT_LIMIT = 256;

    private final FloorLeader leader;
    private final Subscription requests;
    private final ExclusivePublication counts;
    private final UnsafeBuffer count = new UnsafeBuffer(new byte[Long.BYTES]);
    private final FragmentHandler take = new ImageFragmentAssembler(
            (buffer, offset, length, header) -> take(buffer, offset, length));
    private final int requestLength;
    private long told;

    FloorClientEndpoint(final FloorLeader leader, final Subscription requests,
            final ExclusivePublication counts, final int payload) {
        requestLength = FloorClient.requestLength(counts, payload);
        this.leader = leader;
        this.requests = requests;
        this.counts = counts;
    }

    boolean isConnected() {
        return requests.isConnected() && counts.isConnected();
    }

    void receive() {
        int fragments = 0;
        while (fragments < FRAGMENT_LIMIT && leader.hasRoom(requestLength)
                && requests.poll(take, 1) > 0) {
            fragments++;
        }
    }

    private void take(final DirectBuffer buffer, final int offset, final int length) {
        int at = offset;
        while (at < offset + length) {
            final int command = buffer.getInt(at);
            leader.take(buffer, at + Integer.BYTES, command);
            at += FloorClient.frameLength(command);
        }
    }

    void sendCount() {
        count.putLong(0, leader.committed());
        if (leader.committed() > told && counts.offer(count, 0, Long.BYTES) > 0) {
            told = leader.committed();
        }
    }
}
