package io.quorate.transport.aeron;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

/**
 * Receives one lane from one peer. It passes on whole frames, of a process's newest Aeron session
 * only: what is left of an older one is dropped, so that frames stay in order when the peer
 * reconnects or restarts.
 *
 * <p>An older process that goes on sending beside a newer one is passed on, too. One of them is a
 * clone, and only the node can tell which.
 */
final class PeerSubscription {
    private final FragmentAssembler assembler;
    private final FragmentHandler newest = this::onFragment;
    private final Runnable onNewest;
    private final Subscription subscription;
    private Image image;
    private int sessionId;
    private boolean isDraining;                  // what an older process has left is dropped

    /**
     * Adds the subscription.
     *
     * @param frames   receives the frames
     * @param onNewest runs each time that the peer has connected
     */
    PeerSubscription(final Aeron aeron, final String channel, final int streamId,
            final FragmentHandler frames, final Runnable onNewest) {
        this.assembler = new FragmentAssembler(frames);
        this.onNewest = onNewest;
        this.subscription = aeron.addSubscription(channel, streamId, this::onAvailable,
                this::onUnavailable);
    }

    private void onAvailable(final Image available) {
        if (!isConnected() || !StreamIds.isOlder(available.sessionId(), sessionId)) {
            follow(available);
        }
    }

    private void onUnavailable(final Image unavailable) {
        assembler.freeSessionBuffer(unavailable.sessionId());
        if (unavailable == image) {
            subscription.forEachImage(this::onAvailable);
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
        final int session = header.sessionId();
        if (session == sessionId || !isDraining && isOfSecondProcess(session)) {
            assembler.onFragment(buffer, offset, length, header);
        }
    }

    /** Whether it is the newest session of another process than the newest. */
    private boolean isOfSecondProcess(final int session) {
        final int process = StreamIds.incarnation(session);
        for (int i = 0; i < subscription.imageCount(); i++) {
            final int other = subscription.imageAtIndex(i).sessionId();
            if (StreamIds.incarnation(other) == process && StreamIds.isOlder(session, other)) {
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
        final int fragments = subscription.poll(newest, limit);
        isDraining &= fragments > 0 || limit == 0;
        return fragments;
    }

    /** Whether the peer's newest session is open. */
    boolean isConnected() {
        return image != null && !image.isClosed();
    }

    /** The peer's last known process incarnation, or {@link StreamIds#NO_INCARNATION}. */
    int incarnation() {
        return image == null ? StreamIds.NO_INCARNATION : StreamIds.incarnation(sessionId);
    }
}
