package io.quorate.storage.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/** A file or directory of a volume: what is on the disk, and what is only in the page cache. */
final class Inode {
    private static final int SECTOR = 512;

    /** The real file, which stays open so that it can be read after its deletion. */
    final FileChannel channel;
    final boolean isDirectory;
    /** Of a directory: its entries as they were synced, and after each change since. */
    final List<SortedMap<String, Inode>> listings = new ArrayList<>(List.of(new TreeMap<>()));
    /** Of a file: its bytes as they were synced. */
    byte[] synced = new byte[0];

    Inode(final FileChannel channel, final boolean isDirectory) {
        this.channel = channel;
        this.isDirectory = isDirectory;
    }

    SortedMap<String, Inode> listing() {
        return listings.getLast();
    }

    /** The bytes in the page cache, with all that was stored through a mapping. */
    byte[] cached() throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate((int) channel.size());
        int count = 1;
        while (bytes.hasRemaining() && count > 0) {
            count = channel.read(bytes, bytes.position());
        }
        return bytes.array();
    }

    void sync() throws IOException {
        if (isDirectory) {
            listings.subList(0, listings.size() - 1).clear();
        } else {
            synced = cached();
        }
    }

    /** The entries on the disk. The changes of one directory arrive in their order. */
    SortedMap<String, Inode> listingOnDisk(final Random random, final double arrived) {
        int version = 0;
        while (version < listings.size() - 1 && random.nextDouble() < arrived) {
            version++;
        }
        return listings.get(version);
    }

    /** The bytes on the disk. The length and each sector arrive with that probability. */
    byte[] bytesOnDisk(final Random random, final double arrived) throws IOException {
        final byte[] cached = cached();
        final byte[] bytes = Arrays.copyOf(synced,
                random.nextDouble() < arrived ? cached.length : synced.length);
        final int both = Math.min(bytes.length, cached.length);
        for (int at = 0; at < both; at += SECTOR) {
            if (random.nextDouble() < arrived) {
                System.arraycopy(cached, at, bytes, at, Math.min(SECTOR, both - at));
            }
        }
        return bytes;
    }
}
