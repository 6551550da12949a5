package io.quorate.transport.loopback;

import io.quorate.port.TransportCounters;
import io.quorate.wire.Message;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.DirectBuffer;

/**
 * Sends from one member to another. After a restart of the receiver it creates new links to the new
 * incarnation.
 */
final class LoopbackSender {
    private static final int CONTROL_CAPACITY = 512 << 10;
    private static final int BULK_CAPACITY = 4 << 20;

    private final int self;
    private final AtomicReference<LoopbackInbox> inbox;
    private final TransportCounters counters;
    private final int bulkCapacity;
    private LoopbackInbox receiver;
    private LoopbackLink control;
    private LoopbackLink bulk;

    LoopbackSender(final int self, final AtomicReference<LoopbackInbox> inbox,
            final TransportCounters counters) {
        this(self, inbox, counters, BULK_CAPACITY);
    }

    LoopbackSender(final int self, final AtomicReference<LoopbackInbox> inbox,
            final TransportCounters counters, final int bulkCapacity) {
        this.bulkCapacity = bulkCapacity;
        this.self = self;
        this.inbox = inbox;
        this.counters = counters;
    }

    boolean sendControl(final Message message) {
        if (!connect()) {
            return true;
        }
        if (control == null) {
            control = new LoopbackLink(self, CONTROL_CAPACITY);
            receiver.attachControl(control);
        }
        return counted(control.offer(message, message.buffer(), 0, 0));
    }

    boolean sendBulk(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        if (!connect()) {
            return true;
        }
        if (bulk == null) {
            bulk = new LoopbackLink(self, bulkCapacity);
            receiver.attachBulk(bulk);
        }
        return counted(bulk.offer(message, body, offset, length));
    }

    /**
     * Sends a frame that is too long for a client's bulk link. It uses the control link, which is
     * free as a client receives no control messages, and makes that link long enough.
     */
    boolean sendLong(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        if (!connect()) {
            return true;
        }
        if (control == null) {
            control = new LoopbackLink(self, BULK_CAPACITY);
            receiver.attachControl(control);
        }
        return counted(control.offer(message, body, offset, length));
    }

    /** Whether the receiver is closed. */
    boolean isReceiverClosed() {
        return inbox.get() == null;
    }

    /** Removes the links from the receiver. */
    void close() {
        if (receiver != null) {
            receiver.detach(self);
        }
    }

    private boolean connect() {
        final LoopbackInbox current = inbox.get();
        if (current == null) {
            counters.onLost();
            return false;
        }
        if (current != receiver) {
            if (receiver != null) {
                counters.onReconnect();
            }
            receiver = current;
            control = null;
            bulk = null;
        }
        return true;
    }

    private boolean counted(final boolean taken) {
        if (!taken) {
            counters.onRefused();
        }
        return taken;
    }
}
