package io.quorate.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.port.TransportFactory.Peer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The contract of all links that report the end of a process. */
@Timeout(240)
public abstract class LivenessContract {
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private final Map<Integer, Liveness> open = new HashMap<>();
    private final List<Integer> lost = new ArrayList<>();

    /** The addresses of members 1 to 3. */
    protected abstract List<Peer> members();

    /** Opens the links of a member. */
    protected abstract Liveness open(long clusterId, int member, int incarnation);

    /** Opens the links of a client. */
    protected abstract Liveness watch(long clusterId);

    /** Breaks all connections while the processes live on. */
    protected abstract void breakConnections();

    @AfterEach
    void closeAll() {
        open.values().forEach(Liveness::close);
    }

    private Liveness start(final int member, final int incarnation) {
        return start(7, member, incarnation);
    }

    private Liveness start(final long clusterId, final int member, final int incarnation) {
        final Liveness liveness = open(clusterId, member, incarnation);
        liveness.peers(members().stream().filter(peer -> peer.id() != member).toList());
        open.put(member, liveness);
        return liveness;
    }

    private void end(final int member) {
        open.remove(member).close();
    }

    private void poll(final int member) {
        open.get(member).poll(lost::add);
    }

    private void await(final int member, final BooleanSupplier condition) {
        Await.until("a loss or none", () -> {
            final boolean isSo = condition.getAsBoolean();
            if (!isSo) {
                poll(member);
            }
            return isSo;
        });
    }

    private void awaitWatching(final int member) {
        Await.until("a link to member " + member, () -> open.get(1).isWatching(member));
    }

    private void awaitLoss(final int of) {
        lost.clear();
        await(1, () -> lost.contains(of));
        lost.clear();
    }

    /** Polls for a while and checks that no end of a process is reported. */
    private void assertQuiet() {
        final long endNs = System.nanoTime() + QUIET_NS;
        await(1, () -> System.nanoTime() - endNs > 0);
        assertEquals(List.of(), lost);
    }

    @Test
    void aClientLearnsWhenAMemberEndsAndWhenItIsBack() {
        start(2, 1);
        final Liveness client = watch(7);
        open.put(1, client);
        client.peers(members());
        awaitWatching(2);
        end(2);
        awaitLoss(2);
        assertFalse(client.isWatching(2));
        start(2, 2);
        awaitWatching(2);
    }

    @Test
    void theEndOfAProcessIsReportedToAllItsWatchers() {
        start(1, 1);
        start(2, 1);
        start(3, 1);
        awaitWatching(2);
        awaitWatching(3);
        assertQuiet();
        end(2);
        awaitLoss(2);
        end(3);
        awaitLoss(3);
    }

    @Test
    void theTimeAtWhichAConnectionEndedIsKept() {
        start(1, 1);
        start(2, 1);
        awaitWatching(2);
        final long beforeNs = System.nanoTime();
        end(2);
        awaitLoss(2);
        final long afterNs = System.nanoTime();
        final long endedNs = open.get(1).endedNs();
        assertTrue(endedNs - beforeNs >= 0 && afterNs - endedNs >= 0,
                endedNs + " is not from " + beforeNs + " to " + afterNs);
    }

    @Test
    void aPeerThatNeverConnectedIsNotReported() {
        start(1, 1);
        assertQuiet();
    }

    @Test
    void theEndOfAPeerIsReportedAgainOnlyWhileItStaysAway() {
        start(1, 1);
        start(2, 1);
        awaitWatching(2);
        assertQuiet();
        end(2);
        awaitLoss(2);
        awaitLoss(2);
        start(2, 2);
        awaitWatching(2);
        awaitQuiet();
        end(2);
        awaitLoss(2);
    }

    /** Waits until no further ends are reported. */
    private void awaitQuiet() {
        final long[] sinceNs = {System.nanoTime()};
        await(1, () -> {
            if (!lost.isEmpty()) {
                sinceNs[0] = System.nanoTime();
                lost.clear();
            }
            return System.nanoTime() - sinceNs[0] > QUIET_NS;
        });
    }

    @Test
    void aBrokenConnectionBetweenLivingProcessesIsNotReportedAsAnEnd() {
        start(1, 1);
        start(2, 1);
        awaitWatching(2);
        assertQuiet();
        breakConnections();
        assertQuiet();
    }

    @Test
    void aMemberOfAnotherClusterIsNotWatched() {
        start(1, 1);
        start(8, 2, 1);
        assertQuiet();
        end(2);
        assertQuiet();
    }

    @Test
    void aRemovedPeerIsNoLongerWatched() {
        start(1, 1);
        start(2, 1);
        awaitWatching(2);
        assertQuiet();
        open.get(1).peers(List.of());
        assertQuiet();
        end(2);
        assertQuiet();
    }
}
