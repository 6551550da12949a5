package io.quorate.internal.sim.checks;

import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.VoteReply;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.disk.SimulatedVoteStore;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.wire.Message;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that no message leaves before its term and vote are on the disk (I10), and that a node
 * keeps to them after a restart: one vote in a term, and no lower term (I8).
 */
final class HardStateChecker {
    private final long[] sentTerms;                            // by id, over all lives
    private final long[] votedTerms;
    private final int[] votes;
    private final Map<Long, int[]> voters = new HashMap<>();     // by term, by candidate: as bits

    HardStateChecker(final SimulationContext sim) {
        final int ids = sim.cluster.nodes() + 1;
        sentTerms = new long[ids];
        votedTerms = new long[ids];
        votes = new int[ids];
    }

    void onStart(final SimulatedNode node) {
        final SimulatedVoteStore.HardState hardState = node.stored().hardState;
        if (hardState.term() < sentTerms[node.id()]) {
            throw new RuleViolation("I8 terms never fall: node {} restarts in term {} after it sent"
                    + " a message in term {}", node.id(), hardState.term(), sentTerms[node.id()]);
        }
    }

    /** Forgets the terms and votes that a node has sent, as its disk was replaced. */
    void onOtherDisk(final SimulatedNode node) {
        sentTerms[node.id()] = 0;
        votedTerms[node.id()] = 0;
    }

    void onSent(final SimulatedNode node, final int to, final Message message) {
        final boolean isPreVote = message instanceof RequestVote request && request.isPreVote();
        final long term = isPreVote ? message.term() - 1 : message.term();
        final SimulatedVoteStore.HardState hardState = node.stored().hardState;
        if (term > hardState.term()) {
            throw new RuleViolation("I10 nothing before it is durable: node {} sends a message in"
                    + " term {} while its disk has term {}", node.id(), term, hardState.term());
        }
        if (term < sentTerms[node.id()]) {
            throw new RuleViolation("I8 terms never fall: node {} sends a message in term {} after"
                    + " it sent one in term {}", node.id(), term, sentTerms[node.id()]);
        }
        sentTerms[node.id()] = term;
        if (message instanceof AppendReply reply) {
            acknowledged(node, reply);
        } else if (message instanceof VoteReply reply && reply.isGranted() && !reply.isPreVote()) {
            voted(node, term, to, hardState);
        } else if (message instanceof RequestVote && !isPreVote
                || message instanceof AppendEntries) {
            voted(node, term, node.id(), hardState);
        }
    }

    /** Checks that a quorum, the node itself included, has really voted for an elected node. */
    void onLeader(final SimulatedNode node, final long term) {
        final int[] ofTerm = voters.get(term);
        final int bits = (ofTerm == null ? 0 : ofTerm[node.id()]) | 1 << node.id();
        final SimulatedVoteStore.HardState hardState = node.stored().hardState;
        if (!NaiveQuorum.areReached(node.raft().configuration(), bits) || hardState.term() < term) {
            throw new RuleViolation("I1 elected by a quorum (§5.2): node {} leads in term {} with"
                    + " {} votes, which are not a quorum of {}", node.id(), term,
                    Integer.bitCount(bits), node.raft().configuration());
        }
    }

    private void acknowledged(final SimulatedNode node, final AppendReply reply) {
        final long durable = node.disk().log().trueDurableIndex();
        if (reply.matchIndex() > durable) {
            throw new RuleViolation("I10 nothing before it is durable: node {} acknowledges"
                    + " entries up to {} while its disk has them up to {}", node.id(),
                    reply.matchIndex(), durable);
        }
    }

    private void voted(final SimulatedNode node, final long term, final int candidate,
            final SimulatedVoteStore.HardState hardState) {
        final int id = node.id();
        if (votedTerms[id] == term && votes[id] != candidate) {
            throw new RuleViolation("I1 one vote in a term (§5.2): node {} voted for {} and for {}"
                    + " in term {}", id, votes[id], candidate, term);
        }
        if (votedTerms[id] != term) {
            voters.computeIfAbsent(term, any -> new int[votes.length])[candidate] |= 1 << id;
        }
        votedTerms[id] = term;
        votes[id] = candidate;
        if (hardState.term() != term || hardState.votedFor() != candidate) {
            throw new RuleViolation("I10 nothing before it is durable: node {} sends its vote for"
                    + " {} in term {} while its disk has a vote for {} in term {}", id, candidate,
                    term, hardState.votedFor(), hardState.term());
        }
    }
}
