package io.quorate.sim;

import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.sim.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs in what state machines are promised: time to restore, and the date. */
@Tag("ci")
class PlantedStateMachineTest {
    /** The leader does not learn that a member restores, and takes its silence for a failure. */
    @Test
    void aSlowRestoreThatAbortsAnAddIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("restore: .*", new MessageForger() {
            @Override
            boolean forge(final SimulatedNode node, final AppendReply reply) {
                reply.restoring(false);
                return true;
            }
        });
    }

    /** The leader learns of no other clock, so the date only drifts. */
    @Test
    void aDateThatStaysBehindAfterAnOutageIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("date: after .*", new MessageForger() {
            @Override
            boolean forge(final SimulatedNode node, final AppendReply reply) {
                if (reply.hasWallClock()) {
                    reply.accepted();
                }
                return true;
            }
        });
    }

    /** The leader takes its own clock's reading for that of each follower. */
    @Test
    void aDateThatJumpsToOneWrongClockIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("date: after .*", new MessageForger() {
            @Override
            boolean forge(final SimulatedNode node, final AppendReply reply) {
                if (reply.hasWallClock()) {
                    reply.wallClock(node.clock().wallMs());
                }
                return true;
            }
        });
    }
}
