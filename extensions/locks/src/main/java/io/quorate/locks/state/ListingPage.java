package io.quorate.locks.state;

import io.quorate.locks.protocol.CoordinatorResponse;
import io.quorate.locks.protocol.QueueRow;
import io.quorate.locks.protocol.ResponseStatus;
import io.quorate.locks.protocol.SessionRow;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** One reply of an operator's list of sessions or locks. */
final class ListingPage {
    /** A page takes no further row beyond this, so that it delays nobody else. */
    private static final int BYTES_MAX = 64 << 10;

    private final CoordinatorTables tables;
    private final ByteBuffer rows;

    ListingPage(final CoordinatorTables tables, final int room) {
        this.tables = tables;
        rows = ByteBuffer.allocate(Math.min(room, BYTES_MAX));
    }

    CoordinatorResponse ofSessions(final long firstId) {
        for (final SessionTable.Entry session : tables.sessions.from(firstId)) {
            if (!add(new SessionRow(session.id, session.owner, session.client,
                    session.address.address(), session.timeoutMs, session.isRevoked()),
                    SessionRow::write)) {
                return upTo(rows.position(), ResponseStatus.MORE, 0);
            }
        }
        return upTo(rows.position(), ResponseStatus.OK, 0);
    }

    /**
     * Lists whole queues, so that each is of one moment, unless the first alone is too long. The
     * response's number is the place at which to go on in the last queue listed.
     */
    CoordinatorResponse ofQueues(final String firstName, final long firstPlace) {
        for (final String name : tables.locks.namesFrom(firstName)) {
            final int start = rows.position();
            final long skipped = name.equals(firstName) ? firstPlace : 0;
            long place = 0;
            for (final LockTable.Claim claim : tables.locks.queue(name)) {
                if (place >= skipped && !add(new QueueRow(name, claim.session,
                        tables.sessions.find(claim.session).owner, claim.token), QueueRow::write)) {
                    return start == 0 ? upTo(rows.position(), ResponseStatus.MORE, place)
                            : upTo(start, ResponseStatus.MORE, Long.MAX_VALUE);
                }
                place++;
            }
        }
        return upTo(rows.position(), ResponseStatus.OK, 0);
    }

    private <T> boolean add(final T row, final DataRecords.Writer<T> writer) {
        final byte[] bytes = DataRecords.encode(row, writer);
        final boolean fits = bytes.length <= rows.remaining();
        if (fits) {
            rows.put(bytes);
        }
        return fits;
    }

    private CoordinatorResponse upTo(final int length, final ResponseStatus status,
            final long number) {
        return status == ResponseStatus.MORE && length == 0
                ? CoordinatorResponse.refused("a name is too long for the members' max-reply")
                : CoordinatorResponse.of(status, number, Arrays.copyOf(rows.array(), length));
    }
}
