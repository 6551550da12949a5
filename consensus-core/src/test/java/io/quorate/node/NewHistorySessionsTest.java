package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sessions.SessionTable;
import io.quorate.session.SessionLimits;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client of a lost history is never taken for one of the new history. */
class NewHistorySessionsTest {
    private final InlineCluster cluster = InlineCluster.of(1);

    @AfterEach
    void close() {
        cluster.close();
    }

    private SessionClient open() {
        final SessionClient client = new SessionClient(cluster.lead());
        assertTrue(client.open(cluster).startsWith("COMMITTED"));
        return client;
    }

    private void loseAllAfter(final long index) {
        cluster.node(1).onClose();
        cluster.recoverAlone(1, index);
        cluster.start(1);
    }

    private String callAgain(final SessionClient client, final long seq) {
        client.goTo(cluster.lead());
        return client.call(cluster, seq, 1);
    }

    @Test
    void aSessionThatSurvivesEndsBecauseItsCommandsMayBeLost() {
        final SessionClient client = open();
        final long kept = cluster.log(1).lastIndex();
        client.call(cluster, 1, 1);

        loseAllAfter(kept);

        assertEquals("SESSION_EXPIRED", callAgain(client, 2));
        assertEquals(0, cluster.node(1).sessions().size());
    }

    @Test
    void aLostSessionStaysUnknownWhenAnotherOpensAtItsIndex() {
        final long kept = cluster.lead().raft().lastIndex();
        for (int history = 0; history < 3; history++) {
            final SessionClient lost = openAt(kept + 20);
            loseAllAfter(kept);
            final SessionClient other = openAt(kept + 20);
            assertTrue(other.call(cluster, 1, 1).startsWith("COMMITTED"));

            assertEquals("SESSION_EXPIRED", callAgain(lost, 1));
            loseAllAfter(kept);
        }
    }

    private SessionClient openAt(final long index) {
        final SessionClient filler = open();
        for (int seq = 1; cluster.log(1).lastIndex() < index - 1; seq++) {
            filler.call(cluster, seq, seq);
        }
        final SessionClient client = open();
        assertEquals(index, cluster.log(1).lastIndex());
        return client;
    }

    @Test
    void aSnapshotKeepsTheIdsOfTheNewHistory() {
        loseAllAfter(cluster.lead().raft().lastIndex());
        final long session = open().session();
        final ExpandableArrayBuffer record = new ExpandableArrayBuffer();
        final SessionTable restored = new SessionTable(SessionLimits.usual());

        restored.restore(record, 0, cluster.node(1).sessions().encode(record));

        assertEquals(session, restored.idOpenedAt(cluster.log(1).lastIndex()));
        assertEquals(cluster.node(1).sessions().hash(), restored.hash());
    }

    @Test
    void aLossEndsTheSessionsOfALogThatWasNeverUpgraded() {
        cluster.node(1).raft().upgrade().actAsBuild(5, 5);
        final SessionClient client = open();

        loseAllAfter(cluster.log(1).lastIndex());

        assertEquals("SESSION_EXPIRED", callAgain(client, 1));
    }

    @Test
    void aHistoryFromBeforeVersionSixKeepsItsSessionsInEveryReplay() {
        cluster.node(1).raft().upgrade().actAsBuild(5, 5);
        final SessionClient client = open();
        loseAllAfter(cluster.log(1).lastIndex());
        cluster.node(1).raft().upgrade().actAsBuild(5, 5);
        assertTrue(callAgain(client, 1).startsWith("COMMITTED"));

        cluster.node(1).onClose();
        cluster.start(1);

        assertTrue(callAgain(client, 2).startsWith("COMMITTED"));
    }
}
