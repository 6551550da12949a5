package io.quorate.internal.raft;

import io.quorate.raft.Configuration;
import org.agrona.collections.Long2LongHashMap;

/**
 * How many bytes the state machine of each member may hold. Followers report their limit with each
 * acknowledgement. A leader keeps the last report of a member that is down, and knows no limit of
 * one that it has never heard. Only the node's thread may call this.
 */
public final class StateSizeLimits {
    /** The report of a member without a limit. */
    static final long NONE = 0;

    private final int self;
    private final Membership membership;
    private final Long2LongHashMap reported = new Long2LongHashMap(NONE);    // by id
    private long own = NONE;
    private long version = -1;                           // of the members that lowest is of
    private long lowest;
    private int lowestMember;

    StateSizeLimits(final int self, final Membership membership) {
        this.self = self;
        this.membership = membership;
    }

    /** Sets this member's limit. */
    public void own(final long bytes) {
        own = bytes;
        onReport(self, bytes);
    }

    /** This member's limit; 0 if it has none. */
    public long own() {
        return own;
    }

    void onReport(final int memberId, final long bytes) {
        if (reported.get(memberId) != bytes) {
            if (bytes == NONE) {
                reported.remove(memberId);
            } else {
                reported.put(memberId, bytes);
            }
            version = -1;
        }
    }

    /**
     * The lowest limit of a voter. While none is known, it is that of this member, which may lead
     * during its own removal. It is {@link Long#MAX_VALUE} if this member has none either.
     */
    public long lowest() {
        if (version != membership.version()) {
            findLowest();
        }
        return lowest;
    }

    /** Returns the id of the voter whose limit {@link #lowest} returned last. */
    public int lowestMember() {
        return lowestMember;
    }

    private void findLowest() {
        version = membership.version();
        lowest = Long.MAX_VALUE;
        for (final Configuration.Member member : membership.current().members()) {
            final long bytes = reported.get(member.id());
            if (member.isVoter() && bytes != NONE && bytes < lowest) {
                lowest = bytes;
                lowestMember = member.id();
            }
        }
        if (lowest == Long.MAX_VALUE && own != NONE) {
            lowest = own;
            lowestMember = self;
        }
    }
}
