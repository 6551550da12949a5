package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.port.Durability;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
@Tag("long")
class MultiGroupPeerTest {
    private static final int COMMANDS = 1_000;

    @ParameterizedTest
    @CsvSource({"quorate-shards, 1", "quorate-shards, 3", "sofajraft-groups, 1",
        "sofajraft-groups, 3"})
    void allGroupsAnswerAndApplyEachCommandOnce(final String label, final String groups) {
        final PeerKind kind = PeerKind.GROUPED.stream()
                .filter(each -> each.label().equals(label)).findFirst().orElseThrow();
        try (TempDataDirectory directory = TempDataDirectory.in(TempDataDirectory.parent(""),
                "groups");
                PeerCluster peer = kind.start(PeerSetup.ofLoad(Durability.PAGE_CACHE, 32, 16,
                        directory.path()), groups)) {
            final ClosedLoop loop = new ClosedLoop(new PeerLoadTarget(peer), 16, 32);
            loop.complete(COMMANDS);
            loop.drain();

            ConditionWaiter.await("all commands to be applied",
                    () -> peer.applied() >= loop.offered());
            assertEquals(loop.offered(), peer.applied());
        }
    }
}
