package io.quorate.node.requests;

import io.quorate.node.replies.PendingCommands;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.CommandRun;

/**
 * The commands of a {@link CommandRun} that are not yet appended, forwarded or refused. All are of
 * one session, with numbers that rise by one, or all are without a session.
 *
 * <p>A client's run has one requester, and its correlations rise by one. A run that was joined from
 * the commands of submitters has a requester and a correlation for each command.
 */
final class CommandBatchCursor {
    private final IncomingRequest next = new IncomingRequest();
    private final long[] requesters;             // these two are null for a client's run
    private final long[] correlations;
    private int nth;
    private int place;
    private int end;

    /** Creates a cursor for clients' runs. */
    CommandBatchCursor() {
        this(null, null);
    }

    /** Creates a cursor for runs whose commands have these requesters and correlations. */
    CommandBatchCursor(final long[] requesters, final long[] correlations) {
        this.requesters = requesters;
        this.correlations = correlations;
    }

    /** Moves to the first command of {@code run}, a request whose body is a batch of commands. */
    void wrap(final IncomingRequest run) {
        next.from(run.requester(), run.correlation());
        next.kind(ClientRequest.COMMAND, 0);
        next.session(run.session(), run.seq(), run.firstOutstanding());
        next.body(run.buffer(), run.offset(), 0);
        nth = 0;
        end = run.offset() + run.length();
        moveTo(run.offset());
    }

    boolean hasNext() {
        return place < end;
    }

    /** The next command, as a request of its own. */
    IncomingRequest next() {
        return next;
    }

    /** Returns the buffer offset of the next command's length prefix. */
    int place() {
        return place;
    }

    /** Where the run ends. */
    int end() {
        return end;
    }

    /** Moves past the next command. */
    void skip() {
        count(1);
        moveTo(place + CommandRun.lengthOf(next.length()));
    }

    /**
     * Moves past commands that were appended as one frame, and adds their requesters to
     * {@code pending}.
     *
     * @param to    where these commands end
     * @param bytes what they count for the circuit breakers
     */
    void onAppended(final long firstIndex, final int count, final int to, final int bytes,
            final PendingCommands pending) {
        int done = 0;
        while (done < count) {
            final int range = rangeLength(count - done);
            pending.add(firstIndex + done, range, next.requester(), next.correlation(),
                    done + range == count ? bytes : 0);
            count(range);
            done += range;
        }
        moveTo(to);
    }

    /**
     * Returns how many of the next commands, up to {@code most}, share a requester and have
     * consecutive correlation ids.
     */
    private int rangeLength(final int most) {
        if (requesters == null) {
            return most;
        }
        int range = 1;
        while (range < most && requesters[nth + range] == next.requester()
                && correlations[nth + range] == next.correlation() + range) {
            range++;
        }
        return range;
    }

    private void count(final int commands) {
        nth += commands;
        next.session(next.session(), next.seq() + commands, next.firstOutstanding());
        if (requesters == null) {
            next.from(next.requester(), next.correlation() + commands);
        } else if (nth < requesters.length) {
            next.from(requesters[nth], correlations[nth]);
        }
    }

    private void moveTo(final int at) {
        place = at;
        if (hasNext()) {
            next.body(next.buffer(), CommandRun.commandOffset(at),
                    CommandRun.commandLength(next.buffer(), at));
        }
    }
}
