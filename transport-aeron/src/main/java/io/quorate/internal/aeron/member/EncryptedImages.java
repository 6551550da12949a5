package io.quorate.internal.aeron.member;

import io.aeron.Image;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.quorate.internal.aeron.encryption.EncryptedImage;
import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.internal.sealing.SealingContext;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The images of one lane from one peer, at a member that has keys. It tells the
 * {@link PeerSubscription} which of them count: the sealed ones; or, where clear text is accepted
 * and none is sealed, the others.
 */
final class EncryptedImages implements FragmentHandler {
    private final PeerHandshakes peer;
    private final SealingContext sealing;
    private final int lane;
    private final FragmentHandler frames;
    private final Int2ObjectHashMap<Incoming> bySession = new Int2ObjectHashMap<>();
    private final List<Incoming> all = new ArrayList<>();
    private PeerSubscription subscription;
    private Header header;                       // of the fragment that is being handled
    private int sealed;                          // how many images are

    private final class Incoming extends EncryptedImage {
        private boolean hasSpokenClear;

        Incoming(final Image image) {
            super(sealing, image, peer.routeHere(lane, image.sessionId()), sealing.acceptsClear());
        }

        @Override
        public void onSealed() {
            review();
            peer.onProved(responder.peer());
        }

        @Override
        public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
            if (!counts(this)) {
                sealing.reject();
            } else if (subscription.isPassedOn(image.sessionId())) {
                if (isClear() && !hasSpokenClear) {
                    hasSpokenClear = true;
                    peer.hurry();
                }
                frames.onFragment(buffer, offset, length, header);
            }
        }

        @Override
        public void onOther(final DirectBuffer frame, final int offset, final int length) {
            if (SealedFrameHeader.isResponse(frame, offset, length)) {
                peer.onResponse(frame, offset, length, header);
            } else {
                responder.onOther(frame, offset, length, System.nanoTime());
                if (responder.isBusy()) {
                    peer.hurry();
                }
            }
        }
    }

    /** Passes the peer's messages to {@code frames}. */
    EncryptedImages(final PeerHandshakes peer, final SealingContext sealing, final int lane,
            final FragmentHandler frames) {
        this.peer = peer;
        this.sealing = sealing;
        this.lane = lane;
        this.frames = frames;
    }

    void attach(final PeerSubscription owner) {
        subscription = owner;
    }

    void add(final Image image) {
        final Incoming incoming = new Incoming(image);
        all.add(incoming);
        bySession.put(image.sessionId(), incoming);
    }

    void remove(final Image image) {
        all.removeIf(incoming -> incoming.image == image);
        if (find(image) != null) {
            bySession.remove(image.sessionId());
        }
        review();
    }

    private Incoming find(final Image image) {
        final Incoming incoming = bySession.get(image.sessionId());
        return incoming != null && incoming.image == image ? incoming : null;
    }

    /** Whether the messages of {@code image} are accepted. */
    boolean counts(final Image image) {
        final Incoming incoming = find(image);
        return incoming != null && counts(incoming);
    }

    private boolean counts(final Incoming incoming) {
        return incoming.isSealed() || incoming.isClear() && sealed == 0;
    }

    /** Recounts the sealed images, and lets the subscription choose again which image to follow. */
    private void review() {
        sealed = 0;
        for (int i = 0; i < all.size(); i++) {
            sealed += all.get(i).isSealed() ? 1 : 0;
        }
        for (int i = 0; i < all.size(); i++) {
            subscription.consider(all.get(i).image);
        }
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length,
            final Header fragment) {
        final Incoming from = find((Image) fragment.context());
        if (from != null) {
            header = fragment;
            from.onFragment(buffer, offset, length, fragment);
        }
    }

    /** Continues the handshakes; returns whether one is about to be answered. */
    boolean tend(final long nowNs) {
        boolean isBusy = false;
        int stillSealed = 0;
        for (int i = 0; i < all.size(); i++) {
            final Incoming incoming = all.get(i);
            incoming.responder.tend(nowNs, peer.notices());
            if (incoming.responder.unanswered() != null) {
                peer.answer(incoming.responder, nowNs);
            }
            isBusy |= incoming.responder.isBusy();
            stillSealed += incoming.isSealed() ? 1 : 0;
        }
        if (stillSealed != sealed) {
            review();
        }
        return isBusy;
    }

    /** Why the peer sends clear text; null if it does not. */
    String whyClear() {
        final Incoming followed = followed();
        if (followed == null || !followed.isClear() || !followed.hasSpokenClear) {
            return null;
        }
        return followed.whyNoKeys();
    }

    private Incoming followed() {
        return subscription.isConnected() ? find(subscription.image()) : null;
    }
}
