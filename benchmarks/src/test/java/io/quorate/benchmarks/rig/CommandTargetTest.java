package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.benchmarks.load.ClosedLoop;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandTargetTest {
    private static final int WINDOW = 64;

    @ParameterizedTest
    @ValueSource(strings = {"in-process", "network"})
    void whatGoesInIsAppliedOnceAndAnswered(final String client) {
        final RigConfig config = Rigs.config();
        try (ClusterRig rig = ClusterRig.launch(config);
                CommandTarget target = CommandTarget.of(client, rig, WINDOW)) {
            final ClosedLoop loop = new ClosedLoop(target, WINDOW, config.payload());
            loop.complete(1_000);
            loop.drain();
            rig.verify();
            assertEquals(loop.offered(), target.completed());
            target.requireApplied(loop.offered());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"4096", "1048576"})
    void commandsMayBeLong(final String payload) {
        final RigConfig config = Rigs.config("payload", payload, "storage", "mapped",
                "durability", "page-cache", "transport", "aeron-udp",
                "electionTimeoutMinMs", "1000", "electionTimeoutMaxMs", "2000");
        try (ClusterRig rig = ClusterRig.launch(config);
                CommandTarget target = CommandTarget.of("in-process", rig, 1)) {
            final ClosedLoop loop = new ClosedLoop(target, 1, config.payload());
            loop.complete(10);
            loop.drain();
            rig.verify();
            target.requireApplied(loop.offered());
        }
    }

    @Test
    void aClientThatCannotBeIsRefused() {
        try (ClusterRig rig = ClusterRig.launch(Rigs.config())) {
            assertThrows(IllegalArgumentException.class, () -> CommandTarget.of("remote", rig, 1));
            assertThrows(IllegalArgumentException.class,
                    () -> CommandTarget.of("network", rig, 1025));
        }
    }
}
