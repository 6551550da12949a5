package io.quorate.internal.aeron.member;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.quorate.internal.aeron.driver.Registrations;
import io.quorate.internal.aeron.streams.StreamIds;
import org.agrona.DirectBuffer;

/**
 * Receives one lane from one peer. It passes on whole frames, of a process's newest Aeron session
 * only: what is left of an older one is dropped, so that frames stay in order when the peer
 * reconnects or restarts.
 *
 * <p>An older process that goes on sending beside a newer one is passed on, too. One of them is a
 * clone, and only the node can tell which.
 *
 * <p>With keys, {@link EncryptedImages} reads the fragments, and tells which images count at all.
 */
final class PeerSubscription {
    private final FragmentAssembler assembler;
    private final FragmentHandler reader;
    private final EncryptedImages sealed;           // null without keys
    private final Runnable onNewest;
    private final Subscription subscription;
    private Image image;
    private int sessionId;
    private long pieces;
    private boolean isDraining;                  // what an older process has left is dropped

    /**
     * Adds the subscription.
     *
     * @param frames   receives the frames
     * @param onNewest runs each time that the peer has connected
     * @param sealed   null without keys
     */
    PeerSubscription(final Aeron aeron, final String channel, final int streamId,
            final FragmentHandler frames, final Runnable onNewest, final EncryptedImages sealed) {
        this.assembler = new FragmentAssembler(frames);
        this.onNewest = onNewest;
        this.sealed = sealed;
        reader = this::onFragment;
        if (sealed != null) {
            sealed.attach(this);
        }
        this.subscription = Registrations.subscribe(aeron, channel, streamId, this::onAvailable,
                this::onUnavailable);
    }

    private void onAvailable(final Image available) {
        if (sealed != null) {
            sealed.add(available);
        }
        consider(available);
    }

    /** Switches to the image {@code other} if its messages are accepted and it is the newest. */
    void consider(final Image other) {
        if (other != image && counts(other)
                && (!isConnected() || !StreamIds.isOlder(other.sessionId(), sessionId))) {
            follow(other);
        }
    }

    private boolean counts(final Image other) {
        return sealed == null || sealed.counts(other);
    }

    private void onUnavailable(final Image unavailable) {
        assembler.freeSessionBuffer(unavailable.sessionId());
        if (sealed != null) {
            sealed.remove(unavailable);
        } else if (unavailable == image) {
            subscription.forEachImage(this::consider);
        }
    }

    private void follow(final Image available) {
        assembler.freeSessionBuffer(sessionId);
        isDraining |= image == null
                || StreamIds.incarnation(available.sessionId()) != StreamIds.incarnation(sessionId);
        image = available;
        sessionId = available.sessionId();
        onNewest.run();
    }

    private void onFragment(final DirectBuffer buffer, final int offset, final int length,
            final Header header) {
        pieces += (header.flags() & FrameDescriptor.END_FRAG_FLAG) == 0 ? 1 : 0;
        if (sealed != null) {
            sealed.onFragment(buffer, offset, length, header);
        } else if (isPassedOn(header.sessionId())) {
            assembler.onFragment(buffer, offset, length, header);
        }
    }

    /** How many fragments have arrived that do not end their frame. */
    long pieces() {
        return pieces;
    }

    /** Whether the frames of a session are passed on. */
    boolean isPassedOn(final int session) {
        return session == sessionId || !isDraining && isOfSecondProcess(session);
    }

    /**
     * Returns whether {@code session} is the newest session of a second process of the peer, such
     * as a clone.
     */
    private boolean isOfSecondProcess(final int session) {
        final int process = StreamIds.incarnation(session);
        for (int i = 0; i < subscription.imageCount(); i++) {
            final Image other = subscription.imageAtIndex(i);
            if (StreamIds.incarnation(other.sessionId()) == process
                    && StreamIds.isOlder(session, other.sessionId()) && counts(other)) {
                return false;
            }
        }
        return process != StreamIds.incarnation(sessionId);
    }

    /** Closes the subscription. */
    void close() {
        image = null;
        subscription.close();
    }

    int poll(final int limit) {
        final int fragments = subscription.poll(reader, limit);
        isDraining &= fragments > 0 || limit == 0;
        return fragments;
    }

    /** Whether the peer's newest session is open. */
    boolean isConnected() {
        return image != null && !image.isClosed() && counts(image);
    }

    /** Whether any session of the peer is open, even one whose messages are not accepted. */
    boolean hasImage() {
        return subscription.isConnected();
    }

    /** The image of the peer's newest session; null before the first. */
    Image image() {
        return image;
    }

    /** The peer's last known process incarnation, or {@link StreamIds#NO_INCARNATION}. */
    int incarnation() {
        return image == null ? StreamIds.NO_INCARNATION : StreamIds.incarnation(sessionId);
    }
}
