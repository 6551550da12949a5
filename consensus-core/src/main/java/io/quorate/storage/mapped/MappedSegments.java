package io.quorate.storage.mapped;

import static java.nio.channels.FileChannel.MapMode.READ_ONLY;
import static java.nio.channels.FileChannel.MapMode.READ_WRITE;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.FileErrors;
import io.quorate.port.Durability;
import io.quorate.port.StorageFactory;
import io.quorate.storage.Disk;
import io.quorate.storage.DiskReserve;
import io.quorate.storage.segment.OpenSegment;
import io.quorate.storage.segment.SealedSegment;
import io.quorate.storage.segment.Segments;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * The segments of a log as plain files with one mapping each.
 * <pre>
 *  log/00000007.log           a segment
 *  log/00000008.new           a segment whose blocks are still being written
 *  log/00000006.log.torn-1    the torn tail of one, kept for people
 *  log/spare.new              the file of one that was removed, kept for the next to be made
 * </pre>
 * Filling a file again is far cheaper than freeing its blocks and allocating others, and its
 * mapping stays valid. Only one file is kept for that, as a log is purged to free space.
 *
 * <p>With {@code fsync}, batches are written through the channel and the mapping is only read. The
 * same holds on a copy-on-write file system with any durability: each store may need a new block
 * there, and a store to a mapping that finds none would fail after the batch was acknowledged.
 */
final class MappedSegments implements Segments {
    private static final Pattern SEGMENT = Pattern.compile("(\\d{8,10})\\.log");

    private final Path directory;
    private final int segmentBytes;
    private final Durability durability;
    private final StagingBuffer staging = new StagingBuffer();
    private final DiskReserve reserve;
    private SpareFile spare;                 // owned by the thread that creates segments

    MappedSegments(final Path directory, final int segmentBytes, final Durability durability) {
        this.directory = directory;
        this.segmentBytes = segmentBytes;
        this.durability = durability;
        reserve = new DiskReserve(directory);
    }

    @Override
    public List<SealedSegment> sealed() throws IOException {
        final List<SealedSegment> sealed = new ArrayList<>();
        try {
            for (final Path file : files()) {
                sealed.add(openRecovered(file));
            }
            return sealed;
        } catch (final IOException e) {
            CloseHelper.quietCloseAll(sealed);
            throw e;
        }
    }

    /** Returns the segment files by rising number. */
    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> SEGMENT.matcher(name(file)).matches())
                    .sorted((left, right) -> Integer.compare(number(left), number(right)))
                    .toList();
        }
    }

    private static String name(final Path file) {
        return file.getFileName().toString();
    }

    private static int number(final Path file) {
        return Integer.parseInt(name(file).replace(".log", ""));
    }

    private static SealedSegment openRecovered(final Path file) throws IOException {
        final FileChannel channel = FileChannel.open(file, READ);
        try {
            return new MappedRecoveredSegment(number(file), file, channel,
                    channel.map(READ_ONLY, 0, channel.size()));
        } catch (final IOException e) {
            CloseHelper.quietClose(channel);
            throw FileErrors.naming(file, e);
        }
    }

    @Override
    public Path fileOf(final int number) {
        return directory.resolve(String.format(Locale.ROOT, "%08d.log", number));
    }

    @Override
    public OpenSegment create(final int number) throws IOException {
        return spare == null ? install(number, make(number, segmentBytes))
                : install(number, refill());
    }

    @Override
    public OpenSegment createFor(final int number, final int batchLength) throws IOException {
        return install(number, make(number, StorageFactory.segmentBytesFor(batchLength)));
    }

    /** Gives a file full of zeros the name of a segment. */
    private OpenSegment install(final int number, final SpareFile content) throws IOException {
        final Path file = fileOf(number);
        final boolean isSpare = spare != null && spare.channel().equals(content.channel());
        try {
            reserve.renew();
            Files.move(isSpare ? spareFile() : unfinished(number), file, ATOMIC_MOVE);
            spare = isSpare ? null : spare;
            if (isSynced()) {
                Disk.forceDirectory(directory);
            }
            return isSynced() || reserve.isNeeded()
                    ? new ChannelWriteSegment(this, number, file, content, staging, reserve)
                    : new MappingWriteSegment(this, number, file, content);
        } catch (final IOException e) {
            CloseHelper.quietClose(content.channel());
            throw e;
        }
    }

    private boolean isSynced() {
        return durability == Durability.FSYNC;
    }

    private Path unfinished(final int number) {
        return directory.resolve(String.format(Locale.ROOT, "%08d.new", number));
    }

    private Path spareFile() {
        return directory.resolve("spare.new");
    }

    private SpareFile make(final int number, final int bytes) throws IOException {
        if (spare == null) {
            Files.deleteIfExists(spareFile());   // left by an earlier run
        }
        final FileChannel channel =
                FileChannel.open(unfinished(number), CREATE, TRUNCATE_EXISTING, READ, WRITE);
        try {
            Disk.fill(channel, bytes, durability);
            return new SpareFile(channel, channel.map(READ_WRITE, 0, bytes));
        } catch (final IOException e) {
            CloseHelper.quietClose(channel);
            Files.deleteIfExists(unfinished(number));    // on a full disk the log needs the room
            throw FileErrors.naming(unfinished(number), e);
        }
    }

    private SpareFile refill() throws IOException {
        FileErrors.on(spareFile(), () -> spare.fillWithZeros(isSynced() || reserve.isNeeded()));
        return spare;
    }

    /**
     * Keeps the file of a deleted segment for the next one.
     *
     * @return false if one is kept already or this one is longer, and nothing was done
     */
    boolean keepForReuse(final MappedOpenSegment removed) throws IOException {
        if (spare != null || removed.memory().capacity() != segmentBytes) {
            return false;
        }
        Files.move(removed.file(), spareFile(), ATOMIC_MOVE);
        Disk.forceDirectory(directory);
        spare = removed.detachFile();
        return true;
    }

    @Override
    public void close() throws IOException {
        staging.close();
        reserve.close();
        if (spare != null) {
            spare.close();
            spare = null;
            Files.deleteIfExists(spareFile());
        }
    }

    @Override
    public int maxBatchLength() {
        return segmentBytes;
    }
}
