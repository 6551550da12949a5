package io.quorate.internal.node.snapshots;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.node.snapshots.SnapshotManager.SnapshotLoadProgress;
import io.quorate.internal.node.status.NodeLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotLoadProgressTest {
    private final List<String> logged = new ArrayList<>();
    private final SnapshotLoadProgress progress = new SnapshotLoadProgress(
            (level, parts) -> logged.add(level + " " + NodeLog.join(parts)));

    @Test
    void aSnapshotThatNeverArrivesIsLoggedAsAbandonedOnceHoweverOftenItIsTried() {
        for (int attempt = 0; attempt < 3; attempt++) {
            progress.onReceived(90, 10, 100, attempt);
            progress.onNoReception(null);
        }
        assertEquals(List.of("WARNING has abandoned a snapshot that its leader was sending"),
                logged);
    }
}
