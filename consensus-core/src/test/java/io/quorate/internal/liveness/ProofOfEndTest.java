package io.quorate.internal.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a watcher reports behind a firewall that rejects, and beside a mute name server. */
@Timeout(240)
class ProofOfEndTest {
    private static final long CLUSTER = 7;

    private final List<Peer> members = FreePorts.members(2);
    private final List<TcpLiveness> opened = new ArrayList<>();
    private final List<Integer> lost = new ArrayList<>();
    private final CompletableFuture<List<InetSocketAddress>> answer = new CompletableFuture<>();
    private final TcpLiveness watcher = TcpLiveness.watch(CLUSTER, Keyring.OFF,
            address -> address.startsWith("mute") ? answer.join()
                    : AddressResolver.resolveAll(address));

    @AfterEach
    void closeAll() {
        watcher.close();
        opened.forEach(TcpLiveness::close);
        answer.complete(List.of());
    }

    private TcpLiveness startAndAwaitLink(final int member, final int incarnation) {
        final TcpLiveness liveness = TcpLiveness.open(CLUSTER, member, incarnation,
                members.get(member - 1).address());
        opened.add(liveness);
        Await.until("a link", () -> watcher.isWatching(member));
        return liveness;
    }

    private void awaitLoss(final int member) {
        lost.clear();
        Await.until("a loss", () -> watcher.poll(lost::add) > 0 && lost.contains(member));
    }

    @Test
    void refusalsOfAPeerThatIsStillHeardAreNotReportedUntilItWasConnectedAgain() {
        watcher.peers(members);
        startAndAwaitLink(1, 1).close();
        startAndAwaitLink(2, 1).close();
        awaitLoss(1);
        awaitLoss(1);

        assertTrue(watcher.onHeard(1));

        for (int refusal = 0; refusal < 3; refusal++) {
            awaitLoss(2);
            assertFalse(lost.contains(1));
        }
        final TcpLiveness back = startAndAwaitLink(1, 1);
        assertFalse(watcher.onHeard(1));
        back.close();
        awaitLoss(1);
    }

    @Test
    void aLookupThatHangsDelaysNeitherAnotherPeersEndNorClosing() {
        watcher.peers(List.of(new Peer(2, "mute:9002"), members.get(0)));

        startAndAwaitLink(1, 1).close();

        awaitLoss(1);
        assertEquals(List.of(1), lost);
        watcher.close();
    }

    @Test
    void aPeerIsConnectedOnceItsNameIsFound() {
        watcher.peers(List.of(new Peer(2, "mute:9002")));

        answer.complete(AddressResolver.resolveAll(members.get(1).address()));

        startAndAwaitLink(2, 1).close();
        awaitLoss(2);
    }
}
