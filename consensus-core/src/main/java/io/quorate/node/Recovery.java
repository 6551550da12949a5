package io.quorate.node;

import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.internal.node.parts.DivergenceFile;
import io.quorate.internal.node.parts.ExecutionRecord;
import io.quorate.internal.raft.LastResort;
import io.quorate.port.LogStorage;
import io.quorate.port.Remains;
import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.port.StorageFactory;
import io.quorate.port.StorageInspection;
import io.quorate.port.VoteStore;
import io.quorate.raft.Configuration;
import io.quorate.wire.EntryFrame;
import java.util.List;
import java.util.Set;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/** Repairs a stopped member when its cluster cannot go on by itself. */
public final class Recovery {
    private Recovery() {
    }

    /**
     * Makes {@code survivors} the only voters, by rewriting the log of one of them, which must be
     * stopped. Lost entries are accepted as by {@link #acceptLoss}.
     * docs/operate/repair.md#lost-majority tells when to do this, and what it may cost.
     *
     * @return the new configuration
     * @throws ConfigException                  naming an id that is no member, or the storage
     *                                          module that is missing
     * @throws io.quorate.port.StorageException if the directory belongs to another member or is in
     *                                          use
     */
    public static Configuration force(final NodeConfig config, final Set<Integer> survivors) {
        try {
            check(config, examine(config), survivors);
            try (Storage storage = open(config)) {
                LastResort.prepare(config.raft(), storage, survivors);
            }
            final Configuration forced;
            try (Storage storage = noted(config, storageOf(config).open(existing(config)))) {
                forced = LastResort.force(config.raft(), storage, survivors);
            }
            MemberDirectory.clearLostHistory(config.disk().directory());
            return forced;
        } catch (final IllegalArgumentException | IllegalStateException e) {
            throw new ConfigException(config.disk().directory() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Reads a stopped member's directory for {@link #check}; null if its storage cannot do that.
     *
     * @throws StorageException if the directory belongs to another member or is in use
     * @hidden
     */
    public static Remains examine(final NodeConfig config) {
        return storageOf(config).examine(existing(config));
    }

    /**
     * Throws what {@link #force} would throw for those survivors, or {@link #acceptLoss} if there
     * are none. Changes nothing.
     *
     * @hidden
     */
    public static void check(final NodeConfig config, final Remains remains,
            final Set<Integer> survivors) {
        if (survivors.isEmpty()) {
            requireCurrentHistory(config);
        } else if (DivergenceFile.isIn(config.disk().directory())) {
            throw new ConfigException("this member has executed the log differently from the"
                    + " majority, so it would never serve; recover another member, or delete "
                    + config.disk().directory().resolve(DivergenceFile.NAME) + " to go on with"
                    + " this member's state; see docs/operate/repair.md#members-disagree");
        }
        if (remains == null) {
            return;                          // opening the storage finds the rest
        }
        final StorageInspection found = remains.requireUsable();
        if (!remains.canGoOn()) {
            throw lacksSnapshot(config, found.firstIndex());
        }
        final List<Configuration> logged = LastResort.logged(remains);
        final boolean isRepeated = !logged.isEmpty()
                && LastResort.isTermOfForce(found.termBeforeLast(), found.lastTerm());
        try {
            if (survivors.isEmpty()) {
                LastResort.requireCurrentVoters(config.raft(), remains);
            } else {
                LastResort.voters(config.raft(), logged.subList(isRepeated ? 1 : 0, logged.size()),
                        survivors);
            }
        } catch (final IllegalArgumentException e) {
            throw new ConfigException(config.disk().directory() + ": " + e.getMessage(), e);
        }
    }

    private static ConfigException lacksSnapshot(final NodeConfig config, final long firstIndex) {
        return new ConfigException(config.disk().directory() + ": the log begins with entry "
                + firstIndex + " and no snapshot covers the earlier entries; put the original"
                + " snapshots/ back, or restore a backup");
    }

    /**
     * Lets a stopped member start again after it has lost data, as by a power failure with
     * {@code durability = page-cache}. The readable entries become its log; the unreadable rest is
     * set aside.
     *
     * <p>This may lose acknowledged writes. If other members can restore this one, let it rejoin
     * instead. Unless a majority that has lost nothing elects the next leader, the cluster begins a
     * new history, which ends all sessions.
     *
     * @return what is left, in words, with the voters that the remaining log names
     * @throws ConfigException                  if a snapshot is missing that the log needs, damage
     *                                          has taken a change of the voters, or the cluster has
     *                                          given up this member's history
     * @throws io.quorate.port.StorageException if the directory belongs to another member or is in
     *                                          use
     */
    public static String acceptLoss(final NodeConfig config) {
        check(config, examine(config), Set.of());
        try (Storage storage = open(config)) {
            final LogStorage log = storage.log();
            final Snapshot snapshot = storage.snapshots().newest();
            if (snapshot == null && log.firstIndex() > 1) {
                throw lacksSnapshot(config, log.firstIndex());
            }
            final VoteStore votes = storage.votes();
            if (votes.lossTerm() == 0) {     // a storage of the application's own
                votes.store(Math.max(votes.term(), lastTerm(log)) + 1, VoteStore.NOBODY,
                        votes.promiseNs());  // its vote in the last term may be lost, too
            }
            final String covered = snapshot == null ? ""
                    : "a snapshot of entry " + snapshot.lastIndex() + ", and ";
            return covered + (log.lastIndex() < log.firstIndex() ? "no entries"
                    : "entries " + log.firstIndex() + " to " + log.lastIndex()) + " of the log"
                    + ", with the voters " + LastResort.votersOf(config.raft(), storage);
        } catch (final IllegalStateException e) {
            throw new ConfigException(config.disk().directory() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Reports what {@link #acceptLoss} and {@link #force} would keep of a stopped member's
     * directory and what they would drop, without changing a byte.
     *
     * @throws io.quorate.port.StorageException if the directory belongs to another member or is in
     *                                          use, or its storage cannot be inspected
     */
    public static StorageInspection inspect(final NodeConfig config) {
        return storageOf(config).inspect(existing(config));
    }

    /**
     * Throws if the cluster has given up this member's history, which no accepted loss repairs.
     *
     * @hidden
     */
    public static void requireCurrentHistory(final NodeConfig config) {
        try {
            MemberDirectory.requireNoLostHistory(config.disk().directory());
        } catch (final ConfigException e) {
            throw new ConfigException("nothing was done: " + e.getMessage() + ". To give up the new"
                    + " history instead, stop all other members permanently, and recover this one"
                    + " with --members " + config.raft().self(), e);
        }
    }

    private static long lastTerm(final LogStorage log) {
        if (log.lastIndex() < log.firstIndex()) {
            return log.termBeforeFirst();
        }
        final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
        log.read(log.lastIndex(), log.lastIndex(), 1, entry);
        return EntryFrame.term(entry, 0);
    }

    private static Storage open(final NodeConfig config) {
        return noted(config, storageOf(config).openDespiteLoss(existing(config)));
    }

    /** Notes that this opening executes nothing, so that an entry can still be skipped later. */
    private static Storage noted(final NodeConfig config, final Storage storage) {
        try {
            ExecutionRecord.open(config.disk().directory(), storage.votes(),
                    storage.log().lastIndex()).close();
            return storage;
        } catch (final RuntimeException e) {
            CloseHelper.quietClose(storage);
            throw e;
        }
    }

    private static StorageFactory storageOf(final NodeConfig config) {
        return Adapters.storage(config.disk().storage());
    }

    /** The settings of the member's storage, which create none even if {@code bootstrap} is set. */
    private static StorageFactory.Settings existing(final NodeConfig config) {
        final StorageFactory.Settings all = config.storageSettings();
        return new StorageFactory.Settings(all.directory(), all.clusterId(), all.memberId(),
                all.durability(), false, all.segmentBytes(), all.maxPayloadLength());
    }
}
