package io.quorate.sim;

import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.SnapshotReply;
import io.quorate.internal.raft.PlantedRaft;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.port.Durability;
import io.quorate.wire.Message;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs of what members remember of each other's storage when it is opened anew or replaced. */
@Tag("ci")
class PlantedReplacementTest {
    /**
     * A leader assumes that a restarted follower still has every entry that it had acknowledged. A
     * power failure may have taken some.
     */
    @Test
    void aLeaderThatTrustsALogBeyondItsRestartIsFound(final TestInfo test) {
        final PlantedBug plant = new MessageForger() {
            @Override
            boolean forge(final SimulatedNode node, final AppendReply reply) {
                return forget(reply);
            }

            @Override
            boolean forge(final SimulatedNode node, final SnapshotReply reply) {
                return forget(reply);
            }

            // Each opening of a storage looks like the first.
            private boolean forget(final Message reply) {
                reply.speaker(RunParameters.CLUSTER_ID, reply.from(), 1);
                return true;
            }
        };
        new BugHunt(test).assertFound("I13 .*", seed -> Simulation.of(seed).minutes(1)
                .durability(Durability.PAGE_CACHE).plant(plant));
    }

    /** Messages from a member's new disk are dropped as if they came from an earlier run. */
    @Test
    void aNewStorageThatIsTakenForAnOldLifeOfItsMemberIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I13 .* every replaced member .*", seed -> Simulation
                .of(seed).minutes(1).with(Fault.REPLACED_DISK).plant(new Counting() {
                    @Override
                    boolean isCounted(final int type) {
                        return true;
                    }
                }));
    }

    /**
     * The requests of a member with a new disk are dropped as duplicates of those from its old one.
     */
    @Test
    void requestsThatAreNumberedByMemberAndNotByStorageAreFound(final TestInfo test) {
        new BugHunt(test).assertFound("I13 .* an answer .*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.REPLACED_DISK).plant(new Counting() {
                    @Override
                    boolean isCounted(final int type) {
                        return type == MessageType.READ_REQUEST
                                || type == MessageType.CLIENT_REQUEST;
                    }
                }));
    }

    /** Lives are counted, and messages of an earlier one are dropped: a new disk begins at 1. */
    private abstract static class Counting extends MessageForger {
        private final Map<Integer, Integer> openings = new HashMap<>();     // by incarnation
        private final Map<Long, Integer> newest = new HashMap<>();          // by both members

        /** Whether the member looks at the count in a message of that type. */
        abstract boolean isCounted(int type);

        @Override
        void onCycle(final SimulatedNode node) {
            openings.put(node.raft().incarnation().number(), node.stored().openings);
        }

        @Override
        boolean isReceived(final SimulatedNode node, final Message header) {
            final int type = Message.typeOf(header.buffer(), 0);
            final int count = openings.getOrDefault(header.incarnation(), 0);
            return !isCounted(type) || count >= newest.merge(
                    (long) node.lives() << 16 | node.id() << 8 | header.from(), count, Math::max);
        }
    }

    /** The leader assumes that a re-added member still has the entries of its old disk. */
    @Test
    void progressThatOutlivesTheRemovalOfItsMemberIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I6 .*|I13 .*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.REPLACED_DISK).plant(new MessageForger() {
                    private final Map<Long, Map<Integer, Long>> matches = new HashMap<>();

                    @Override
                    void onCycle(final SimulatedNode node) {
                        PlantedRaft.remembersRemoved(node.raft(), matches.computeIfAbsent(
                                node.raft().term() << 8 | node.id(), key -> new HashMap<>()));
                    }
                }));
    }

    /**
     * A late reply makes the leader record the lost disk of a member that was removed and added
     * again.
     */
    @Test
    void aRemovedStorageThatIsBoundAgainIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("storage: .*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.REPLACED_DISK).plant(new MessageForger() {
                    @Override
                    void onCycle(final SimulatedNode node) {
                        PlantedRaft.hearsRemoved(node.raft());
                    }
                }));
    }
}
