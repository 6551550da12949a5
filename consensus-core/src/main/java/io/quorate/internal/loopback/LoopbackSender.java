package io.quorate.internal.loopback;

import io.quorate.port.TransportCounters;
import io.quorate.wire.Message;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.DirectBuffer;

/**
 * Sends from one member to another. After a restart of the receiver it creates new links to the new
 * incarnation.
 */
final class LoopbackSender {
    /** The capacities of links, in bytes. */
    static final int SMALL = 512 << 10;
    static final int LARGE = 4 << 20;

    private final int self;
    private final AtomicReference<LoopbackInbox> inbox;
    private final TransportCounters counters;
    private final int controlCapacity;
    private final int bulkCapacity;
    private LoopbackInbox receiver;
    private LoopbackLink control;
    private LoopbackLink bulk;

    /** Each link is made when it is first used. */
    LoopbackSender(final int self, final AtomicReference<LoopbackInbox> inbox,
            final TransportCounters counters, final int controlCapacity, final int bulkCapacity) {
        this.self = self;
        this.inbox = inbox;
        this.counters = counters;
        this.controlCapacity = controlCapacity;
        this.bulkCapacity = bulkCapacity;
    }

    boolean sendControl(final Message message, final DirectBuffer body, final int offset,
            final int length) {
        if (!connect()) {
            return true;
        }
        if (control == null) {
            control = new LoopbackLink(self, controlCapacity);
            receiver.attachControl(control);
        }
        return counted(control.offer(message, body, offset, length));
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
