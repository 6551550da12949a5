package io.quorate.internal.sealing;

import io.quorate.internal.links.LivenessLinkTokens;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.security.OwnKey;
import io.quorate.security.PeerKey;
import io.quorate.security.TrustedKey;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * The called end of one stream: it answers handshakes and opens frames. The keys of a handshake
 * replace the present ones only when a frame under them has come. It computes one handshake at a
 * time, and pauses after a refused one, so a stream of junk costs little.
 */
public final class SealedStreamResponder {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int NOTICES_MAX = 4;

    private final SealingContext sealing;
    private final HandshakeParties route;
    private final String address;
    private final ArrayDeque<DirectBuffer> notices = new ArrayDeque<>(NOTICES_MAX);
    private CompletableFuture<HandshakeAnswer> computing;
    private HandshakeAnswer pending;               // answered; no frame under its keys has come yet
    private boolean isAnswerDue;
    private boolean isAnswerRepeated;
    private SessionKeys keys;
    private KeyList list;
    private int suspensions;
    private String refusal;
    private long helloAtNs;                      // the earliest time for the next of each
    private long noticeAtNs;
    private long otherKeyAtNs;
    private long pendingUntilNs;                 // no initiator repeats its HELLO for longer

    /** For the stream of that route, which comes from that address. */
    public SealedStreamResponder(final SealingContext sealing, final HandshakeParties route,
            final String address, final long nowNs) {
        this.sealing = sealing;
        this.route = route;
        this.address = address;
        list = sealing.list();
        suspensions = sealing.suspensions();
        helloAtNs = nowNs;
        noticeAtNs = nowNs;
        otherKeyAtNs = nowNs;
    }

    /**
     * Decrypts a frame with the current session keys, or with those of a new handshake.
     *
     * @return the length of the message in {@link SealingContext#opened}; negative if the frame
     *     could not be decrypted and should go to {@link #onOther}
     */
    public int open(final DirectBuffer frame, final int offset, final int length) {
        if (SealedFrameHeader.typeOf(frame, offset, length) != SealedFrameHeader.SEALED) {
            return FrameCipher.REJECTED;
        }
        final int keyId = SealedFrameHeader.keyIdOf(frame, offset);
        if (SessionKeys.match(keys, keyId)) {
            return keys.receiving.open(frame, offset, length, sealing.incoming);
        }
        final int opened = pending == null || pending.keyId != keyId ? FrameCipher.REJECTED
                : pending.keys.receiving.open(frame, offset, length, sealing.incoming);
        if (opened >= 0) {
            keys = pending.keys;
            pending = null;
            isAnswerDue = false;
        }
        return opened;
    }

    /**
     * Handles a HELLO, and counts any other frame as rejected. Call {@link #tend} soon afterwards.
     */
    public void onOther(final DirectBuffer frame, final int offset, final int length,
            final long nowNs) {
        final int type = SealedFrameHeader.typeOf(frame, offset, length);
        if (type == SealedFrameHeader.HELLO) {
            onHello(frame, offset, length, nowNs);
            return;
        }
        sealing.reject();
        if (type == SealedFrameHeader.SEALED && keys == null && pending == null
                && nowNs - noticeAtNs >= 0) {
            noticeAtNs = nowNs + PAUSE_NS;       // the stream has outlived this end's keys
            notice(SealedFrameHeader.keyIdOf(frame, offset), SealedFrameHeader.RENEW);
        }
    }

    private void onHello(final DirectBuffer frame, final int offset, final int length,
            final long nowNs) {
        final int keyId = SealedFrameHeader.keyIdOf(frame, offset);
        final byte[] own = sealing.keyring().own().publicKey().bytes();
        if (SealedFrameHeader.detailOf(frame, offset) != SealedFrameHeader.hintOf(own)) {
            onHelloForAnotherKey(keyId, nowNs);
        } else if (computing != null || SessionKeys.match(keys, keyId)) {
            return;                              // the initiator repeats until it has the answer
        } else if (nowNs - helloAtNs < 0) {
            sealing.reject();
        } else if (pending != null && pending.keyId == keyId && nowNs - pendingUntilNs < 0) {
            helloAtNs = nowNs + PAUSE_NS;
            isAnswerDue = true;
            isAnswerRepeated = true;
        } else {
            final byte[] hello = SealedFrameHeader.bodyOf(frame, offset, length);
            computing = sealing.compute(route, () -> new HandshakeAnswer(sealing, route, keyId,
                    hello));
        }
    }

    /**
     * Handles a HELLO for a key that this member does not have, by telling the initiator to try its
     * next key. Anybody can send such frames, so the answers are rate limited.
     */
    private void onHelloForAnotherKey(final int keyId, final long nowNs) {
        final long aheadNs = Math.max(0, otherKeyAtNs - nowNs);
        if (aheadNs >= PAUSE_NS) {
            sealing.reject();
            return;
        }
        otherKeyAtNs = nowNs + aheadNs + PAUSE_NS / NOTICES_MAX;
        notice(keyId, SealedFrameHeader.OTHER_KEY);
        refusal = refusal == null ? "it lists another key for this member" : refusal;
    }

    private void notice(final int keyId, final int detail) {
        notice(SealedFrameHeader.of(SealedFrameHeader.NOTICE, keyId, detail, new byte[0]));
    }

    private void notice(final DirectBuffer frame) {
        if (notices.size() == NOTICES_MAX) {
            notices.remove();
        }
        notices.add(frame);
    }

    /** Advances the handshake: takes a finished answer, drops revoked keys, and sends notices. */
    public void tend(final long nowNs, final HandshakeFrameSender toInitiator) {
        if (computing != null && computing.isDone()) {
            final HandshakeAnswer answer = computing.join();
            computing = null;
            onComputed(answer, nowNs);
        }
        if (list != sealing.list()) {
            list = sealing.list();
            keys = SessionKeys.ifListed(keys, list);
            if (pending != null && SessionKeys.ifListed(pending.keys, list) == null) {
                pending = null;
                isAnswerDue = false;
            }
        }
        if (suspensions != sealing.suspensions()) {
            suspensions = sealing.suspensions();
            if (keys != null) {
                notice(keys.id(), SealedFrameHeader.RENEW);
            }
        }
        while (!notices.isEmpty() && toInitiator.offer(notices.peek(), SealedFrameHeader.LENGTH)) {
            notices.remove();
        }
    }

    private void onComputed(final HandshakeAnswer answer, final long nowNs) {
        if (answer.keys != null && (keys == null || isOfSamePeer(answer.keys))) {
            pending = answer;
            pendingUntilNs = nowNs + SealedStreamInitiator.HELLO_LIFE_MAX_NS;
            isAnswerDue = true;
            isAnswerRepeated = false;
            refusal = null;
            list = null;                         // it may have changed meanwhile
            return;
        }
        refusal = answer.keys == null ? answer.refusal : "its connection already has another key";
        helloAtNs = nowNs + PAUSE_NS;
        if (answer.keys == null && answer.frame != null) {
            notice(answer.frame);
        }
        refuse(refusal, nowNs);
    }

    private boolean isOfSamePeer(final SessionKeys next) {
        return next.peer().key().equals(keys.peer().key());
    }

    /** Counts a frame of this stream as rejected, and logs why. */
    public void refuse(final String reason, final long nowNs) {
        sealing.reject();
        sealing.warn(nowNs, () -> "no encrypted connection with "
                + (route.isOfClient() ? "a client"
                        : "a peer that claims to be member " + route.from())
                + " at " + address + ": " + reason + "; if it belongs to the cluster, check"
                + " security.key and security.keys at both ends");
    }

    /**
     * Encrypts a reply into {@link SealingContext#sealed}; returns the frame's length. Call it only
     * once the stream has keys.
     */
    public int seal(final DirectBuffer head, final int headLength, final DirectBuffer body,
            final int offset, final int length) {
        return keys.sending.seal(head, headLength, body, offset, length, sealing.outgoing);
    }

    /** Returns the payload of the HELLO that waits for its answer; null if none waits. */
    public byte[] unanswered() {
        return isAnswerDue ? pending.payload : null;
    }

    /** Whether the initiator has repeated its HELLO, which means that the first answer was lost. */
    public boolean isAnswerRepeated() {
        return isAnswerRepeated;
    }

    /** The frame that answers the {@link #unanswered} HELLO. */
    public DirectBuffer answer() {
        return pending.frame;
    }

    /** Notes that the {@link #answer} was sent, or will not be. */
    public void onAnswered() {
        isAnswerDue = false;
    }

    /** Whether {@link #tend} or the transport has something to do soon. */
    public boolean isBusy() {
        return computing != null || isAnswerDue;
    }

    /** Whether a notice waits to be sent. */
    public boolean hasNotice() {
        return !notices.isEmpty();
    }

    /** Whether a handshake is being computed, or was answered and is not confirmed yet. */
    public boolean isShakingHands() {
        return computing != null || pending != null;
    }

    /** Returns the initiator's authenticated key; null while there is none. */
    public TrustedKey peer() {
        return keys == null ? null : keys.peer();
    }

    /** Why the last HELLO was refused; null if none was. */
    public String refusal() {
        return refusal;
    }

    /** What a responder makes of a HELLO: keys and the frame that answers it, or a refusal. */
    private static final class HandshakeAnswer {
        final int keyId;
        /** Null if the HELLO is refused. */
        SessionKeys keys;
        /** The ANSWER; or a notice, or null, if the HELLO is refused. */
        DirectBuffer frame;
        /** What the initiator has sealed into its HELLO. */
        byte[] payload;
        /** Why it is refused, for the operator. */
        String refusal;

        /** Computes it, which takes up to a millisecond. */
        HandshakeAnswer(final SealingContext sealing, final HandshakeParties route, final int keyId,
                final byte[] hello) {
            this.keyId = keyId;
            final Keyring keyring = sealing.keyring();
            try {
                final NoiseHandshake handshake = new NoiseHandshake(route.prologue(keyId),
                        keyring.own(), keyring.own().publicKey());
                payload = handshake.readFirst(hello);
                final TrustedKey initiator = keyring.list().find(handshake.remote());
                if (initiator == null) {
                    refuse("its key is not listed: " + handshake.remote());
                } else if (!route.isOfClient() && initiator.memberId() != route.from()) {
                    refuse("the key of " + initiator.name() + " is not listed for member "
                            + route.from());
                } else if (sealing.isNewHello(ByteBuffer.wrap(hello).getLong())) {
                    accept(handshake, initiator, route, keyring.linkNumbers());
                } else {
                    refusal = "it replays a handshake of " + initiator.name();
                }
            } catch (final GeneralSecurityException unreadable) {
                refusal = "its handshake is damaged, or was made for another cluster or connection";
            }
        }

        private void refuse(final String reason) {
            refusal = reason;
            frame = SealedFrameHeader.of(SealedFrameHeader.NOTICE, keyId,
                    SealedFrameHeader.NOT_LISTED, new byte[0]);
        }

        private void accept(final NoiseHandshake handshake, final TrustedKey initiator,
                final HandshakeParties route, final LivenessLinkTokens<PeerKey> numbers)
                throws GeneralSecurityException {
            final LivenessLinkTokens.Pair link = numbers.give(initiator.key(), route.from());
            frame = SealedFrameHeader.of(SealedFrameHeader.ANSWER, keyId, 0,
                    handshake.writeSecond(OwnKey.generate(),
                            ByteBuffer.allocate(2 * Long.BYTES).putLong(link.ofWatcher())
                                    .putLong(link.ofMember()).array()));
            final NoiseHandshake.Keys both = handshake.split();
            keys = new SessionKeys(keyId, both.ofResponder, both.ofInitiator, initiator,
                    route.from());
        }
    }
}
