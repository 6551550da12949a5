package io.quorate.sim;

import io.quorate.internal.frames.History;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.ReadReply;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.VoteRefusal;
import io.quorate.internal.messages.VoteReply;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.port.ForwardingVotes;
import io.quorate.port.Storage;
import io.quorate.wire.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs that show only after an operator has accepted a loss. */
@Tag("ci")
class PlantedRecoveryTest {
    private static void assertFound(final TestInfo test, final String rule, final PlantedBug bug) {
        final PlantedBug afterLoss = new PlantedBug() {
            @Override
            public PlantedBug after(final Fault fault) {
                return fault == Fault.ACCEPTED_LOSS ? bug : NONE;
            }
        };
        new BugHunt(test).assertFound("I14 one history: .*" + rule + ".*",
                seed -> Simulation.of(seed).minutes(1).with(Fault.ACCEPTED_LOSS).plant(afterLoss));
    }

    @Test
    void aRecoveryThatBeginsNoHistoryIsFound(final TestInfo test) {
        assertFound(test, "no new history has begun", new PlantedBug() {
            @Override
            public Storage storage(final SimulatedNode node, final Storage storage) {
                return new Storage(storage.log(), new ForwardingVotes(storage.votes()) {
                    @Override
                    public long lossTerm() {
                        return 0;
                    }
                }, storage.snapshots());
            }
        });
    }

    /** After a recovery, a follower still answers from entries that the cluster has given up. */
    @Test
    void aFollowerThatKeepsALostHistoryIsFound(final TestInfo test) {
        assertFound(test, "which was abandoned", new MessageForger() {
            @Override
            boolean forge(final SimulatedNode node, final AppendEntries message) {
                return message.prevIndex() == 0 && message.bodyLength() == 0
                        || !holdsLostHistory(node, message);
            }

            @Override
            boolean forge(final SimulatedNode node, final ReadReply message) {
                if (holdsLostHistory(node, message)) {
                    message.readIndex(0);
                }
                return true;
            }
        });
    }

    /** After a loss of writes, a candidate ignores a voter's answer that it has a better log. */
    @Test
    void aCandidateThatTakesARefusalForAnAbsenceIsFound(final TestInfo test) {
        assertFound(test, "a more complete log was started at the same time", new MessageForger() {
            @Override
            boolean forge(final SimulatedNode node, final VoteReply message) {
                return message.refusal() != VoteRefusal.LOG_BEHIND;
            }
        });
    }

    @Test
    void aLeftOutMemberThatIsAnsweredIsFound(final TestInfo test) {
        assertFound(test, "(left out have disturbed|which was abandoned)", new MessageForger() {
            @Override
            boolean forge(final SimulatedNode node, final RequestVote message) {
                message.history(new History(message.clusterIdentity(),
                        node.raft().configuration().history().recoveries(), 0),
                        message.isIdentityCommitted());
                return true;
            }
        });
    }

    @Test
    void aRepairThatVotesTooEarlyIsFound(final TestInfo test) {
        final PlantedBug votesAtOnce = new MessageForger() {
            @Override
            boolean forge(final SimulatedNode node, final RequestVote message) {
                message.ofTwoVoters(true);
                return true;
            }
        };
        new BugHunt(test).assertFound("I4 leader completeness.*", seed -> Simulation.of(seed)
                .minutes(1).with(Fault.DAMAGED_FILE).plant(votesAtOnce));
    }

    /** Whether the sender's log lacks the last entry that the node has committed. */
    private static boolean holdsLostHistory(final SimulatedNode node, final Message message) {
        final long commit = node.raft().commitIndex();
        final var leaders = node.sim().node(message.from()).disk().log().live();
        return commit >= leaders.firstIndex()
                && leaders.termAt(commit) != node.raft().compaction().termAt(commit);
    }
}
