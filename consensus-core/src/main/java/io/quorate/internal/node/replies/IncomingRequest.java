package io.quorate.internal.node.replies;

import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.frames.EntryType;
import io.quorate.node.IngressConfig;
import io.quorate.wire.ClientRequest;
import org.agrona.DirectBuffer;

/**
 * One request, wherever it comes from: who waits for its reply, what it asks for, and where its
 * body lies. The body is not copied, so a request is valid only during the call that hands it over.
 *
 * <p>For a {@link CommandRun} it stands for the next command that is not yet appended, forwarded or
 * refused. All are of one session, with numbers that rise by one, or all are without a session. A
 * client's run has one requester, and its correlations rise by one. A run that was joined from the
 * commands of submitters has a requester and a correlation for each command.
 */
public final class IncomingRequest {
    /** Where the reply goes; see {@link RequesterIds}. */
    public long requester;
    /** The requester's number for this request, which the reply repeats. */
    public long correlation;
    /** One of the kinds of {@link ClientRequest}. */
    public int kind;
    public int level;
    /** Holds the command, query or argument: {@link #length} bytes from {@link #offset} on. */
    public DirectBuffer buffer;
    public int offset;
    public int length;
    public long session;                                // 0 for none
    public long seq;
    public long firstOutstanding;
    public int runEnd;                                  // in the buffer; 0 if this is no run
    public long[] requesters;                           // these two are null but for a joined run
    public long[] correlations;
    private int nth;                             // in a joined run

    /** Sets all fields from a message that has been validated. */
    public void wrap(final long from, final ClientRequest message) {
        requester = from;
        correlation = message.correlation();
        kind = message.kind();
        level = message.level();
        session = message.session();
        seq = message.seq();
        firstOutstanding = message.firstOutstanding();
        body(message.buffer(), ClientRequest.bodyOffset(), message.bodyLength());
    }

    /** Sets where the command, query or argument lies. */
    @SuppressWarnings("ReferenceEquality")
    public void body(final DirectBuffer bytes, final int at, final int bytesLength) {
        if (buffer != bytes) {                   // saves the collector's barrier
            buffer = bytes;
        }
        offset = at;
        length = bytesLength;
        runEnd = 0;
    }

    /** Returns the bytes that the circuit breakers count for this request until it is answered. */
    public int bytes() {
        return length + (kind == ClientRequest.READ ? IngressConfig.READ_OVERHEAD
                : IngressConfig.OVERHEAD);
    }

    /** The type of the entry that the request becomes; 0 if it becomes none. */
    public int entryType() {
        return switch (kind) {
            case ClientRequest.COMMAND ->
                session == 0 ? EntryType.COMMAND : EntryType.SESSION_COMMAND;
            case ClientRequest.OPEN_SESSION -> EntryType.SESSION_OPEN;
            case ClientRequest.KEEP_ALIVE -> EntryType.SESSION_KEEP_ALIVE;
            case ClientRequest.CLOSE_SESSION -> EntryType.SESSION_CLOSE;
            default -> 0;
        };
    }

    // ---- a run of commands ----------------------------------------------------------------------

    /** Reads the body as a run, and moves to its first command. */
    public void beginRun() {
        kind = ClientRequest.COMMAND;
        level = 0;
        runEnd = offset + length;
        nth = 0;
        count(0);
        moveTo(offset);
    }

    /** Whether this is a command of a run; false after its last one, and for any other request. */
    public boolean isInRun() {
        return offset < runEnd;
    }

    /** Returns the buffer offset of the current command's length prefix. */
    public int place() {
        return offset - CommandRun.HEAD_LENGTH;
    }

    /** Moves to the next command of the run. */
    public void next() {
        count(1);
        moveTo(place() + CommandRun.lengthOf(length));
    }

    /**
     * Moves past commands that were appended as one frame, and adds their requesters to
     * {@code pending}.
     *
     * @param to    where these commands end
     * @param bytes what they count for the circuit breakers
     */
    public void onAppended(final long firstIndex, final int count, final int to, final int bytes,
            final PendingCommands pending) {
        int done = 0;
        while (done < count) {
            final int range = requesters == null ? count : rangeLength(count - done);
            pending.add(firstIndex + done, range, requester, correlation,
                    done + range == count ? bytes : 0);
            count(range);
            done += range;
        }
        moveTo(to);
    }

    /** How many of the next commands share a requester and have consecutive correlation ids. */
    private int rangeLength(final int most) {
        int range = 1;
        while (range < most && requesters[nth + range] == requester
                && correlations[nth + range] == correlation + range) {
            range++;
        }
        return range;
    }

    private void count(final int commands) {
        nth += commands;
        seq += commands;
        correlation += commands;
        if (requesters != null && nth < requesters.length) {
            requester = requesters[nth];
            correlation = correlations[nth];
        }
    }

    private void moveTo(final int place) {
        offset = CommandRun.commandOffset(place);
        length = place < runEnd ? CommandRun.commandLength(buffer, place) : 0;
    }
}
