package io.quorate.internal.aeron.streams;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.ReservedValueSupplier;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A message that is longer than its publication takes. It is sent as several Aeron messages, as the
 * receiver makes room for them, and put together there. So a stream for long messages needs no more
 * shared memory than one for short messages.
 *
 * <p>Aeron's reserved value tells where a piece belongs; for a whole message it is 0:
 * <pre>
 *  0                       32                      64
 *  +-----------------------+-----------------------+
 *  |   offset of the piece | length of the message |
 *  +-----------------------+-----------------------+
 * </pre>
 */
public final class ChunkedMessage {
    private static final int PIECE = 64 << 10;
    private static final int LENGTH_MAX = 2 << 20;

    private final UnsafeBuffer message;
    private final ReservedValueSupplier place = this::place;
    private int sent;

    /** Copies a message. */
    public ChunkedMessage(final DirectBuffer head, final int headLength, final DirectBuffer body,
            final int offset, final int length) {
        message = new UnsafeBuffer(new byte[headLength + length]);
        message.putBytes(0, head, 0, headLength);
        message.putBytes(headLength, body, offset, length);
    }

    private long place(final DirectBuffer term, final int frame, final int frameLength) {
        return (long) message.capacity() << Integer.SIZE | sent;
    }

    /**
     * Sends the pieces for which there is room.
     *
     * @return 0 if there was room for all; else Aeron's reason why the next one was refused
     */
    public long offerTo(final ExclusivePublication publication) {
        while (sent < message.capacity()) {
            final int length = Math.min(PIECE, message.capacity() - sent);
            long position = publication.offer(message, sent, length, place);
            if (position == Publication.ADMIN_ACTION) {
                position = publication.offer(message, sent, length, place);
            }
            if (position < 0) {
                return position;
            }
            sent += length;
        }
        return 0;
    }

    /**
     * Puts messages together that came in pieces, and passes on all others as they are. Only pieces
     * from one Aeron image belong together: an image ends when its sender ends, and when the
     * receiver has missed some of it.
     */
    public static final class Assembler implements FragmentHandler {
        private final FragmentHandler handler;
        private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
        private Object image;                            // that the message comes from
        private int received;

        public Assembler(final FragmentHandler handler) {
            this.handler = handler;
        }

        @Override
        public void onFragment(final DirectBuffer buffer, final int offset, final int length,
                final Header header) {
            final long place = header.reservedValue();
            if (place == 0) {
                handler.onFragment(buffer, offset, length, header);
            } else {
                onPiece(buffer, offset, length, header, (int) place,
                        (int) (place >>> Integer.SIZE));
            }
        }

        /**
         * Adds a piece to its message. An incomplete message is dropped when the next one begins.
         */
        @SuppressWarnings("ReferenceEquality")       // identity is meant
        private void onPiece(final DirectBuffer buffer, final int offset, final int length,
                final Header header, final int at, final int messageLength) {
            if (at == 0 && messageLength > 0 && messageLength <= LENGTH_MAX) {
                message.wrap(new byte[messageLength]);
                image = header.context();
                received = 0;
            }
            if (at != received || messageLength != message.capacity() || header.context() != image
                    || length > messageLength - at) {
                return;
            }
            message.putBytes(at, buffer, offset, length);
            received += length;
            if (received == messageLength) {
                handler.onFragment(message, 0, messageLength, header);
                message.wrap(0, 0);
                image = null;
                received = 0;
            }
        }
    }
}
