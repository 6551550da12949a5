package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.load.LoadTarget;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class RigTargetsTest {
    private static final int WINDOW = 64;

    @ParameterizedTest
    @ValueSource(strings = {"in-process", "network"})
    void whatGoesInIsAppliedOnceAndAnswered(final String client) {
        final RigConfig config = Rigs.config();
        try (ClusterRig rig = ClusterRig.launch(config);
                LoadTarget target = target(client, rig)) {
            final ClosedLoop loop = new ClosedLoop(target, WINDOW, config.payload());
            loop.complete(1_000);
            loop.drain();
            rig.verify();
            assertEquals(loop.offered(), target.completed());
            rig.requireApplied(loop.offered(), target.repeated());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"4096", "1048576"})
    void commandsMayBeLong(final String payload) {
        final RigConfig config = Rigs.config("payload", payload, "storage", "mapped",
                "durability", "page-cache", "transport", "aeron-udp",
                "election-timeout", "1s..2s");
        try (ClusterRig rig = ClusterRig.launch(config);
                LoadTarget target = MemberLoadTarget.commands(rig, 1)) {
            final ClosedLoop loop = new ClosedLoop(target, 1, config.payload());
            loop.complete(10);
            loop.drain();
            rig.verify();
            rig.requireApplied(loop.offered(), target.repeated());
        }
    }

    @Test
    void aWindowBeyondThatOfASessionIsRefused() {
        try (ClusterRig rig = ClusterRig.launch(Rigs.config())) {
            assertThrows(IllegalArgumentException.class, () -> new NetworkLoadTarget(rig, 1025));
        }
    }

    private static LoadTarget target(final String client, final ClusterRig rig) {
        rig.awaitLeader();
        return client.equals("network") ? new NetworkLoadTarget(rig, WINDOW)
                : MemberLoadTarget.commands(rig, WINDOW);
    }
}
