package io.quorate.internal.sealing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.port.TransportCounters;
import io.quorate.security.Keyring;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The two ends of a sealed stream in virtual time, with a record of what has passed between. */
final class StreamEnds {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    final TransportCounters counters = new TransportCounters();      // of the responder
    final List<String> warnings = new ArrayList<>();
    final List<byte[]> recorded = new ArrayList<>();                 // on the way to the responder
    final List<String> received = new ArrayList<>();
    final Queue<Runnable> computations = new ArrayDeque<>();
    final SealingContext calling;
    final SealingContext called;
    SealedStreamInitiator initiator;
    SealedStreamResponder responder;
    long nowNs;
    long callerSleptMs;
    long calledSleptMs;
    long answerDelayNs;                                              // as behind many others
    int computed;
    private long waitedNs;

    StreamEnds(final Keyring ofInitiator, final Keyring ofResponder, final HandshakeParties route) {
        calling = new SealingContext(ofInitiator, new TransportCounters(),
                new SealingContext.Environment(
                        computations::add, computations::add, () -> nowNs / 1_000_000
                                + callerSleptMs,
                        () -> {}, warnings::add));
        called = new SealingContext(ofResponder, counters,
                new SealingContext.Environment(computations::add,
                        computations::add, () -> nowNs / 1_000_000 + calledSleptMs, () -> {},
                        warnings::add));
        initiator = new SealedStreamInitiator(calling, route, new byte[] {42}, nowNs);
        respondAs(route);
    }

    /** Replaces the responder, as a new image of the stream does. */
    void respondAs(final HandshakeParties route) {
        responder = new SealedStreamResponder(called, route, "127.0.0.1:7", nowNs);
    }

    /** Runs both ends and their handshake threads for that long. */
    StreamEnds run(final long millis) {
        for (long step = 0; step < TimeUnit.MILLISECONDS.toNanos(millis) / STEP_NS; step++) {
            nowNs += STEP_NS;
            calling.tend(nowNs);
            initiator.tend(nowNs, (frame, length) -> deliver(record(frame, length)));
            waitedNs = responder.isBusy() ? waitedNs + STEP_NS : 0;
            if (waitedNs == 0 || waitedNs > answerDelayNs) {
                runResponder();
            } else {
                compute();                       // but the responder does not see the result yet
            }
        }
        return this;
    }

    /** Runs the responder alone for one step. */
    void runResponder() {
        compute();
        called.tend(nowNs);
        responder.tend(nowNs, this::respond);
        if (responder.unanswered() != null) {
            respond(responder.answer(), responder.answer().capacity());
            responder.onAnswered();
        }
    }

    private void compute() {
        while (!computations.isEmpty()) {
            computed++;
            computations.remove().run();
        }
    }

    private boolean respond(final DirectBuffer frame, final int length) {
        initiator.onResponse(frame, 0, length);
        return true;
    }

    private byte[] record(final DirectBuffer frame, final int length) {
        final byte[] bytes = new byte[length];
        frame.getBytes(0, bytes);
        recorded.add(bytes);
        return bytes;
    }

    /** Seals a text without sending it. */
    byte[] seal(final String text) {
        final UnsafeBuffer bytes = new UnsafeBuffer(text.getBytes(US_ASCII));
        return record(calling.sealed(), initiator.seal(bytes, bytes.capacity(), null, 0, 0));
    }

    void send(final String text) {
        deliver(seal(text));
    }

    /** Hands a frame to the responder, as a transport does. */
    boolean deliver(final byte[] bytes) {
        final UnsafeBuffer frame = new UnsafeBuffer(bytes);
        final int opened = responder.open(frame, 0, bytes.length);
        if (opened < 0) {
            responder.onOther(frame, 0, bytes.length, nowNs);
        } else if (opened > 0) {
            received.add(called.opened().getStringWithoutLengthAscii(0, opened));
        }
        return true;
    }

    /** The id of the keys that the initiator seals with. */
    int keyId() {
        return SealedFrameHeader.keyIdOf(new UnsafeBuffer(seal("")), 0);
    }
}
