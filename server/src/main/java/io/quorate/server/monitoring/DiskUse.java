package io.quorate.server.monitoring;

import io.quorate.internal.shard.ShardConfig;
import io.quorate.node.NodeConfig;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;

/**
 * What a member's directory takes and has left. A number that is not known is NaN.
 *
 * @param snapshotMs by shard, when its newest snapshot was written, by the wall clock
 */
record DiskUse(double usedBytes, double freeBytes, double sizeBytes,
        Map<Integer, Long> snapshotMs) {
    static final DiskUse UNKNOWN = new DiskUse(Double.NaN, Double.NaN, Double.NaN, Map.of());

    /** Measures the member's directory. May block on the file system. */
    static DiskUse of(final NodeConfig config) {
        if (config.disk().directory() == null) {
            return UNKNOWN;
        }
        try {
            final Map<Integer, Long> snapshotMs = new HashMap<>();
            long usedBytes = 0;
            for (int shard = 0; shard < config.shards(); shard++) {
                final Sum files = new Sum();
                Files.walkFileTree(ShardConfig.of(config, shard).disk().directory().toRealPath(),
                        files);
                usedBytes += files.bytes;
                if (files.snapshotMs != 0) {
                    snapshotMs.put(shard, files.snapshotMs);
                }
            }
            final FileStore store = Files.getFileStore(config.disk().directory());
            return new DiskUse((double) usedBytes, (double) store.getUsableSpace(),
                    (double) store.getTotalSpace(), snapshotMs);
        } catch (final IOException e) {
            return UNKNOWN;                              // the member tells of a broken disk itself
        }
    }

    /** Adds up the files of one group. */
    private static final class Sum extends SimpleFileVisitor<Path> {
        private long bytes;
        private long snapshotMs;

        @Override
        public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) {
            bytes += attributes.size();
            if (file.toString().endsWith(".snapshot")) {
                snapshotMs = Math.max(snapshotMs, attributes.lastModifiedTime().toMillis());
            }
            return FileVisitResult.CONTINUE;
        }

        /** Skips the file, as the member may delete files during the walk. */
        @Override
        public FileVisitResult visitFileFailed(final Path file, final IOException gone) {
            return FileVisitResult.CONTINUE;
        }
    }
}
