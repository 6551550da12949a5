package io.quorate.internal.loopback;

import io.quorate.port.Transport.FrameHandler;
import java.util.Arrays;

/**
 * Receives the messages to one incarnation of a member: a control and a bulk link from each member
 * that has sent to it. Senders attach their links from their own threads; the receiver polls on its
 * thread.
 */
final class LoopbackInbox {
    private volatile LoopbackLink[] control = {};
    private volatile LoopbackLink[] bulk = {};
    private int currentSender;
    private int first;   // which sender is polled first, so that a limit starves none

    synchronized void attachControl(final LoopbackLink link) {
        control = with(link, control);
    }

    synchronized void attachBulk(final LoopbackLink link) {
        bulk = with(link, bulk);
    }

    /**
     * Returns {@code links} with {@code link} added. It replaces a link that an earlier incarnation
     * of the same sender has left.
     */
    private static LoopbackLink[] with(final LoopbackLink link, final LoopbackLink[] links) {
        for (int i = 0; i < links.length; i++) {
            if (links[i].sender() == link.sender()) {
                final LoopbackLink[] replaced = links.clone();
                replaced[i] = link;
                return replaced;
            }
        }
        final LoopbackLink[] longer = Arrays.copyOf(links, links.length + 1);
        longer[links.length] = link;
        return longer;
    }

    /** Removes the links of a sender that has closed. */
    synchronized void detach(final int sender) {
        control = without(sender, control);
        bulk = without(sender, bulk);
    }

    private static LoopbackLink[] without(final int sender, final LoopbackLink[] links) {
        return Arrays.stream(links).filter(link -> link.sender() != sender)
                .toArray(LoopbackLink[]::new);
    }

    /** The sender of the message that is being handled. */
    int currentSender() {
        return currentSender;
    }

    /**
     * Passes received frames to {@code handler}, control messages first; returns the number of
     * records read.
     */
    int poll(final FrameHandler handler, final int limit) {
        first++;
        final int frames = poll(control, handler, limit);
        return frames + poll(bulk, handler, limit - frames);
    }

    private int poll(final LoopbackLink[] links, final FrameHandler handler, final int limit) {
        int frames = 0;
        for (int i = 0; i < links.length && frames < limit; i++) {
            final int next = Integer.remainderUnsigned(first + i, links.length);
            currentSender = links[next].sender();
            frames += links[next].poll(handler, limit - frames);
        }
        return frames;
    }
}
