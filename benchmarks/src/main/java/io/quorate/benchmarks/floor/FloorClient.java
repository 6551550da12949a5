package io.quorate.benchmarks.floor;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends the commands of one cycle to the leader in full datagrams; receives the commit count. */
final class FloorClient {
    private static final int FRAGMENT_LIMIT = 256;

    private final ExclusivePublication requests;
    private final Subscription counts;
    private final UnsafeBuffer gathered;
    private final FragmentHandler receive =
            (buffer, offset, length, header) -> completed(buffer.getLong(offset));
    private int length;
    private long completed;

    FloorClient(final ExclusivePublication requests, final Subscription counts,
            final int payload) {
        this.requests = requests;
        this.counts = counts;
        gathered = new UnsafeBuffer(new byte[requestLength(requests, payload)]);
    }

    /** The length of the longest request: a datagram, or one command if that is longer. */
    static int requestLength(final ExclusivePublication publication, final int payload) {
        return Math.max(publication.maxPayloadLength(), frameLength(payload));
    }

    boolean isConnected() {
        return requests.isConnected() && counts.isConnected();
    }

    /** Adds a command to the datagram; sends the datagram first if it is full. */
    boolean take(final DirectBuffer command, final int offset, final int commandLength) {
        final int frame = frameLength(commandLength);
        if (length + frame > gathered.capacity() && !send()) {
            return false;
        }
        gathered.putInt(length, commandLength);
        gathered.putBytes(length + Integer.BYTES, command, offset, commandLength);
        length += frame;
        return true;
    }

    /** The bytes that a command takes in a datagram. */
    static int frameLength(final int commandLength) {
        return BitUtil.align(Integer.BYTES + commandLength, Long.BYTES);
    }

    /** Sends the datagram; false if there is no room yet. */
    boolean send() {
        if (length > 0 && requests.offer(gathered, 0, length) > 0) {
            length = 0;
        }
        return length == 0;
    }

    void receive() {
        counts.poll(receive, FRAGMENT_LIMIT);
    }

    private void completed(final long count) {
        completed = count;
    }

    /** How many commands the leader has reported as committed. */
    long completed() {
        return completed;
    }
}
