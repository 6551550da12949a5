package io.quorate.internal.sealing;

import static io.quorate.security.SecurityMode.REQUIRED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.security.ClusterKeys;
import io.quorate.wire.Message;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Properties of the parsers of sealed streams: whatever is done to a frame, nothing changes. */
class BadFramesTest {
    private static final ClusterKeys KEYS = new ClusterKeys();
    private static final HandshakeParties ROUTE = new HandshakeParties(7, 1, 2, 0, 99);

    private final StreamEnds ends =
            new StreamEnds(KEYS.ofMember(1, REQUIRED), KEYS.ofMember(2, REQUIRED), ROUTE);

    /** Flips a bit, cuts, lengthens or overwrites a frame; the result differs from it. */
    private static byte[] damaged(final byte[] frame, final Random random) {
        final byte[] result = switch (random.nextInt(4)) {
            case 0 -> Arrays.copyOf(frame, random.nextInt(frame.length));
            case 1 -> Arrays.copyOf(frame, frame.length + 1 + random.nextInt(300));
            default -> frame.clone();
        };
        if (result.length == frame.length) {
            final int at = random.nextInt(random.nextBoolean() ? 16 : frame.length);
            result[at] ^= (byte) (random.nextBoolean() ? 1 << random.nextInt(8)
                    : 1 + random.nextInt(255));
        }
        return result;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aDamagedFrameIsCountedAndTheWholeOneStillOpens(final long seed) {
        final Random random = new Random(seed);
        ends.run(50);
        for (int i = 1; i <= 1_000; i++) {
            final String text = "x".repeat(1 + random.nextInt(200));
            final byte[] frame = ends.seal(text);

            ends.deliver(damaged(frame, random));
            assertEquals(List.of(), ends.received);
            ends.deliver(frame);
            assertEquals(text, ends.received.remove(0));
        }
        // A frame whose type became HELLO is not counted: it is for another key.
        assertTrue(ends.counters.rejected() > 990);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aDamagedHelloIsNeverAnswered(final long seed) {
        final Random random = new Random(seed);
        final byte[] hello = new StreamEnds(KEYS.ofMember(1, REQUIRED), KEYS.ofMember(2, REQUIRED),
                ROUTE).run(20).recorded.get(0);
        for (int i = 0; i < 100; i++) {
            ends.respondAs(ROUTE);
            ends.deliver(damaged(hello, random));
            ends.runResponder();

            assertFalse(ends.responder.isShakingHands());
        }
        ends.respondAs(ROUTE);
        ends.deliver(hello);
        ends.runResponder();
        assertTrue(ends.responder.isShakingHands());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aDamagedAnswerYieldsNoKeysAndSpoilsNoHandshake(final long seed) {
        final Random random = new Random(seed);
        final byte[] answer = heldAnswer();
        for (int i = 0; i < 100; i++) {
            answerWith(damaged(answer, random));
            assertNull(ends.initiator.peer());
        }
        answerWith(answer);
        assertNotNull(ends.initiator.peer());
    }

    /** Runs a handshake until its answer is ready, and keeps that from the initiator. */
    private byte[] heldAnswer() {
        ends.run(10);
        ends.initiator.tend(ends.nowNs, (frame, length) -> ends.deliver(frame.byteArray()));
        ends.computations.remove().run();
        ends.responder.tend(ends.nowNs, (frame, length) -> true);
        return ends.responder.answer().byteArray();
    }

    private void answerWith(final byte[] bytes) {
        final DirectBuffer frame = new UnsafeBuffer(bytes);
        if (SealedFrameHeader.isResponse(frame, 0, bytes.length)
                && ends.initiator.onResponse(frame, 0, bytes.length)) {
            ends.computations.remove().run();
        }
        ends.initiator.tend(ends.nowNs, (sent, length) -> true);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void randomBytesWithAnEnvelopeDisturbNoStream(final long seed) {
        final Random random = new Random(seed);
        final int keyId = ends.run(50).keyId();
        for (int i = 0; i < 3_000; i++) {
            final byte[] junk = new byte[random.nextInt(260)];
            random.nextBytes(junk);
            if (junk.length >= SealedFrameHeader.LENGTH) {
                SealedFrameHeader.write(new UnsafeBuffer(junk), SealedFrameHeader.HELLO
                        + random.nextInt(4),
                        random.nextBoolean() ? keyId : random.nextInt(), random.nextInt(3));
            }
            ends.deliver(junk);
            assertTrue(ends.initiator.open(new UnsafeBuffer(junk), 0, junk.length) < 0);
        }
        ends.run(50).send("whole");

        assertEquals(List.of("whole"), ends.received);
    }

    @Test
    void aFloodOfBadHellosIsComputedFiveTimesASecond() {
        final byte[] hello = SealedFrameHeader.of(SealedFrameHeader.HELLO, 1,
                SealedFrameHeader.hintOf(KEYS.member(2).publicKey().bytes()), new byte[100])
                .byteArray();
        for (int i = 0; i < 10_000; i++) {
            ends.nowNs += 100_000;
            ends.deliver(hello);
            ends.runResponder();
        }

        assertEquals(5, ends.computed);
        assertEquals(10_000, ends.counters.rejected());
    }

    @Test
    void aFrameOfAnotherVersionOrOfMoreThanTwoMegabytesIsNotOpened() {
        final byte[] older = ends.run(50).seal("older");
        older[4] = Message.VERSION;
        ends.deliver(older);
        ends.send("x".repeat(SealedFrameHeader.FRAME_MAX));

        assertEquals(List.of(), ends.received);
        assertEquals(2, ends.counters.rejected());
    }
}
