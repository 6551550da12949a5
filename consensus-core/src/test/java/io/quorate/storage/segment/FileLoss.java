package io.quorate.storage.segment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One way to lose a file or a part of it.
 *
 * @param file relative to the member's directory
 */
record FileLoss(Path file, Kind kind, int from, int to) {
    private static final int SECTOR = 512;

    enum Kind {
        DELETE, CUT, ZERO
    }

    /**
     * Returns losses of all kinds. Some are random, and some end a log exactly at one of its last
     * batches, which leaves the fewest traces.
     */
    static List<FileLoss> of(final Path directory, final Path file, final Random random)
            throws IOException {
        final List<FileLoss> losses = new ArrayList<>();
        losses.add(new FileLoss(file, Kind.DELETE, 0, 0));
        if (Files.isDirectory(directory.resolve(file))) {
            return losses;
        }
        final byte[] bytes = Files.readAllBytes(directory.resolve(file));
        final int used = IntStream.range(0, bytes.length).filter(at -> bytes[at] != 0).max()
                .orElse(-1) + 1;
        if (used == 0) {
            return losses;
        }
        final int sector = random.nextInt(used) & -SECTOR;
        final int part = random.nextInt(used);
        losses.add(new FileLoss(file, Kind.CUT, 0, 0));
        losses.add(new FileLoss(file, Kind.CUT, random.nextInt(used), 0));
        losses.add(new FileLoss(file, Kind.ZERO, 0, bytes.length));
        losses.add(new FileLoss(file, Kind.ZERO, sector, sector + SECTOR));
        losses.add(new FileLoss(file, Kind.ZERO, part, part + 1 + random.nextInt(used - part)));
        final UnsafeBuffer memory = new UnsafeBuffer(bytes);
        final int[] batches = IntStream.range(0, used).filter(at -> Batch.claims(memory, at))
                .toArray();
        if (batches.length > 0) {
            final int last = batches[batches.length - 1];
            final int any = batches[random.nextInt(batches.length)];
            losses.add(new FileLoss(file, Kind.ZERO, last, last + Integer.BYTES));
            losses.add(new FileLoss(file, Kind.ZERO, last, last + Batch.HEADER_LENGTH));
            losses.add(new FileLoss(file, Kind.ZERO, Math.max(0, any - 8), bytes.length));
            losses.add(new FileLoss(file, Kind.ZERO, any, bytes.length));
            losses.add(new FileLoss(file, Kind.CUT, any, 0));
        }
        return losses;
    }

    /** Damages the file in that directory, if it is there. */
    void inflict(final Path directory) throws IOException {
        final Path path = directory.resolve(file);
        if (kind == Kind.DELETE) {
            IoUtil.delete(path.toFile(), false);
        } else if (Files.exists(path)) {
            final byte[] bytes = Files.readAllBytes(path);
            final int start = Math.min(from, bytes.length);
            if (kind == Kind.ZERO) {
                Arrays.fill(bytes, start, Math.min(to, bytes.length), (byte) 0);
            }
            Files.write(path, kind == Kind.CUT ? Arrays.copyOf(bytes, start) : bytes);
        }
    }
}
