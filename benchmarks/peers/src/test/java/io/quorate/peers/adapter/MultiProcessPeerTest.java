package io.quorate.peers.adapter;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.process.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class MultiProcessPeerTest {
    @TempDir
    private Path directory;

    /** A node that does nothing; its process waits to be killed. */
    static final class Idle extends ChildProcess implements PeerNodeProcess {
        private long applied;
        private boolean isReadyToLead = true;

        Idle(final Path log) {
            super("idle", java(List.of(), Idle.class, List.of()), log);
        }

        public static void main(final String[] arguments) {
            while (true) {
                LockSupport.park();
            }
        }

        @Override
        public ChildProcess process() {
            return this;
        }

        @Override
        public boolean isLeader() {
            return isAlive();
        }

        @Override
        public boolean isReadyToLead() {
            return isReadyToLead;
        }

        @Override
        public long applied() {
            return applied;
        }
    }

    private final class IdlePeer extends MultiProcessPeer<Idle> {
        IdlePeer() {
            for (int node = 0; node < 2; node++) {
                start(new Idle(directory.resolve(node + ".log")));
            }
        }

        @Override
        public boolean send(final DirectBuffer command, final int offset, final int length) {
            return false;
        }

        @Override
        public void poll(final LongConsumer onAnswer) {
            // there are no answers
        }
    }

    @Test
    void aNodeThatEndedByItselfFailsTheMeasurement() {
        try (IdlePeer peer = new IdlePeer()) {
            assertTrue(peer.isCaughtUp());
            peer.nodes.get(1).handle().destroyForcibly();
            peer.nodes.get(1).awaitEnd();

            final String said = assertThrows(IllegalStateException.class, peer::isCaughtUp)
                    .getMessage();
            assertTrue(said.contains("exited unexpectedly"), said);
        }
    }

    @Test
    void aNodeIsBackOnceItHasCaughtUpAndWouldLeadAgain() {
        try (IdlePeer peer = new IdlePeer()) {
            assertTrue(peer.isComplete());

            peer.nodes.get(0).applied = 7;
            peer.kill(1);
            peer.restart(1);
            assertFalse(peer.isComplete());

            peer.nodes.get(1).applied = 7;
            peer.nodes.get(1).isReadyToLead = false;
            assertFalse(peer.isComplete());

            peer.nodes.get(1).isReadyToLead = true;
            assertTrue(peer.isComplete());
        }
    }
}
