package io.quorate.internal.raft;

import io.quorate.port.VoteStore;
import java.util.SplittableRandom;

/**
 * One opening of a member's storage, identified by a random number. What other members remember of
 * this one (how far its log agrees, which of its requests they have received) is valid only for one
 * incarnation. A counter would not do: an old copy of the storage would repeat its values.
 */
public final class Incarnation {
    private final SplittableRandom random;
    private final int number;

    Incarnation(final VoteStore votes, final long seed, final long nowNs) {
        random = new SplittableRandom(seed ^ votes.identity() + 31L * votes.incarnation()
                ^ Long.rotateLeft(nowNs, 32));
        number = 1 + random.nextInt(Integer.MAX_VALUE);
    }

    /** Returns the number of this incarnation, which every message carries; more than 0. */
    public int number() {
        return number;
    }

    /** The number of the first request, so that replies to an earlier incarnation never match. */
    public long firstRequestNumber() {
        return (long) number << 32;
    }

    /** Draws the identity of a new cluster. */
    long newClusterIdentity() {
        final long drawn = random.nextLong();
        return drawn == ClusterIdentity.UNKNOWN ? 1 : drawn;
    }
}
