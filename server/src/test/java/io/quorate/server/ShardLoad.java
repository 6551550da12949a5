package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.MissingRightException;
import io.quorate.client.QuorateClient;
import io.quorate.locks.Condition;
import io.quorate.locks.LockRecovery;
import io.quorate.locks.Store;
import io.quorate.node.ClusterHealth;
import io.quorate.node.MemberStatus;
import io.quorate.raft.MemberRole;
import io.quorate.shard.ShardedClient;
import io.quorate.typed.Codec;
import io.quorate.typed.TypedClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The commands, keys, locks and watches of one shard, and what its state must be after them. */
final class ShardLoad {
    private static final int BATCH = 4;

    /** What was acknowledged at some moment, and who led. */
    record Mark(long commands, long count, Condition leader) {}

    final CheckedOwners owners;
    private final int shard;
    private final Workers workers;
    private final Store reader;
    private final List<TypedClient> writers;
    private final JournalChecker journal;
    private final CheckedKeys keys;
    private final CheckedWatcher steady;
    private final CheckedWatcher resumed;

    /** Reads the state from which the load will start. */
    ShardLoad(final int shard, final Workers workers, final GrantChecker grants,
            final ShardedClient readClient, final ShardedClient watchClient,
            final List<ShardedClient> writeClients) {
        this.shard = shard;
        this.workers = workers;
        reader = Store.of(readClient.shard(shard));
        writers = writeClients.stream()
                .map(client -> TypedClient.of(client.shard(shard), Codec.records())).toList();
        journal = new JournalChecker(JournalChecker.readHead(readClient.shard(shard)));
        keys = new CheckedKeys(shard, reader);
        owners = new CheckedOwners(shard, workers, grants, journal);
        steady = new CheckedWatcher(workers, Store.of(watchClient.shard(shard)));
        resumed = new CheckedWatcher(workers, reader);
    }

    void start() {
        for (int i = 0; i < writers.size(); i++) {
            final TypedClient client = writers.get(i);
            final Store store = Store.of(client.untyped());
            final String name = "writer " + i + " in shard " + shard;
            workers.repeat("commands of " + name, () -> journal.appendBatch(client, BATCH));
            workers.repeat("keys of " + name, () -> keys.step(store));
            owners.compete(client, name, i != shard % writers.size());
        }
        steady.openOnceConnected();
    }

    /** Checks the store and the watchers of a paused load. One resumes from the last check. */
    void checkKeys() {
        assertThrows(MissingRightException.class,
                () -> reader.delete(CheckedKeys.counterIn(shard)));
        assertEquals(keys.acknowledged(), keys.readCount(reader), "the counter");
        workers.await("exactly the keys of the leaders' open sessions in shard " + shard, () -> {
            final List<String> listed = reader.list(CheckedOwners.LEADER_KEYS);
            return listed.equals(owners.expectedLeaderKeys())
                    && listed.contains(owners.keyOf(owners.term()));
        });
        final Map<String, String> stored = CheckedKeys.readAll(reader);
        steady.awaitState(stored);
        resumed.open();
        resumed.awaitState(stored);
        resumed.close();
    }

    /** Checks one member's own copy while the load is paused. */
    void checkMember(final int id, final ShardedClient member) {
        final QuorateClient client = member.shard(shard);
        final String place = "shard " + shard + " of member " + id;
        workers.await("a green voter in " + place, () -> {
            final MemberStatus status = client.status().join();
            return status.cluster() == ClusterHealth.GREEN
                    && status.memberRole() == MemberRole.VOTER;
        });
        assertEquals(journal.replay(journal.acknowledged()), JournalChecker.readHead(client),
                "the commands in " + place);
        assertEquals(CheckedKeys.readAll(reader), CheckedKeys.readAll(Store.of(client)),
                "the keys in " + place);
    }

    Mark mark() {
        return new Mark(journal.acknowledged(), keys.acknowledged(), owners.term().condition());
    }

    /** Checks that this load starts from a state of the lost one, no older than the mark. */
    void checkRestored(final ShardLoad lost, final Mark beforeBackup) {
        final long commands = journal.acknowledged();
        assertTrue(commands >= beforeBackup.commands()
                && keys.acknowledged() >= beforeBackup.count(), "restored " + commands
                        + " commands and the count " + keys.acknowledged() + " of " + beforeBackup);
        assertEquals(lost.journal.replay(commands), journal.replay(commands), "restored commands");
        owners.requireRefused(writers.get(0), beforeBackup.leader());
    }

    /** Checks that members which were started at that time wait for a whole session timeout. */
    void checkWaitForOldOwners(final long startedNs) {
        final Duration wait = LockRecovery.of(writers.get(0).untyped()).remainingWait()
                .plusNanos(System.nanoTime() - startedNs);
        assertTrue(wait.compareTo(JournalCluster.SESSION_TIMEOUT) >= 0,
                "locks are granted again " + wait + " after the restore");
    }

    void awaitNoticeOfRestore() {
        steady.awaitNoticeOfRestore();
    }
}
