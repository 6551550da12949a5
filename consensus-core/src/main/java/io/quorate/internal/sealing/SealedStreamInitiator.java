package io.quorate.internal.sealing;

import io.quorate.internal.links.LivenessLinkTokens;
import io.quorate.security.KeyList;
import io.quorate.security.OwnKey;
import io.quorate.security.TrustedKey;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The calling end of one stream: it makes handshakes, seals frames and opens replies. It sends a
 * HELLO for each listed key of the member, as it cannot know which of them that has, and repeats
 * them until one is answered. A new handshake follows each hour, after a suspension and when the
 * responder asks for it; the present keys go on until it is done.
 *
 * <p>Each old key in the list makes a handshake slightly slower. If a member has more than four, it
 * counts the further HELLOs as rejected frames.
 */
public final class SealedStreamInitiator {
    private static final long RENEW_NS = TimeUnit.HOURS.toNanos(1);
    private static final long REPEAT_MIN_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long REPEAT_MAX_NS = TimeUnit.SECONDS.toNanos(1);
    // A responder that has lost its answer takes the same HELLO for a recorded one, so a new one
    // follows. Each lives twice as long: a crowded responder would only ever answer those before.
    private static final long HELLO_LIFE_MIN_NS = TimeUnit.SECONDS.toNanos(5);
    static final long HELLO_LIFE_MAX_NS = TimeUnit.SECONDS.toNanos(40);
    // How long replies under the keys before may still come.
    private static final long LATE_REPLIES_NS = TimeUnit.SECONDS.toNanos(10);
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final SealingContext sealing;
    private final HandshakeParties route;
    private final byte[] payload;
    private final List<InitiatorHello> unrefused = new ArrayList<>();
    private List<InitiatorHello> hellos = List.of();
    private CompletableFuture<List<InitiatorHello>> beginning;
    private CompletableFuture<InitiatorHello.Outcome> finishing;
    private SessionKeys keys;
    private SessionKeys formerKeys;
    private KeyList list;
    private int suspensions;
    private boolean isWanted = true;             // a handshake
    private boolean isQuiet;
    private boolean isConfirmationDue;
    private int refusal = SealedFrameHeader.OTHER_KEY;
    private int sent;                            // of the hellos, in this round
    private long beginAtNs;
    private long repeatAtNs;
    private long repeatNs = REPEAT_MIN_NS;
    private long helloLifeNs = HELLO_LIFE_MIN_NS;
    private long keyedNs;

    /** For a new stream. The payload is sealed into each HELLO, and may be played again. */
    public SealedStreamInitiator(final SealingContext sealing, final HandshakeParties route,
            final byte[] payload, final long nowNs) {
        this.sealing = sealing;
        this.route = route;
        this.payload = payload.clone();
        list = sealing.list();
        suspensions = sealing.suspensions();
        beginAtNs = nowNs;
    }

    /**
     * Runs the next steps of a handshake. Call it several times a second.
     *
     * @return whether to call it again at once
     */
    public boolean tend(final long nowNs, final HandshakeFrameSender toResponder) {
        noticeChanges(nowNs);
        if (finishing != null && finishing.isDone()) {
            onFinished(finishing.join(), nowNs);
        }
        if (isConfirmationDue) {
            isConfirmationDue = !toResponder.offer(sealing.sealed(), seal(NOTHING, 0, null, 0, 0));
        }
        if (isWanted && !isQuiet && finishing == null) {
            call(nowNs, toResponder);
        }
        return beginning != null || finishing != null
                || isWanted && !isQuiet && !unrefused.isEmpty() && repeatNs == REPEAT_MIN_NS;
    }

    private void noticeChanges(final long nowNs) {
        if (list != sealing.list()) {
            list = sealing.list();
            keys = SessionKeys.ifListed(keys, list);
            formerKeys = SessionKeys.ifListed(formerKeys, list);
            isConfirmationDue &= keys != null;
            if (keys == null) {
                callAgain(nowNs);
            }
        }
        isWanted |= suspensions != sealing.suspensions()
                || keys != null && nowNs - keyedNs > RENEW_NS;
        suspensions = sealing.suspensions();
        if (formerKeys != null && nowNs - keyedNs > LATE_REPLIES_NS) {
            formerKeys = null;
        }
    }

    /** Starts a new handshake now, without waiting for the retry delay. */
    public void callAgain(final long nowNs) {
        isWanted = true;
        isQuiet = false;
        beginAtNs = nowNs;
    }

    /**
     * Stops resending HELLO frames. Call it when the responder seems to have no key, as it would
     * count each frame as an error.
     */
    public void keepQuiet() {
        isQuiet = true;
    }

    private void call(final long nowNs, final HandshakeFrameSender toResponder) {
        if (beginning == null && nowNs - beginAtNs >= 0) {
            beginAtNs = nowNs + helloLifeNs;
            helloLifeNs = Math.min(2 * helloLifeNs, HELLO_LIFE_MAX_NS);
            final List<TrustedKey> candidates = list.ofMember(route.to());
            beginning = sealing.compute(route, () -> hellosFor(candidates));
        }
        if (beginning != null && beginning.isDone()) {
            onBegun(nowNs);
        } else if (sent == hellos.size() && nowNs - repeatAtNs >= 0) {
            reorderHellos();
            sent = 0;
            repeatNs = Math.min(2 * repeatNs, REPEAT_MAX_NS);
            repeatAtNs = nowNs + repeatNs;
        }
        while (sent < hellos.size() && toResponder.offer(hellos.get(sent).frame(),
                hellos.get(sent).frame().capacity())) {
            sent++;
        }
    }

    /** Computes a HELLO for each usable key. Throws only if there are keys and none is usable. */
    private List<InitiatorHello> hellosFor(final List<TrustedKey> candidates) {
        final List<InitiatorHello> usable = new ArrayList<>();
        IllegalArgumentException unusable = null;
        for (final TrustedKey key : candidates) {
            try {
                usable.add(new InitiatorHello(route, sealing.keyring().own(), key, payload));
            } catch (final IllegalArgumentException e) {
                unusable = e;
            }
        }
        if (usable.isEmpty() && unusable != null) {
            throw unusable;
        }
        return usable;
    }

    /**
     * Puts other HELLOs first for the next round. Of one burst, a responder refuses only the first
     * few, and computes only the first whose hint fits its key.
     */
    private void reorderHellos() {
        if (hellos.size() > 1) {
            Collections.rotate(hellos, -1);
            hellos.sort(Comparator.comparing(hello -> !unrefused.contains(hello)));
        }
    }

    private void onBegun(final long nowNs) {
        try {
            hellos = beginning.join();
        } catch (final CompletionException unusable) {
            hellos = List.of();
            sealing.warn(nowNs, unusable.getCause()::getMessage);
        }
        beginning = null;
        unrefused.clear();
        unrefused.addAll(hellos);
        sent = 0;
        repeatNs = REPEAT_MIN_NS;
        repeatAtNs = nowNs + repeatNs;
    }

    /**
     * Handles a handshake answer or a notice, if it is meant for this stream.
     *
     * @return whether it is an answer; {@link #tend} then completes the handshake
     */
    public boolean onResponse(final DirectBuffer frame, final int offset, final int length) {
        final int keyId = SealedFrameHeader.keyIdOf(frame, offset);
        final InitiatorHello hello = helloOf(keyId);
        final int detail = SealedFrameHeader.detailOf(frame, offset);
        if (SealedFrameHeader.typeOf(frame, offset, length) == SealedFrameHeader.ANSWER) {
            if (hello == null || finishing != null) {
                return false;
            }
            final byte[] answer = SealedFrameHeader.bodyOf(frame, offset, length);
            finishing = sealing.compute(route, () -> hello.finish(answer));
            return true;
        }
        if (detail == SealedFrameHeader.RENEW) {
            isWanted |= SessionKeys.match(keys, keyId);
        } else if (hello != null) {
            unrefused.remove(hello);
            refusal = Math.max(refusal, detail);
            isQuiet = false;                     // it has keys, and its list may change
        }
        return false;
    }

    private InitiatorHello helloOf(final int keyId) {
        for (final InitiatorHello hello : hellos) {
            if (hello.keyId() == keyId) {
                return hello;
            }
        }
        return null;
    }

    private void onFinished(final InitiatorHello.Outcome outcome, final long nowNs) {
        finishing = null;
        if (outcome == null || SessionKeys.ifListed(outcome.keys(), list) == null) {
            sealing.reject();
            return;
        }
        formerKeys = keys;
        keys = outcome.keys();
        keyedNs = nowNs;
        sealing.keyring().linkNumbers().put(route.clusterId(), route.from(), route.to(),
                outcome.link());
        isConfirmationDue = true;
        isWanted = false;
        isQuiet = false;
        beginning = null;
        helloLifeNs = HELLO_LIFE_MIN_NS;
        beginAtNs = nowNs + REPEAT_MIN_NS;       // however often the responder asks
        hellos = List.of();
        unrefused.clear();
        sent = 0;
    }

    /**
     * Encrypts a message into {@link SealingContext#sealed}; returns the frame's length. Call it
     * only once the stream has keys.
     */
    public int seal(final DirectBuffer head, final int headLength, final DirectBuffer body,
            final int offset, final int length) {
        return keys.sending.seal(head, headLength, body, offset, length, sealing.outgoing);
    }

    /**
     * Decrypts a reply into {@link SealingContext#opened}; returns its length, or a negative value
     * if the frame is rejected.
     */
    public int open(final DirectBuffer frame, final int offset, final int length) {
        if (SealedFrameHeader.typeOf(frame, offset, length) != SealedFrameHeader.SEALED) {
            return FrameCipher.REJECTED;
        }
        final int keyId = SealedFrameHeader.keyIdOf(frame, offset);
        final SessionKeys named = SessionKeys.match(keys, keyId) ? keys : formerKeys;
        // The end of a replaced connection still opens replies, and is no longer tended.
        return SessionKeys.match(named, keyId)
                && (list == sealing.list() || SessionKeys.ifListed(named, sealing.list()) != null)
                        ? named.receiving.open(frame, offset, length, sealing.incoming)
                        : FrameCipher.REJECTED;
    }

    /** Returns the responder's authenticated key; null until the handshake is complete. */
    public TrustedKey peer() {
        return keys == null ? null : keys.peer();
    }

    /** Whether all HELLO frames of the current handshake were sent. */
    public boolean hasCalled() {
        return sent > 0 && sent == hellos.size();
    }

    /** Returns why the handshake cannot succeed with these keys; null if no reason is known. */
    public String whyNoKeys() {
        if (hellos.isEmpty() || !unrefused.isEmpty()) {
            return keys == null && list.ofMember(route.to()).isEmpty()
                    ? "security.keys has no key for it" : null;
        }
        return refusal == SealedFrameHeader.NOT_LISTED ? "its security.keys lacks this end's key"
                : "its key is not the one that security.keys has for it";
    }

    /** The first message of a handshake for one of the responder's keys, at the initiator. */
    private static final class InitiatorHello {
        private final HandshakeParties route;
        private final TrustedKey responder;
        private final NoiseHandshake handshake;
        private final int keyId;
        private final DirectBuffer frame;

        /** What a valid answer yields. */
        record Outcome(SessionKeys keys, LivenessLinkTokens.Pair link) {
        }

        /** Computes it, which takes up to a millisecond. */
        InitiatorHello(final HandshakeParties route, final OwnKey own, final TrustedKey responder,
                final byte[] payload) {
            this.route = route;
            this.responder = responder;
            final OwnKey ephemeral = OwnKey.generate();
            keyId = ByteBuffer.wrap(ephemeral.publicKey().bytes()).getInt();
            try {
                handshake = new NoiseHandshake(route.prologue(keyId), own, responder.key());
                frame = SealedFrameHeader.of(SealedFrameHeader.HELLO, keyId,
                        SealedFrameHeader.hintOf(responder.key().bytes()),
                        handshake.writeFirst(ephemeral, payload));
            } catch (final GeneralSecurityException e) {
                throw new IllegalArgumentException("the listed key of member " + route.to()
                        + " is not a valid public key; use the line that keygen printed", e);
            }
        }

        int keyId() {
            return keyId;
        }

        DirectBuffer frame() {
            return frame;
        }

        /**
         * Derives the session keys from the answer to this HELLO; null if the answer is not the
         * responder's.
         */
        Outcome finish(final byte[] answer) {
            try {
                final NoiseHandshake finished = handshake.copy();
                final ByteBuffer payload = ByteBuffer.wrap(finished.readSecond(answer));
                final NoiseHandshake.Keys keys = finished.split();
                return payload.remaining() < 2 * Long.BYTES ? null : new Outcome(
                        new SessionKeys(keyId, keys.ofInitiator, keys.ofResponder, responder,
                                route.to()),
                        new LivenessLinkTokens.Pair(payload.getLong(), payload.getLong()));
            } catch (final GeneralSecurityException forged) {
                return null;
            }
        }
    }
}
