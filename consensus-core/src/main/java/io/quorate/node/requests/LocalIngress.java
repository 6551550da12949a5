package io.quorate.node.requests;

import io.quorate.node.local.LocalSubmitters;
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
public final class LocalIngress {
    private final LocalSubmitters submitters;
    private final RequestDispatcher requests;
    private final MessageHandler onRecord = this::onRecord;
    private final IncomingRequest request = new IncomingRequest();
    private final IncomingRequest first = new IncomingRequest();         // of the run
    private final UnsafeBuffer run;
    private final long[] requesters;
    private final long[] correlations;
    private final CommandBatchCursor cursor;
    private int count;
    private int end;

    /** Creates a reader whose runs have up to that many bytes. */
    LocalIngress(final LocalSubmitters submitters, final RequestDispatcher requests,
            final int runCapacity) {
        this.submitters = submitters;
        this.requests = requests;
        run = new UnsafeBuffer(BufferUtil.allocateDirectAligned(runCapacity, Long.BYTES));
        requesters = new long[runCapacity / CommandRun.lengthOf(0)];
        correlations = new long[requesters.length];
        cursor = new CommandBatchCursor(requesters, correlations);
    }

    /** Whether no request is waiting. */
    public boolean isEmpty() {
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
        RequestRecord.read(type, ring, at, length, request);
        if (request.kind() == ClientRequest.READ) {          // has no place among the commands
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
        return request.kind() == ClientRequest.COMMAND
                && end + CommandRun.lengthOf(request.length()) <= run.capacity();
    }

    private boolean continuesSession() {
        return request.session() == first.session() && (request.session() == 0
                || request.seq() == first.seq() + count
                        && request.firstOutstanding() == first.firstOutstanding());
    }

    private void join() {
        if (count == 0) {
            first.from(request.requester(), request.correlation());
            first.session(request.session(), request.seq(), request.firstOutstanding());
        }
        requesters[count] = request.requester();
        correlations[count] = request.correlation();
        count++;
        end = CommandRun.write(run, end, request.buffer(), request.offset(), request.length());
    }

    private void flush() {
        if (count > 0) {
            first.body(run, 0, end);
            cursor.wrap(first);
            count = 0;
            end = 0;
            requests.take(cursor);
        }
    }
}
