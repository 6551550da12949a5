package io.quorate.backup;

import static io.quorate.internal.frames.UpgradeEntry.BASELINE_VERSION;

import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.messages.BackupSnapshotOffer;
import io.quorate.internal.messages.SnapshotBuilder;
import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.node.config.HeldEntry;
import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.internal.raft.BackupRestoreBootstrap;
import io.quorate.internal.shard.ShardConfig;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.port.Durability;
import io.quorate.port.SnapshotWriter;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.raft.Configuration;
import io.quorate.wire.Message;
import io.quorate.wire.SnapshotBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * Makes members' directories from a back-up. Each has a {@link MemberDirectory#restoreMarker} until
 * all are complete, so no member starts on half of it. A directory with the mark holds nothing but
 * an unfinished restore, and the next one empties it.
 */
final class BackupRestorer {
    private static final String LOST_AND_FOUND = "lost+found";

    private final BackupReader backup;
    private final List<NodeConfig> members;
    private final RestorePlan plan;
    private final BackupProgress progress;

    BackupRestorer(final BackupReader backup, final List<NodeConfig> members,
            final RestorePlan plan, final BackupProgress progress) {
        this.backup = backup;
        this.members = members;
        this.progress = progress;
        this.plan = plan;
    }

    /**
     * Restores the members' directories. Changes nothing until they and the whole back-up are
     * checked.
     */
    void run() throws IOException {
        final List<Path> directories =
                members.stream().map(member -> member.disk().directory()).toList();
        for (final Path directory : directories) {
            requireFree(directory);
        }
        backup.check(progress);
        final List<ExclusiveFile> marks = new ArrayList<>();
        try {
            for (final Path directory : directories) {
                requireFree(directory);                  // again: the check may have taken long
                DurableFiles.makePrivate(directory);
                marks.add(ExclusiveFile.open(MemberDirectory.restoreMarker(directory),
                        "another restore"));
                marks.getLast().channel().force(true);
                DurableFiles.forceDirectory(directory);
            }
            for (final NodeConfig member : members) {
                restore(member);
                forceDirectories(member.disk().directory());
            }
            unmark(directories);
        } finally {
            CloseHelper.quietCloseAll(marks);
        }
        members.forEach(this::warnOfHeldEntries);
    }

    /** The restored cluster gives the indexes after the back-up to other entries. */
    private void warnOfHeldEntries(final NodeConfig member) {
        final List<BackupInfo.Shard> shards = backup.index().info().shards();
        for (final long item : member.limits().held()) {
            final HeldEntry held = HeldEntry.unpack(item);
            final int shard = Math.max(0, held.shard());
            if (shard < shards.size() && held.index() > shards.get(shard).lastIndex()) {
                progress.onWarning("member " + member.memberId() + " has " + held + " in"
                        + " hold-entries, but the backup ends before that entry; remove it, or the"
                        + " member will pause when a new entry gets that index");
            }
        }
    }

    private static void requireFree(final Path directory) throws IOException {
        if (Files.exists(directory) && !Files.exists(MemberDirectory.restoreMarker(directory))
                && !contents(directory).isEmpty()) {
            throw new ConfigException(directory + " is not empty, and a restore never overwrites"
                    + " data; stop the member and move the directory away, or specify another"
                    + " directory");
        }
    }

    /** Lists a directory, except for the restore marker, {@code lost+found} and scratch files. */
    private static List<Path> contents(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> !file.equals(MemberDirectory.restoreMarker(directory))
                    && !file.endsWith(LOST_AND_FOUND) && !DurableFiles.isScratch(file)).toList();
        }
    }

    private void restore(final NodeConfig member) throws IOException {
        for (final Path left : contents(member.disk().directory())) {
            delete(left);
        }
        if (member.shards() > 1) {
            MemberDirectory.storeShards(member.disk().directory(), member.shards());
        }
        for (int shard = 0; shard < member.shards(); shard++) {
            restore(ShardConfig.of(member, shard), shard, "member " + member.memberId() + ": "
                    + BackupIndex.step("restoring", shard, member.shards()));
        }
    }

    private static void delete(final Path top) throws IOException {
        try (Stream<Path> files = Files.walk(top)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void restore(final NodeConfig group, final int shard, final String step)
            throws IOException {
        final BackupSnapshotOffer offer = backup.index().shards().get(shard);
        try (Storage storage = ShardRestore.create(group)) {
            final ShardRestore target =
                    new ShardRestore(group, offer, plan.startOf(group, shard), storage);
            backup.read(shard, (block, doneBytes) -> {
                target.write(block);
                progress.onProgress(step, doneBytes, offer.length());
            });
            target.finish();
        }
    }

    /**
     * Makes all names in a restored directory durable, and the removal of an earlier attempt's
     * files. Otherwise a power failure could keep the removal of the marker alone.
     */
    private static void forceDirectories(final Path top) throws IOException {
        for (final Path entry : contents(top)) {
            try (Stream<Path> files = Files.walk(entry)) {
                for (final Path directory : files.filter(Files::isDirectory).toList()) {
                    DurableFiles.forceDirectory(directory);
                }
            }
        }
        DurableFiles.forceDirectory(top);
    }

    /**
     * Deletes the restore markers of all directories, then syncs them. In this order, a kill is
     * unlikely to leave only some markers.
     */
    private static void unmark(final List<Path> directories) throws IOException {
        for (final Path directory : directories) {
            Files.delete(MemberDirectory.restoreMarker(directory));
        }
        for (final Path directory : directories) {
            DurableFiles.forceDirectory(directory);
        }
    }

    /** Writes the storage of one Raft group of one member, from the snapshot of a back-up. */
    private static final class ShardRestore {
        private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(200);

        private final NodeConfig group;
        private final BackupSnapshotOffer offer;
        private final BackupRestoreBootstrap start;
        private final Storage storage;
        private final SnapshotWriter writer;
        private final SnapshotBuilder builder = new SnapshotBuilder();

        /** Begins in storage that is new and open. */
        ShardRestore(final NodeConfig group, final BackupSnapshotOffer offer,
                final BackupRestoreBootstrap start, final Storage storage) {
            this.group = group;
            this.offer = offer;
            this.start = start;
            this.storage = storage;
            writer = storage.snapshots().begin(offer.lastIndex(), offer.lastTerm());
        }

        /**
         * Creates a group's storage with minimal log segments; the member adds longer ones later.
         */
        static Storage create(final NodeConfig group) {
            return Adapters.storage(group.disk().storage()).open(new StorageFactory.Settings(
                    group.disk().directory().toAbsolutePath(), group.clusterId(), group.memberId(),
                    Durability.FSYNC, true,
                    StorageFactory.segmentBytesFor(Configuration.LENGTH_MAX),
                    Configuration.LENGTH_MAX));
        }

        /** Writes the next block of the back-up, with the new cluster's id and members. */
        void write(final DirectBuffer block) {
            final int section = SnapshotBlock.section(block, 0);
            if (section == SnapshotBlock.BEGIN) {
                builder.begin(group.clusterId(), offer.lastIndex(), offer.lastTerm(),
                        offer.lastIndex());
            } else {
                start.copyBlock(section, block, SnapshotBlock.HEADER_LENGTH,
                        SnapshotBlock.bodyLength(block, 0), builder);
            }
            if (section == SnapshotBlock.CONFIGURATION) {
                markUpgraded(start.copiedVersion());
            }
            int offered = 0;
            while (offered < builder.length()) {
                final int taken =
                        writer.offer(builder.buffer(), offered, builder.length() - offered);
                offered += taken;
                if (taken == 0) {
                    pause();
                }
            }
            builder.clear();
        }

        private void markUpgraded(final int version) {
            if (version > Message.NEWEST_VERSION) {
                throw new BackupException(
                        "the backup is of a cluster that a newer version of Quorate"
                                + " has upgraded; restore it with that version");
            }
            while (!storage.votes().markUpgraded(Math.max(version, BASELINE_VERSION))) {
                pause();
            }
        }

        /**
         * Waits until the snapshot is durable, and starts the log after the snapshot's last entry.
         */
        void finish() {
            writer.finish();
            while (writer.state() != SnapshotWriter.State.DURABLE) {
                pause();
            }
            start.beginLog(storage);
        }

        private void pause() {
            if (writer.state() == SnapshotWriter.State.DAMAGED) {
                throw new BackupException("cannot store the snapshot of " + offer.length()
                        + " bytes in " + group.disk().directory() + "; free up space or check the"
                        + " disk, and run the restore again");
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
