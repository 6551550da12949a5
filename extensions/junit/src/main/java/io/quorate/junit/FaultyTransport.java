package io.quorate.junit;

import io.quorate.port.ForwardingTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportException;
import io.quorate.wire.Message;
import org.agrona.DirectBuffer;

/** Loses the messages that a partition would lose, and stops its node when that is killed. */
final class FaultyTransport extends ForwardingTransport {
    /** The failure of a node that the test has killed. */
    final TransportException killed = new TransportException("the test has killed this member");
    private final int self;
    private final Partition partition;
    private volatile boolean isKilled;

    FaultyTransport(final Transport transport, final int self, final Partition partition) {
        super(transport);
        this.self = self;
        this.partition = partition;
    }

    /**
     * Makes the node fail in its next duty cycle, before it sends anything. Any thread may call it.
     */
    void kill() {
        isKilled = true;
    }

    @Override
    public int poll(final FrameHandler handler, final int limit) {
        if (isKilled) {
            throw killed;
        }
        return super.poll(handler, limit);
    }

    @Override
    public boolean send(final int to, final Message message) {
        return !partition.connects(self, to) || super.send(to, message);
    }

    @Override
    public boolean send(final int to, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return !partition.connects(self, to) || super.send(to, message, body, offset, length);
    }
}
