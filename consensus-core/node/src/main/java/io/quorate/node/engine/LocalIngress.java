package io.quorate.node.engine;

import io.quorate.wire.ClientRequest;
import io.quorate.wire.CommandRun;
import org.agrona.BufferUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;

/**
 * Reads the requests that submitters of this process have put into their common ring. Commands that
 * follow one another there are joined into a run, as a client joins them in a message.
 */
final class LocalIngress {
    private final LocalSubmitters submitters;
    private final RequestDispatcher requests;
    private final MessageHandler onRecord = this::onRecord;
    private final IncomingRequest request = new IncomingRequest();
    private final IncomingRequest run = new IncomingRequest();
    private final UnsafeBuffer joined;
    private int count;
    private int end;

    /** Creates a reader whose runs have up to that many bytes. */
    LocalIngress(final LocalSubmitters submitters, final RequestDispatcher requests,
            final int runCapacity) {
        this.submitters = submitters;
        this.requests = requests;
        joined = new UnsafeBuffer(BufferUtil.allocateDirectAligned(runCapacity, Long.BYTES));
        run.requesters = new long[runCapacity / CommandRun.lengthOf(0)];
        run.correlations = new long[run.requesters.length];
    }

    /** Whether no request is waiting. */
    boolean isEmpty() {
        final ManyToOneRingBuffer ring = submitters.requests();
        return ring == null || ring.size() == 0;
    }

    /** Handles requests up to that limit; returns how many there were. */
    int poll(final int limit) {
        final ManyToOneRingBuffer ring = submitters.requests();
        if (ring == null) {
            return 0;
        }
        int taken = ring.read(onRecord, limit);
        if (taken < limit) {
            taken += ring.read(onRecord, limit - taken);     // a read stops at the end of the ring
        }
        flush();
        return taken;
    }

    private void onRecord(final int type, final MutableDirectBuffer ring, final int at,
            final int length) {
        RequestRingLayout.read(type, ring, at, length, request);
        if (request.kind == ClientRequest.READ) {          // has no place among the commands
            requests.take(request);
            return;
        }
        if (!fits() || !continuesSession()) {
            flush();
        }
        if (fits()) {
            join();
        } else {
            requests.take(request);
        }
    }

    private boolean fits() {
        return request.kind == ClientRequest.COMMAND
                && end + CommandRun.lengthOf(request.length) <= joined.capacity();
    }

    private boolean continuesSession() {
        return request.session == run.session && (request.session == 0
                || request.seq == run.seq + count
                        && request.firstOutstanding == run.firstOutstanding);
    }

    private void join() {
        if (count == 0) {
            run.session = request.session;
            run.seq = request.seq;
            run.firstOutstanding = request.firstOutstanding;
        }
        run.requesters[count] = request.requester;
        run.correlations[count] = request.correlation;
        count++;
        end = CommandRun.write(joined, end, request.buffer, request.offset, request.length);
    }

    private void flush() {
        if (count > 0) {
            run.body(joined, 0, end);
            run.beginRun();
            count = 0;
            end = 0;
            requests.takeRun(run);
        }
    }
}
