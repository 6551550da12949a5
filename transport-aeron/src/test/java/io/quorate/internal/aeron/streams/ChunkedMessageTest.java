package io.quorate.internal.aeron.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Pieces of long messages are joined only if they belong together. */
class ChunkedMessageTest {
    private static final int PIECE = 4;
    private static final int LENGTH = 2 * PIECE;

    private final List<String> received = new ArrayList<>();
    private final ChunkedMessage.Assembler assembler =
            new ChunkedMessage.Assembler((buffer, offset, length, header) ->
                    received.add(buffer.getStringWithoutLengthAscii(offset, length)));

    /** A piece arrives in that image, with the reserved value that says where it belongs. */
    private void arrive(final String image, final String piece, final long reservedValue) {
        final UnsafeBuffer frame =
                new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH + piece.length()]);
        frame.putLong(DataHeaderFlyweight.RESERVED_VALUE_OFFSET, reservedValue);
        frame.putStringWithoutLengthAscii(DataHeaderFlyweight.HEADER_LENGTH, piece);
        final Header header = new Header(0, 0, image);
        header.buffer(frame);
        assembler.onFragment(frame, DataHeaderFlyweight.HEADER_LENGTH, piece.length(), header);
    }

    private void arrive(final String image, final String piece, final int at) {
        arrive(image, piece, (long) LENGTH << Integer.SIZE | at);
    }

    @Test
    void piecesOfOneMessageAreJoinedAndWholeMessagesArePassedOn() {
        arrive("member 1", "whole", 0L);
        arrive("member 1", "long", 0);
        arrive("member 1", "er..", PIECE);
        assertEquals(List.of("whole", "longer.."), received);
    }

    /** Both images may have messages to be read when the member has restarted. */
    @Test
    void piecesFromBeforeAndAfterARestartAreNotJoined() {
        arrive("before", "old1", 0);
        arrive("after", "new1", 0);
        arrive("before", "old2", PIECE);
        arrive("after", "new2", PIECE);
        assertEquals(List.of("new1new2"), received);
    }

    @Test
    void aMessageThatLacksAPieceIsDropped() {
        arrive("member 1", "end1", PIECE);
        arrive("member 1", "new1", 0);
        arrive("member 1", "new2", PIECE);
        assertEquals(List.of("new1new2"), received);
    }
}
