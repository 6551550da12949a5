package io.quorate.internal.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.CommandRun;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Requests and replies with several commands. */
class BatchesTest {
    private static final int COMMANDS_AT = ClientRequest.bodyOffset();

    private static UnsafeBuffer frame(final Message message, final UnsafeBuffer body,
            final int length) {
        message.seal(length);
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[message.fixedLength() + length]);
        frame.putBytes(0, message.buffer(), 0, message.fixedLength());
        frame.putBytes(message.fixedLength(), body, 0, length);
        return frame;
    }

    private static ClientRequest heard(final UnsafeBuffer run, final int length) {
        final ClientRequest said = ClientRequest.allocated().kind(ClientRequest.COMMANDS, 0)
                .body(run, 0, length);
        final UnsafeBuffer frame = frame(said, run, length);
        assertEquals(Message.Validity.SOUND, Message.validate(frame, 0, frame.capacity(), 0));
        final ClientRequest heard = new ClientRequest();
        heard.wrap(frame, 0, frame.capacity());
        return heard;
    }

    @Test
    void commandsOfAnyLengthAreReadAsTheyWereWritten() {
        final UnsafeBuffer run = new UnsafeBuffer(new byte[4096]);
        final UnsafeBuffer command = new UnsafeBuffer(new byte[64]);
        int length = 0;
        for (int bytes = 0; bytes < 40; bytes++) {
            command.setMemory(0, 64, (byte) bytes);
            assertEquals(length + CommandRun.lengthOf(bytes),
                    CommandRun.write(run, length, command, 0, bytes));
            length += CommandRun.lengthOf(bytes);
        }
        final ClientRequest heard = heard(run, length);
        assertTrue(heard.isSound());
        int at = COMMANDS_AT;
        for (int bytes = 0; bytes < 40; bytes++) {
            assertEquals(bytes, CommandRun.commandLength(heard.buffer(), at));
            for (int i = 0; i < bytes; i++) {
                assertEquals(bytes, heard.buffer().getByte(CommandRun.commandOffset(at) + i));
            }
            at = CommandRun.next(heard.buffer(), at);
        }
        assertEquals(heard.buffer().capacity(), at);
    }

    @Test
    void aRequestWithIncompleteCommandsIsRefused() {
        final UnsafeBuffer run = new UnsafeBuffer(new byte[64]);
        assertFalse(heard(run, 0).isSound(), "none at all");
        CommandRun.write(run, 0, new UnsafeBuffer(new byte[12]), 0, 12);
        assertTrue(heard(run, 16).isSound());
        assertFalse(heard(run, 20).isSound(), "bytes after the last one");
        for (final int length : List.of(-1, 13, 1 << 20, Integer.MAX_VALUE, Integer.MIN_VALUE)) {
            run.putInt(0, length, java.nio.ByteOrder.LITTLE_ENDIAN);
            assertFalse(heard(run, 16).isSound(), "length " + length);
        }
        final SplittableRandom random = new SplittableRandom(42);
        for (int i = 0; i < 10_000; i++) {
            final byte[] noise = new byte[random.nextInt(64)];
            random.nextBytes(noise);
            heard(new UnsafeBuffer(noise), noise.length).isSound();      // and never throws
        }
    }

    private static ClientReplies replies(final UnsafeBuffer body, final int length) {
        final ClientReplies said = ClientReplies.allocated();
        said.body(body, length);
        final UnsafeBuffer frame = frame(said, body, length);
        assertEquals(Message.Validity.SOUND, Message.validate(frame, 0, frame.capacity(), 0));
        final ClientReplies heard = new ClientReplies();
        heard.wrap(frame, 0, frame.capacity());
        return heard;
    }

    @Test
    void repliesAreReadOneAfterTheOther() {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[4096]);
        final UnsafeBuffer reply = new UnsafeBuffer(new byte[] {1, 2, 3, 4, 5, 6, 7, 8, 9});
        int length = 0;
        for (int i = 0; i < 10; i++) {
            length = ClientReplies.write(body, length, 2, i, 100 + i, 200 + i, reply, i);
        }
        final ClientReplies heard = replies(body, length);
        assertTrue(heard.isSound());
        final List<String> read = new ArrayList<>();
        final ClientReply record = new ClientReply();
        for (int at = heard.first(); heard.has(at); at = heard.next(at)) {
            assertEquals(1, heard.count(at));
            heard.read(at, 0, record);
            final byte[] bytes = new byte[record.bodyLength()];
            record.buffer().getBytes(ClientReply.bodyOffset(), bytes);
            assertEquals(bytes.length, bytes.length == 0 ? 0 : bytes[bytes.length - 1]);
            read.add(record.outcome() + " " + record.leaderId() + " " + record.correlation() + " "
                    + record.index() + " " + bytes.length);
        }
        assertEquals(10, read.size());
        assertEquals("2 0 100 200 0", read.get(0));
        assertEquals("2 9 109 209 9", read.get(9));
    }

    @Test
    void repliesToConsecutiveCommandsShareARecord() {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[4096]);
        final UnsafeBuffer reply = new UnsafeBuffer(new byte[9]);
        int length = ClientReplies.write(body, 0, 2, 1, 100, 200, reply, 9);
        for (int i = 1; i < 50; i++) {
            assertTrue(ClientReplies.isNext(body, 0, 2, 1, 100 + i, 200 + i, 9));
            assertFalse(ClientReplies.isNext(body, 0, 3, 1, 100 + i, 200 + i, 9), "outcome");
            assertFalse(ClientReplies.isNext(body, 0, 2, 2, 100 + i, 200 + i, 9), "leader");
            assertFalse(ClientReplies.isNext(body, 0, 2, 1, 101 + i, 200 + i, 9), "number");
            assertFalse(ClientReplies.isNext(body, 0, 2, 1, 100 + i, 201 + i, 9), "index");
            assertFalse(ClientReplies.isNext(body, 0, 2, 1, 100 + i, 200 + i, 8), "length");
            reply.setMemory(0, 9, (byte) i);
            length = ClientReplies.join(body, 0, length, reply, 9);
        }
        final ClientReplies heard = replies(body, length);
        assertTrue(heard.isSound());
        assertEquals(50, heard.count(heard.first()));
        assertFalse(heard.has(heard.next(heard.first())));
        final ClientReply record = new ClientReply();
        for (int i = 0; i < 50; i++) {
            heard.read(heard.first(), i, record);
            assertEquals(100 + i, record.correlation());
            assertEquals(200 + i, record.index());
            assertEquals(9, record.bodyLength());
            assertEquals(i, record.buffer().getByte(ClientReply.bodyOffset() + 8));
        }
        for (final int more : List.of(-1, 50, 65_536, Integer.MAX_VALUE, Integer.MIN_VALUE)) {
            body.putInt(28, more, java.nio.ByteOrder.LITTLE_ENDIAN);
            assertFalse(replies(body, length).isSound(), "more " + more);
        }
    }

    @Test
    void damagedRepliesAreRefused() {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[64]);
        ClientReplies.write(body, 0, 2, 1, 100, 200, new UnsafeBuffer(new byte[8]), 8);
        assertTrue(replies(body, 40).isSound());
        assertFalse(replies(body, 0).isSound(), "none at all");
        assertFalse(replies(body, 44).isSound(), "bytes after the last one");
        for (final int length : List.of(-1, 9, 1 << 20, Integer.MAX_VALUE, Integer.MIN_VALUE)) {
            body.putInt(24, length, java.nio.ByteOrder.LITTLE_ENDIAN);
            assertFalse(replies(body, 40).isSound(), "length " + length);
        }
        body.putInt(24, 8, java.nio.ByteOrder.LITTLE_ENDIAN);
        body.putInt(0, 0);
        assertFalse(replies(body, 40).isSound(), "no outcome");
    }
}
