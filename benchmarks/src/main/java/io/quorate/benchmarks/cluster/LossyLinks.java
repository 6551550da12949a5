package io.quorate.benchmarks.cluster;

import io.quorate.port.ForwardingTransport;
import io.quorate.port.Transport;
import io.quorate.wire.Message;
import java.util.Collections;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.agrona.DirectBuffer;

/**
 * The links between members, each of which can lose a share of its messages in one direction; a cut
 * link loses all. The sender does not notice, as on any network. Any thread.
 */
public final class LossyLinks {
    private final AtomicReferenceArray<Loss> losses;     // by member
    private final AtomicLong lost = new AtomicLong();

    private record Loss(double sent, double received) {
    }

    /** Intact links between members with the ids 1 to {@code members}. */
    public LossyLinks(final int members) {
        losses = new AtomicReferenceArray<>(
                Collections.nCopies(members + 1, new Loss(0, 0)).toArray(Loss[]::new));
    }

    /** Drops a share, from 0 to 1, of what a member sends, and of what it receives. */
    public void loseOf(final int member, final double sentShare, final double receivedShare) {
        losses.set(member, new Loss(sentShare, receivedShare));
    }

    private double share(final int from, final int to) {
        return Math.max(losses.get(from).sent, losses.get(to).received);
    }

    /** Whether the link from one member to another is cut. */
    public boolean isCut(final int from, final int to) {
        return share(from, to) >= 1;
    }

    /** How many messages were lost. */
    public long lost() {
        return lost.get();
    }

    /** Decides at random whether a message is lost, and counts it if so. */
    public boolean isLost(final int from, final int to) {
        final double share = share(from, to);
        final boolean isLost = share > 0 && ThreadLocalRandom.current().nextDouble() < share;
        if (isLost) {
            lost.incrementAndGet();
        }
        return isLost;
    }

    /** Wraps a member's transport so that it sends over these links. */
    public Transport over(final int from, final Transport bare) {
        return new ForwardingTransport(bare) {
            @Override
            public boolean send(final int to, final Message message) {
                return isLost(from, to) || super.send(to, message);
            }

            @Override
            public boolean send(final int to, final Message message, final DirectBuffer body,
                    final int offset, final int length) {
                return isLost(from, to) || super.send(to, message, body, offset, length);
            }
        };
    }
}
