package io.quorate.internal.aeron.sockets;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.quorate.port.TransportException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import org.agrona.LangUtil;

/**
 * Sends what waits in the streams of an embedded media driver. Aeron sends one datagram of each
 * stream in a cycle, so a batch of 46 datagrams would take 46 cycles. After each cycle,
 * {@link #drain} goes on with the streams that had data. By then every stream has had its turn, so
 * heartbeats leave in front of entries. Only the thread that runs the driver uses it.
 */
public final class OutgoingStreams {
    /** How much of one stream is sent between two turns of the others. */
    static final int TURN_BYTES = 256 << 10;
    /** Sends a stream's next datagram. It is not public in Aeron, and null if it is gone. */
    private static final MethodHandle SEND = findSend();

    private final MediaDriver.Context driver;
    private final List<Stream> active = new ArrayList<>();
    private boolean isBlocked;

    /** One Aeron publication. */
    final class Stream {
        private final NetworkPublication publication;
        private final BatchingSendEndpoint socket;
        private boolean isActive;
        private boolean isEnded;
        private boolean hasSent;
        private boolean hasNewData;                      // since the last drain
        private int endTermId;                           // where the newest datagram ends
        private int endOffset;
        int receiverWindow;                              // in bytes, by the newest status message

        Stream(final NetworkPublication publication, final BatchingSendEndpoint socket) {
            this.publication = publication;
            this.socket = socket;
        }

        /**
         * Records that the stream has sent data up to that place, for the first time or again. More
         * may be waiting.
         */
        void onSent(final int termId, final int offset) {
            if (isNew(termId, offset)) {
                hasSent = true;
                hasNewData = true;
                endTermId = termId;
                endOffset = offset;
            }
            if (!isActive) {
                isActive = true;
                active.add(this);
            }
        }

        /** Whether data that ends at that place has not been sent before. */
        boolean isNew(final int termId, final int offset) {
            return !hasSent || termId - endTermId > 0 || termId == endTermId && offset > endOffset;
        }

        /** Records that the publication is closed, and must not be asked for more. */
        void onEnded() {
            isEnded = true;
        }

        private int sendRest(final long nowNs) {
            int bytes = 0;
            for (int sent = 1; sent > 0 && bytes < TURN_BYTES && !isEnded; bytes += sent) {
                sent = sendNext(publication, nowNs);
            }
            return bytes;
        }

        /** Sends what the socket has collected; returns false if that must wait for room. */
        private boolean endBurst() {
            if (!socket.flush()) {
                return false;
            }
            if (hasNewData) {
                hasNewData = false;
                socket.onBurstEnded(publication, endTermId, endOffset);
            }
            return true;
        }
    }

    /** For the driver with that context, which need not have started yet. */
    public OutgoingStreams(final MediaDriver.Context driver) {
        this.driver = driver;
    }

    private static MethodHandle findSend() {
        try {
            return MethodHandles.privateLookupIn(NetworkPublication.class, MethodHandles.lookup())
                    .findVirtual(NetworkPublication.class, "send",
                            MethodType.methodType(int.class, long.class));
        } catch (final ReflectiveOperationException otherAeron) {
            throw new TransportException("cannot use this version of Aeron: " + otherAeron
                    + "; use the one in docs/operate/plan.md#platforms", otherAeron);
        }
    }

    private static int sendNext(final NetworkPublication publication, final long nowNs) {
        try {
            return (int) SEND.invokeExact(publication, nowNs);
        } catch (final Throwable failure) {
            LangUtil.rethrowUnchecked(failure);
            return 0;
        }
    }

    /** Sends the rest of each stream that had data in the last cycle; returns the bytes. */
    public int drain() {
        if (active.isEmpty()) {
            return 0;
        }
        final long nowNs = driver.senderCachedNanoClock().nanoTime();
        int bytes = 0;
        int blocked = 0;
        for (int i = 0; i < active.size(); i++) {
            final Stream stream = active.get(i);
            try {
                bytes += stream.sendRest(nowNs);
            } catch (final RuntimeException failure) {
                driver.countedErrorHandler().onError(failure);
            }
            stream.isActive = !stream.isEnded && !stream.endBurst();
            if (stream.isActive) {
                active.set(blocked++, stream);
            }
        }
        while (active.size() > blocked) {
            active.removeLast();
        }
        isBlocked = blocked > 0;
        driver.systemCounters().get(SystemCounterDescriptor.BYTES_SENT).getAndAddOrdered(bytes);
        return bytes;
    }

    /** Whether datagrams wait for room in a socket. */
    boolean isBlocked() {
        return isBlocked;
    }
}
