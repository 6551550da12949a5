package io.quorate.sim;

import io.quorate.internal.disk.LogChunk;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.port.ForwardingLog;
import io.quorate.port.ForwardingVotes;
import io.quorate.port.Storage;
import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs that show only while members differ, in their builds or in their files. */
@Tag("ci")
class PlantedUpgradeTest {
    /** A follower enforces its own size limit on entries that the leader has already accepted. */
    @Test
    void anOwnLimitThatIsAppliedToTheEntriesOfALeaderIsFound(final TestInfo test) {
        new BugHunt(test).assertFound(".* longer than this log accepts.*", new PlantedBug() {
            @Override
            public Storage storage(final SimulatedNode node, final Storage storage) {
                return new Storage(new ForwardingLog(storage.log()) {
                    @Override
                    public void appendRun(final DirectBuffer frames, final int offset,
                            final int length, final long lastIndex) {
                        if (EntryFrame.type(frames, offset) == EntryType.COMMAND
                                && EntryFrame.count(frames, offset) == 1) {
                            LogChunk.checkedFrameLength(EntryFrame.payloadLength(frames, offset),
                                    node.sim().settings.ingressOf(node).maxCommandLength());
                        }
                        log.appendRun(frames, offset, length, lastIndex);
                    }
                }, storage.votes(), storage.snapshots());
            }
        });
    }

    /** A member stores the upgrade entry before it has marked its disk against old builds. */
    @Test
    void anUpgradeThatIsStoredBeforeItsMarkIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("upgrade: .* would open its disk", new PlantedBug() {
            @Override
            public Storage storage(final SimulatedNode node, final Storage storage) {
                return new Storage(storage.log(), new ForwardingVotes(storage.votes()) {
                    @Override
                    public boolean markUpgraded(final int version) {
                        votes.markUpgraded(version);
                        return true;
                    }
                }, storage.snapshots());
            }
        });
    }
}
