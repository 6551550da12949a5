package io.quorate.sim;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.StateMachine;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs of sessions: what is executed twice, not at all, or not by everybody. */
@Tag("ci")
class PlantedSessionTest {
    /** A command counts as a duplicate if any session has used its sequence number. */
    @Test
    void aRepetitionThatIsKnownByItsNumberAloneIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I12 .*", () -> new PlantedBug() {
            private long only;

            @Override
            public long session(final long asked) {
                only = only == 0 ? asked : only;
                return only;
            }
        });
    }

    /** The records of the state machine come after those of sessions. */
    @Test
    void sessionsThatAreNotInTheSnapshotAreFound(final TestInfo test) {
        new BugHunt(test).assertFound("I5 .*", new PlantedBug() {
            @Override
            public StateMachine stateMachine(final SimulatedNode node,
                    final StateMachine machine) {
                return new ForwardingStateMachine(machine) {
                    @Override
                    public void restore(final DirectBuffer record, final int offset,
                            final int length) {
                        node.agent().sessions().beginRestore();
                        super.restore(record, offset, length);
                    }
                };
            }
        });
    }

    /** By different replies, or before that by different dates where the run checks those. */
    @Test
    void sessionsThatEndByEachMembersOwnClockAreFound(final TestInfo test) {
        new BugHunt(test).assertFound("I5 .*|date: node .*", new MessageForger() {
            private final UnsafeBuffer time = new UnsafeBuffer(
                    new byte[SessionEntry.HEAD_LENGTH]);

            @Override
            void onCycle(final SimulatedNode node) {
                SessionEntry.stamp(time, 0, node.clock().both().wall().time());
                node.agent().sessions().onEntry(0, EntryType.SESSION_KEEP_ALIVE, time, 0);
            }
        });
    }
}
