package io.quorate.internal.sim.cluster;

import io.quorate.port.Transport.FrameHandler;
import io.quorate.wire.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One connection between a client and a member's process. Each direction keeps the order, holds a
 * few frames, and refuses more until its receiver has taken some.
 */
final class ClientConnection {
    final Pipe requests;
    final Pipe replies;
    private final SimulationContext sim;
    private final SimulatedClientTransport.Route route;
    private boolean isOpen = true;

    ClientConnection(final SimulationContext sim, final SimulatedClientTransport.Route route,
            final Runnable wakeMember, final Runnable wakeClient) {
        this.sim = sim;
        this.route = route;
        requests = new Pipe(wakeClient, wakeMember);
        replies = new Pipe(wakeMember, wakeClient);
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Closes it. Frames that have not arrived are lost, and so are all later ones. */
    void close() {
        isOpen = false;
        requests.frames.removeIf(frame -> !requests.hasArrived(frame));
        replies.frames.removeIf(frame -> !replies.hasArrived(frame));
    }

    /** Closes it with the member's process. The client is told so, unless the host is down too. */
    void onProcessEnded(final boolean isHostDown) {
        if (isOpen) {
            close();
            route.reportEnd(isHostDown);
        }
    }

    private record Frame(long arrivesNs, UnsafeBuffer bytes) {
    }

    /** One direction. */
    final class Pipe {
        private final Deque<Frame> frames = new ArrayDeque<>();
        private final Runnable wakeSender;
        private final Runnable wakeReceiver;
        private boolean hasRefused;

        Pipe(final Runnable wakeSender, final Runnable wakeReceiver) {
            this.wakeSender = wakeSender;
            this.wakeReceiver = wakeReceiver;
        }

        /** Returns false if there is no room; the sender is woken when there is. */
        boolean send(final Message message, final DirectBuffer body, final int offset,
                final int length) {
            if (isOpen && frames.size() >= route.capacity()) {
                hasRefused = true;
                return false;
            }
            if (isOpen && !route.losesNext()) {
                final long arrivesNs = sim.time.nowNs() + route.drawDelayNs();
                frames.add(new Frame(arrivesNs, new UnsafeBuffer(
                        SimulatedTransport.frame(0, message, body, offset, length))));
                sim.time.at(arrivesNs, wakeReceiver);
            }
            return true;
        }

        private boolean hasArrived(final Frame frame) {
            return frame.arrivesNs <= sim.time.nowNs() && !route.isStalled();
        }

        boolean hasFrame() {
            return !frames.isEmpty() && hasArrived(frames.peek());
        }

        int poll(final FrameHandler handler, final int limit) {
            int count = 0;
            for (; count < limit && hasFrame(); count++) {
                final UnsafeBuffer view = frames.remove().bytes;
                handler.onFrame(view, SimulatedTransport.FRAME_OFFSET,
                        view.capacity() - SimulatedTransport.FRAME_OFFSET);
            }
            if (count > 0 && hasRefused) {
                hasRefused = false;
                wakeSender.run();
            }
            return count;
        }
    }
}
