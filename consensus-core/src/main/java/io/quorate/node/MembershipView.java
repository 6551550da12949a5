package io.quorate.node;

import io.quorate.raft.Configuration;
import io.quorate.raft.MembershipChange;

/**
 * The members as one node knows them at one moment.
 *
 * @param configuration the newest one in that node's log, committed or not
 * @param index         the entry that holds it; 0 for the one that the node was started with
 */
public record MembershipView(Configuration configuration, long index) {
    /** Begins a change of this configuration. */
    public MembershipChange change() {
        return MembershipChange.of(configuration, index);
    }
}
