package io.quorate.internal.sim.checks;

import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.TimeoutNow;
import io.quorate.internal.messages.VoteReply;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.wire.Message;

/**
 * Checks that no member raises its term before a quorum has granted its pre-vote (thesis §9.6), or
 * the leader has asked it to (§3.10).
 */
final class PreVoteChecker {
    private final long[] elections;                              // the newest, by who stands
    private final int[] granted;                                 // by whom, as bits
    private final long[] terms;                                  // stood in, in earnest
    private final long[] asked;                                  // to stand in, by a leader

    PreVoteChecker(final SimulationContext sim) {
        final int ids = sim.cluster.nodes() + 1;
        elections = new long[ids];
        granted = new int[ids];
        terms = new long[ids];
        asked = new long[ids];
    }

    void onSent(final SimulatedNode node, final int to, final Message message) {
        if (message instanceof RequestVote request && !request.isInquiry()) {
            if (request.isPreVote()) {
                soundsOut(node.id(), request.electionNumber());
            } else if (request.term() > terms[node.id()]) {
                stands(node, request);
            }
        } else if (message instanceof TimeoutNow request && !request.isResignation()) {
            asked[to] = Math.max(asked[to], message.term() + 1);
        } else if (message instanceof VoteReply reply && reply.isPreVote() && reply.isGranted()
                && reply.electionNumber() == elections[to]) {
            granted[to] |= 1 << node.id();
        }
    }

    private void soundsOut(final int id, final long election) {
        if (election != elections[id]) {
            elections[id] = election;
            granted[id] = 1 << id;
        }
    }

    private void stands(final SimulatedNode node, final RequestVote request) {
        final int id = node.id();
        final long term = request.term();
        terms[id] = term;
        if (request.isTransfer() && asked[id] != term) {
            throw new RuleViolation("transfer: node {} starts a transfer election in term {}, but"
                    + " no leader asked it to", id, term);
        }
        if (!request.isTransfer()
                && !NaiveQuorum.areReached(node.raft().configuration(), granted[id])) {
            throw new RuleViolation("pre-vote: node {} starts an election in term {} with {}"
                    + " pre-votes, which are not a quorum of {}", id, term,
                    Integer.bitCount(granted[id]), node.raft().configuration());
        }
    }
}
