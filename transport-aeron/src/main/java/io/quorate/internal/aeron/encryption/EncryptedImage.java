package io.quorate.internal.aeron.encryption;

import io.aeron.Image;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.quorate.internal.sealing.HandshakeParties;
import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.internal.sealing.SealedStreamResponder;
import io.quorate.internal.sealing.SealingContext;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * One Aeron image at a member that has keys. Anybody can open an image, so nothing of it counts
 * until its {@link SealedStreamResponder} has opened a frame, or clear text is accepted. Until then
 * it gets no memory for the fragments of long frames.
 */
public abstract class EncryptedImage {
    private static final int NOT_BEGUN = -1;

    public final Image image;
    public final SealedStreamResponder responder;
    private final SealingContext sealing;
    private final int sender;
    private final boolean acceptsClear;
    private ExpandableArrayBuffer fragments;     // null before the first long frame
    private int assembled = NOT_BEGUN;
    private boolean wasSealed;

    public EncryptedImage(final SealingContext sealing, final Image image,
            final HandshakeParties route, final boolean acceptsClear) {
        this.sealing = sealing;
        this.image = image;
        this.acceptsClear = acceptsClear;
        sender = route.from();
        responder = new SealedStreamResponder(sealing, route, image.sourceIdentity(),
                System.nanoTime());
    }

    /** Called when a handshake is confirmed: the sender is present, and has a listed key. */
    public abstract void onSealed();

    /** Receives a message of the sender: sealed, or in clear text where that is accepted. */
    public abstract void onMessage(DirectBuffer buffer, int offset, int length);

    /** Receives a frame of the encryption protocol that carries no message, such as a HELLO. */
    public abstract void onOther(DirectBuffer frame, int offset, int length);

    /** Whether its sender has proved a key that is still listed. */
    public final boolean isSealed() {
        return responder.peer() != null;
    }

    /**
     * Whether this image accepts clear text. An image that was once sealed never does, even if its
     * key is withdrawn.
     */
    public final boolean isClear() {
        return acceptsClear && !wasSealed;
    }

    /** Returns why this image's sender could not be authenticated. */
    public final String whyNoKeys() {
        final String refusal = responder.refusal();
        return refusal == null ? "it has no key for this member" : refusal;
    }

    /** Takes a fragment, and handles the frame that it completes. */
    public final void onFragment(final DirectBuffer buffer, final int offset, final int length,
            final Header header) {
        if ((header.flags() & FrameDescriptor.UNFRAGMENTED) == FrameDescriptor.UNFRAGMENTED) {
            onFrame(buffer, offset, length);
            return;
        }
        final int whole = assemble(buffer, offset, length, header.flags());
        if (whole > 0) {
            onFrame(fragments, 0, whole);
        }
    }

    /** Adds a fragment to its frame; returns the frame's length if that completes it, else 0. */
    private int assemble(final DirectBuffer buffer, final int offset, final int length,
            final byte flags) {
        final int at = (flags & FrameDescriptor.BEGIN_FRAG_FLAG) != 0 ? 0 : assembled;
        assembled = NOT_BEGUN;
        if (at == NOT_BEGUN) {
            return 0;                            // the rest of a frame that was rejected
        }
        if (at + length > SealedFrameHeader.FRAME_MAX || !isSealed() && !isClear()) {
            sealing.reject();
            return 0;
        }
        if (fragments == null) {
            fragments = new ExpandableArrayBuffer();
        }
        fragments.putBytes(at, buffer, offset, length);
        if ((flags & FrameDescriptor.END_FRAG_FLAG) != 0) {
            return at + length;
        }
        assembled = at + length;
        return 0;
    }

    private void onFrame(final DirectBuffer frame, final int offset, final int length) {
        final int opened = responder.open(frame, offset, length);
        if (opened >= 0) {
            if (!wasSealed || opened == 0) {
                wasSealed = true;
                onSealed();
            }
            if (opened > 0 && sealing.isFrom(sender, sealing.opened(), 0, opened)) {
                onMessage(sealing.opened(), 0, opened);
            }
        } else if (!SealedFrameHeader.isClear(frame, offset, length)) {
            onOther(frame, offset, length);
        } else if (!isClear()) {
            responder.refuse("it sends unencrypted messages, but security is required",
                    System.nanoTime());
        } else if (sealing.isFrom(sender, frame, offset, length)) {
            onMessage(frame, offset, length);
        }
    }
}
