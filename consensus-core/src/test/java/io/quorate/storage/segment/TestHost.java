package io.quorate.storage.segment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.port.Durability;
import io.quorate.port.SnapshotBytes;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory.Settings;
import io.quorate.port.StorageInspection;
import io.quorate.storage.volume.ForgetfulVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/**
 * A host on which one member's real storage runs over a {@link ForgetfulVolume}.
 *
 * @param segmentBytes the length of a segment; a payload may have an eighth of it
 */
record TestHost(Segments.Opener opener, int segmentBytes, ForgetfulVolume volume, PageCacheId cache)
        implements
            AutoCloseable {
    private static final int SECTOR = 512;

    enum Accident {
        KILL,
        POWER_FAILURE,
        /** The volume is cut off and mounted again, or a snapshot of it is mounted. */
        REMOUNT
    }

    static TestHost in(final Path parent, final Segments.Opener opener, final int segmentBytes)
            throws IOException {
        return new TestHost(opener, segmentBytes, new ForgetfulVolume(parent),
                new PageCacheId(new UUID(1, 1), 1));
    }

    /** The member's directory. Those above it do not exist at first. */
    Path directory() {
        return volume.root().resolve("data/member/shard-1");
    }

    /** The same directory, for changes that are no steps of the volume. */
    Path realDirectory() {
        return Path.of(directory().toString());
    }

    private SegmentedStorage storage(final Durability durability, final Opening opening) {
        return new SegmentedStorage(new Settings(directory(), SnapshotBytes.CLUSTER, 1, durability,
                !opening.isLossAccepted(), segmentBytes, segmentBytes / 8), "test", opener,
                any -> cache, opening);
    }

    Storage openForRepair(final Durability durability, final int history) {
        return storage(durability, Opening.FOR_REPAIR).inHistory(history).open();
    }

    Storage open(final Durability durability) {
        return storage(durability, Opening.AS_IT_IS).open();
    }

    Storage openDespiteLoss(final Durability durability) {
        return storage(durability, Opening.DESPITE_LOSS).open();
    }

    StorageInspection inspect() {
        return storage(Durability.FSYNC, Opening.DESPITE_LOSS).examine().requireUsable();
    }

    /**
     * Returns the host as it would be after an accident at this moment. This one goes on.
     *
     * @param arrived the probability that an unsynced sector or directory entry is on the disk
     */
    TestHost after(final Accident accident, final Random random, final double arrived)
            throws IOException {
        final UUID nextBoot = new UUID(1, cache.boot().getLeastSignificantBits() + 1);
        return new TestHost(opener, segmentBytes, accident == Accident.KILL ? volume.withPageCache()
                : volume.withoutPageCache(random, arrived), switch (accident) {
                    case KILL -> cache;
                    case POWER_FAILURE -> new PageCacheId(nextBoot, cache.mount());
                    case REMOUNT -> new PageCacheId(cache.boot(), cache.mount() + 1);
                });
    }

    /** Returns this host with a file system that has no mount id. */
    TestHost withoutMountId() {
        return new TestHost(opener, segmentBytes, volume,
                new PageCacheId(cache.boot(), MountId.UNKNOWN));
    }

    /** The files that recovery reads: hard state, segments and snapshots. */
    List<Path> files() throws IOException {
        return !Files.exists(directory()) ? List.of() : volume.files(directory()).stream()
                .filter(file -> file.toString().matches(".*(hard-state|\\.(log|cq4|snapshot))")
                        && !file.toString().contains(".torn-"))
                .toList();
    }

    /**
     * Damages a byte wherever those bytes lie in a file.
     *
     * @param offset the position of the byte, counted from their start
     */
    void damage(final byte[] bytes, final int offset) throws IOException {
        for (final Path file : files()) {
            final int at = indexOf(bytes, Files.readAllBytes(file));
            if (at >= 0) {
                volume.flip(file, at + offset, 0x10);
            }
        }
    }

    /** Zeroes the sector in which those bytes begin, as if it had never been written. */
    void loseSector(final byte[] bytes) throws IOException {
        for (final Path file : files()) {
            final byte[] content = Files.readAllBytes(file);
            final int at = indexOf(bytes, content);
            for (int lost = at & -SECTOR; at >= 0 && lost < (at & -SECTOR) + SECTOR; lost++) {
                volume.flip(file, lost, content[lost]);
            }
        }
    }

    private static int indexOf(final byte[] bytes, final byte[] content) {
        return new String(content, ISO_8859_1).indexOf(new String(bytes, ISO_8859_1));
    }

    @Override
    public void close() {
        volume.close();
    }
}
