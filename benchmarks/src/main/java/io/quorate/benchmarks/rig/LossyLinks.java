package io.quorate.benchmarks.rig;

import io.quorate.port.ForwardingTransport;
import io.quorate.port.Transport;
import io.quorate.wire.Message;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.agrona.DirectBuffer;

/**
 * The links between members, each of which can lose a share of its messages in one direction; a cut
 * link loses all. The sender does not notice, as on any network. Any thread.
 */
public final class LossyLinks {
    private final int members;
    private final AtomicLongArray shares;                // as bits of a double
    private final AtomicLong lost = new AtomicLong();

    /** Intact links between members with the ids 1 to {@code members}. */
    public LossyLinks(final int members) {
        this.members = members;
        shares = new AtomicLongArray(members * members);
    }

    private int way(final int from, final int to) {
        return (from - 1) * members + to - 1;
    }

    /** Sets the share of messages to drop from one member to another, from 0 to 1. */
    public void lose(final int from, final int to, final double share) {
        shares.set(way(from, to), Double.doubleToLongBits(share));
    }

    /** Drops a share of the messages that a member sends, and of those that it receives. */
    public void loseOf(final int member, final double sentShare, final double receivedShare) {
        for (int other = 1; other <= members; other++) {
            if (other != member) {
                lose(member, other, sentShare);
                lose(other, member, receivedShare);
            }
        }
    }

    /** Whether the link from one member to another is cut. */
    public boolean isCut(final int from, final int to) {
        return Double.longBitsToDouble(shares.get(way(from, to))) >= 1;
    }

    /** How many messages were lost. */
    public long lost() {
        return lost.get();
    }

    /** Decides at random whether a message is lost, and counts it if so. */
    public boolean isLost(final int from, final int to) {
        final long bits = shares.get(way(from, to));
        final boolean isLost = bits != 0
                && ThreadLocalRandom.current().nextDouble() < Double.longBitsToDouble(bits);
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
