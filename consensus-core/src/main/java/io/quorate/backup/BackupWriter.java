package io.quorate.backup;

import static java.nio.file.StandardOpenOption.READ;

import io.quorate.client.QuorateClient;
import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.messages.BackupSnapshotOffer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a back-up under another name, and gives it its own when it is whole and on the disk. So a
 * run that is killed leaves an earlier back-up of that name as it was.
 */
final class BackupWriter {
    private final Path path;
    private final Path unfinished;
    private final Duration timeout;
    private final BackupProgress progress;

    BackupWriter(final Path path, final Duration timeout, final BackupProgress progress) {
        this.path = path;
        this.timeout = timeout;
        this.progress = progress;
        unfinished = Path.of(path + ".unfinished");
    }

    /** Saves one shard through each client in {@code shards}, in order. */
    BackupInfo save(final List<QuorateClient> shards) throws IOException {
        requireReplaceable();
        try (ExclusiveFile file = ExclusiveFile.open(unfinished, "another backup")) {
            try {
                final BackupIndex index = fetch(shards, file.channel().truncate(0));
                progress.onProgress("syncing", 0, 0);
                file.channel().force(true);
                index.write(file.channel());
                file.channel().force(true);
                Files.move(unfinished, path, StandardCopyOption.ATOMIC_MOVE);
                DurableFiles.forceDirectory(path.toAbsolutePath().getParent());
                return index.info();
            } catch (final IOException | RuntimeException e) {
                Files.deleteIfExists(unfinished);
                throw e;
            }
        }
    }

    private void requireReplaceable() throws IOException {
        if (Files.exists(path) && !(Files.isRegularFile(path) && isBackupOrEmpty())) {
            throw new BackupException(path + " exists and is not a backup, so it will not be"
                    + " overwritten; specify another file");
        }
    }

    private boolean isBackupOrEmpty() throws IOException {
        try (FileChannel file = FileChannel.open(path, READ)) {
            return file.size() == 0 || BackupIndex.isBackup(file);
        }
    }

    private BackupIndex fetch(final List<QuorateClient> shards, final FileChannel file)
            throws IOException {
        final Instant time = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        final List<BackupSnapshotOffer> offers = new ArrayList<>();
        long position = BackupIndex.HEAD_LENGTH;
        for (final QuorateClient client : shards) {
            final int shard = offers.size();
            final BackupSnapshotOffer offer = new SnapshotFetcher(client, timeout,
                    (step, done, total) ->
                    progress.onProgress(BackupIndex.step(step, shard, shards.size()), done, total))
                    .into(file, position);
            offers.add(offer);
            position += offer.length();
        }
        return new BackupIndex(time, offers);
    }
}
