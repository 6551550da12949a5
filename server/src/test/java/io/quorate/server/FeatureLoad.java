package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.client.MissingRightException;
import io.quorate.locks.LockAdmin;
import io.quorate.locks.LockClaim;
import io.quorate.locks.Term;
import io.quorate.node.MemberStatus;
import io.quorate.shard.ShardedClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The clients that load all shards of a {@link JournalCluster}, until it is restored. */
final class FeatureLoad implements AutoCloseable {
    /** A watch outlasts calls that time out, and learns of a restore only by one. */
    private static final Duration WATCH_CALL_TIMEOUT = Duration.ofSeconds(3);

    final Workers workers;
    final List<ShardLoad> shards = new ArrayList<>();
    private final JournalCluster cluster;
    private final ShardedClient reader;
    private final ShardedClient watcher;
    private final List<ShardedClient> writers;

    FeatureLoad(final JournalCluster cluster, final long seed) {
        this.cluster = cluster;
        workers = new Workers(seed);
        reader = cluster.connect("reader");
        watcher = cluster.connect("reader", WATCH_CALL_TIMEOUT);
        writers = List.of(cluster.connect("writer"), cluster.connect("writer"));
    }

    /** Waits for the cluster, and reads the state of each shard. */
    void prepare(final GrantChecker grants) {
        for (int shard = 0; shard < JournalCluster.SHARDS; shard++) {
            shards.add(new ShardLoad(shard, workers, grants, reader, watcher, writers));
        }
    }

    /** Requires that all workers go on, and that members and watchers have the true state. */
    void check() throws InterruptedException {
        workers.awaitProgress();
        workers.whilePaused(() -> {
            shards.forEach(ShardLoad::checkKeys);
            for (final int id : cluster.processes.running()) {
                try (ShardedClient member = cluster.connectTo(id)) {
                    shards.forEach(shard -> shard.checkMember(id, member));
                }
            }
        });
        setOutage(false);
        workers.awaitProgress();                 // so that the next event meets calls under way
    }

    int leaderOf(final int shard) {
        final AtomicReference<MemberStatus> status = new AtomicReference<>();
        workers.await("a leader of shard " + shard, () -> {
            status.set(reader.shard(shard).status().join());
            return cluster.processes.running().contains(status.get().leaderId());
        });
        return status.get().leaderId();
    }

    /** Finds the session that holds a shard's leadership, and ends it as an operator does. */
    void endLeadersSession(final int shard) {
        final CheckedOwners owners = shards.get(shard).owners;
        final Term term = owners.term();
        final long session = term.session().id();
        final LockAdmin asReader = LockAdmin.of(reader.shard(shard));
        assertEquals(List.of(session), asReader.claims().stream()
                .filter(claim -> claim.isHeld() && claim.lock().equals(term.condition().lock()))
                .map(LockClaim::session).toList(), "the listed holders");
        assertThrows(MissingRightException.class,
                () -> LockAdmin.of(writers.get(0).shard(shard)).endSession(session));
        owners.expectEndOf(session);
        cluster.operate("sessions --end=" + session + " --shard " + shard);
        assertFalse(asReader.exists(session), "the ended session exists");
        workers.await("the successor of " + term, () -> owners.term().token() > term.token());
    }

    void setOutage(final boolean isOn) {
        shards.forEach(shard -> shard.owners.setOutage(isOn));
    }

    /** Lets calls fail from now on. Leaders and watchers run until they notice. */
    void abandon() {
        setOutage(true);
        workers.beginStop();
    }

    /** Closes the clients first, so that no session waits for a cluster that is gone. */
    @Override
    public void close() {
        abandon();
        reader.close();
        watcher.close();
        writers.forEach(ShardedClient::close);
        shards.forEach(shard -> shard.owners.close());
    }
}
