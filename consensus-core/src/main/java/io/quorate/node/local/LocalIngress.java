package io.quorate.node.local;

import io.quorate.node.IngressConfig;
import io.quorate.node.Submitter;
import io.quorate.node.requests.DateKeeper;
import io.quorate.node.requests.RequestDispatcher;
import io.quorate.node.requests.RequestRecord;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Reads the requests that submitters of this process have put into their common ring. The ring is
 * allocated for the first submitter, since a member that serves clients over the network has none.
 */
public final class LocalIngress {
    private final int ringBytes;
    private final LocalSubmitters submitters;
    private final RequestDispatcher requests;
    private final DateKeeper date;
    private final MessageHandler onCommand = this::onCommand;
    private volatile ManyToOneRingBuffer commands;       // null until the first submitter

    public LocalIngress(final IngressConfig config, final LocalSubmitters submitters,
            final RequestDispatcher requests, final DateKeeper date) {
        this.date = date;
        ringBytes = config.ringBytes();
        this.submitters = submitters;
        this.requests = requests;
    }

    /** Any thread: creates a submitter that may have that many unanswered commands. */
    public synchronized Submitter open(final int window) {
        if (commands == null) {
            commands = new ManyToOneRingBuffer(new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                    ringBytes + RingBufferDescriptor.TRAILER_LENGTH,
                    BitUtil.CACHE_LINE_LENGTH)));
        }
        return submitters.open(commands, window);
    }

    /** Whether no request is waiting. */
    public boolean isEmpty() {
        final ManyToOneRingBuffer ring = commands;
        return ring == null || ring.size() == 0;
    }

    /**
     * Handles requests up to that limit; returns how many there were. They stay in the ring while a
     * new leader finds out the date.
     */
    public int poll(final int limit) {
        final ManyToOneRingBuffer ring = commands;
        if (ring == null || date.isAboutToKnow()) {
            return 0;
        }
        int taken = ring.read(onCommand, limit);
        if (taken < limit) {
            taken += ring.read(onCommand, limit - taken);    // a read stops at the end of the ring
        }
        requests.flush();
        return taken;
    }

    private void onCommand(final int type, final MutableDirectBuffer buffer, final int offset,
            final int length) {
        requests.take(LocalSubmitters.token(type, RequestRecord.slot(buffer, offset)), buffer,
                offset, length);
    }
}
