package io.quorate.backup;

import io.quorate.DurableFiles;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.config.ShardCountFile;
import io.quorate.node.config.UnfinishedRestoreMarker;
import io.quorate.port.Storage;
import io.quorate.shard.ShardConfig;
import io.quorate.wire.BackupSnapshotOffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Makes members' directories from a back-up. Each has an {@link UnfinishedRestoreMarker} until all
 * are complete, so no member starts on half of it. A directory with the mark holds nothing but an
 * unfinished restore, and the next one empties it.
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
        plan.requireFloorFits(backup);
        final List<ExclusiveFile> marks = new ArrayList<>();
        try {
            for (final Path directory : directories) {
                DurableFiles.createDirectories(directory);
                requireFree(directory);                  // again: the check may have taken long
                marks.add(ExclusiveFile.open(UnfinishedRestoreMarker.in(directory),
                        "another restore"));
                marks.get(marks.size() - 1).channel().force(true);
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
        if (!plan.knowsHistories(backup)) {
            progress.onWarning("the backup is of a cluster that was not upgraded, so the restored"
                    + " one keeps its sessions and does not wait before it grants locks; stop all"
                    + " clients and lock owners of the original before you start it");
        }
    }

    private static void requireFree(final Path directory) throws IOException {
        if (Files.exists(directory) && !Files.exists(UnfinishedRestoreMarker.in(directory))
                && !contents(directory).isEmpty()) {
            throw new ConfigException(directory + " is not empty, and a restore replaces nothing;"
                    + " stop its member and move it away, or name another directory");
        }
    }

    /** Lists a directory, except for the restore marker and {@code lost+found}. */
    private static List<Path> contents(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> !file.equals(UnfinishedRestoreMarker.in(directory))
                    && !file.endsWith(LOST_AND_FOUND)).toList();
        }
    }

    private void restore(final NodeConfig member) throws IOException {
        for (final Path left : contents(member.disk().directory())) {
            delete(left);
        }
        if (member.shards() > 1) {
            ShardCountFile.store(member.disk().directory(), member.shards());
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
            Files.delete(UnfinishedRestoreMarker.in(directory));
        }
        for (final Path directory : directories) {
            DurableFiles.forceDirectory(directory);
        }
    }
}
