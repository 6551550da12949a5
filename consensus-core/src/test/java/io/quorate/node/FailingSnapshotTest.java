package io.quorate.node;

import static io.quorate.node.InlineCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A snapshot is optional work: one that the state machine cannot give stops no member. */
class FailingSnapshotTest {
    enum Failure {
        IN_SNAPSHOT,
        OUT_OF_MEMORY,
        IN_WRITE,
        IN_CLOSE
    }

    private static final class FailingMachine extends CellMachine {
        Failure failure;

        private void failIf(final Failure here) {
            if (failure == here) {
                throw new IllegalStateException("the database is busy");
            }
        }

        @Override
        public SnapshotView snapshot() {
            failIf(Failure.IN_SNAPSHOT);
            if (failure == Failure.OUT_OF_MEMORY) {
                throw new OutOfMemoryError("Java heap space");
            }
            final SnapshotView view = super.snapshot();
            return new SnapshotView() {
                @Override
                public boolean write(final SnapshotSink sink, final int maxBytes) {
                    final boolean isDone = view.write(sink, maxBytes);
                    failIf(Failure.IN_WRITE);
                    return isDone;
                }

                @Override
                public void close() {
                    view.close();
                    failIf(Failure.IN_CLOSE);
                }
            };
        }
    }

    @ParameterizedTest
    @EnumSource
    void itIsGivenUpWithAWarningAndTriedAgainAfterGrowingPauses(final Failure failure) {
        final FailingMachine machine = new FailingMachine();
        machine.failure = failure;
        try (InlineCluster cluster = new InlineCluster(1, id -> machine,
                id -> new MemoryLog(1024, 512), 64, new SnapshotPolicy(10, 0, 0, 0))) {
            final Client client = new Client(cluster.lead(), 64);
            for (int i = 0; i < 40; i++) {
                client.submit(i, "command " + i);
                cluster.run(100 * MS);
            }
            cluster.run(1_000 * MS);
            assertEquals(40,
                    client.answers().stream().filter(a -> a.contains("COMMITTED")).count());
            final List<String> warnings = cluster.logged("WARNING .*");
            assertEquals(List.of("1 s", "2 s", "4 s"),
                    warnings.stream().map(text -> text.replaceAll(".* again in ", "")).toList());
            assertTrue(warnings.get(0).matches("WARNING could not take a snapshot of entry \\d+: .*"
                    + "(the database is busy|Java heap space).*"), warnings::toString);
            assertEquals(0, machine.viewsOpen);
            assertEquals(1, cluster.log(1).firstIndex());

            machine.failure = null;
            cluster.runUntil(() -> cluster.log(1).firstIndex() > 1);
            assertEquals(warnings, cluster.logged("WARNING .*"));
        }
    }
}
