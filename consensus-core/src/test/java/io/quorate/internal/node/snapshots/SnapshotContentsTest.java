package io.quorate.internal.node.snapshots;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.kv.KeyValueMachine;
import io.quorate.node.InlineCluster;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

class SnapshotContentsTest {
    /** Takes snapshots, and could not start from them. */
    private static class WithoutRestore implements StateMachine {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            return 0;
        }

        @Override
        public SnapshotView snapshot() {
            throw new AssertionError("it must never come to that");
        }
    }

    private static final class WithoutBegin extends WithoutRestore {
        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            throw new AssertionError("it must never come to that");
        }
    }

    private static String refusal(final StateMachine machine) {
        return assertThrows(IllegalArgumentException.class,
                () -> new SnapshotContents(null, null, machine, null)).getMessage();
    }

    @Test
    void aStateMachineThatCouldNotStartFromItsOwnSnapshotsIsRefusedBeforeThereIsOne() {
        assertTrue(refusal(new WithoutBegin()).contains("add beginRestore()"));
        assertTrue(refusal(new WithoutRestore()).contains("add beginRestore()"));
    }

    @Test
    void aStateMachineWithAllMethodsOrNoneIsTaken() {
        assertDoesNotThrow(() -> new SnapshotContents(null, null, new KeyValueMachine(), null));
        assertDoesNotThrow(() -> new SnapshotContents(null, null, InlineCluster.ECHO, null));
    }
}
