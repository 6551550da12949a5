package io.quorate.storage.mapped;

import static java.nio.channels.FileChannel.MapMode.READ_WRITE;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.internal.disk.Disk;
import io.quorate.internal.disk.DiskReserve;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.port.Durability;
import io.quorate.port.StorageFactory;
import io.quorate.storage.segment.OpenSegment;
import io.quorate.storage.segment.SealedSegment;
import io.quorate.storage.segment.Segments;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;

/**
 * The segments of a log as plain files with one mapping each.
 * <pre>
 *  log/00000007.log           a segment
 *  log/00000008.new           a segment whose blocks are still being written
 *  log/00000006.log.torn-1    the torn tail of one, kept for people
 *  log/spare.new, spare-2.new kept for later segments by {@link SpareSegmentFilePool}
 * </pre>
 * A new file is filled with zeros, so that a full disk is met before the log needs the room. A
 * spare file has its blocks, and is {@linkplain #reuse used as it is}: filling it would write each
 * byte of the log twice. Only a log of format 1 needs the zeros.
 *
 * <p>With {@code fsync}, batches are written through the channel and the mapping is only read. The
 * same holds on a copy-on-write file system with any durability: each store may need a new block
 * there, and a store to a mapping that finds none would fail after the batch was acknowledged.
 */
final class MappedSegmentDirectory implements Segments {
    private static final Pattern SEGMENT = Pattern.compile("(\\d{8,10})\\.log");

    final StagedBatches staged = new StagedBatches();
    final DiskReserve reserve;

    private final Path directory;
    private final int segmentBytes;
    private final Durability durability;
    private final SpareSegmentFilePool spares;

    MappedSegmentDirectory(final Path directory, final int segmentBytes,
            final Durability durability) {
        this(directory, segmentBytes, durability, directory.toFile()::getUsableSpace);
    }

    MappedSegmentDirectory(final Path directory, final int segmentBytes,
            final Durability durability, final LongSupplier freeBytes) {
        this.directory = directory;
        this.segmentBytes = segmentBytes;
        this.durability = durability;
        reserve = new DiskReserve(directory);
        spares = new SpareSegmentFilePool(directory, segmentBytes, freeBytes);
    }

    @Override
    public List<SealedSegment> sealed() throws IOException {
        final List<SealedSegment> sealed = new ArrayList<>();
        try {
            for (final Path file : files()) {
                sealed.add(new MappedRecoveredSegment(number(file), file));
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

    @Override
    public Path fileOf(final int number) {
        return directory.resolve(String.format(Locale.ROOT, "%08d.log", number));
    }

    @Override
    public OpenSegment create(final int number) throws IOException {
        if (spares.newest() == null) {
            return createNew(number, segmentBytes);
        }
        FileErrorMessages.on(spares.newestPath(), () -> spares.newest()
                .fillWithZeros(isWrittenTo()));
        return open(number, spares.moveTo(fileOf(number)));
    }

    @Override
    public boolean reusesFiles() {
        return true;
    }

    @Override
    public OpenSegment reuse(final int number) throws IOException {
        spares.keepSeveral();
        spares.deleteSurplus();
        if (spares.newest() == null) {
            return createNew(number, segmentBytes);
        }
        FileErrorMessages.on(spares.newestPath(), () -> spares.newest()
                .clearFirstLength(isSynced()));
        return open(number, spares.moveTo(fileOf(number)));
    }

    @Override
    public OpenSegment createFor(final int number, final int batchLength) throws IOException {
        return createNew(number, StorageFactory.segmentBytesFor(batchLength));
    }

    private OpenSegment createNew(final int number, final int bytes) throws IOException {
        spares.deleteAll();                      // the new file may need their room
        final FileChannel channel =
                FileChannel.open(unfinished(number), CREATE, TRUNCATE_EXISTING, READ, WRITE);
        MappedByteBuffer mapping = null;
        try {
            Disk.fill(channel, bytes, durability);
            mapping = channel.map(READ_WRITE, 0, bytes);
            Files.move(unfinished(number), fileOf(number), ATOMIC_MOVE);
        } catch (final IOException e) {
            CloseHelper.quietClose(channel);
            BufferUtil.free(mapping);
            Files.deleteIfExists(unfinished(number));    // on a full disk the log needs the room
            throw FileErrorMessages.naming(unfinished(number), e);
        }
        return open(number, new MappedFile(channel, mapping));
    }

    /** Opens a file that was just renamed as the segment {@code number}. */
    private OpenSegment open(final int number, final MappedFile content) throws IOException {
        final Path file = fileOf(number);
        try {
            reserve.renew();
            if (isSynced()) {
                Disk.forceDirectory(directory);
            }
            return isWrittenTo()
                    ? new ChannelWriteSegment(this, number, file, content)
                    : new MappingWriteSegment(this, number, file, content);
        } catch (final IOException e) {
            content.close();
            throw e;
        }
    }

    /** Whether files are written through their channel, not through their mapping. */
    private boolean isWrittenTo() {
        return isSynced() || reserve.isNeeded();
    }

    boolean isSynced() {
        return durability == Durability.FSYNC;
    }

    private Path unfinished(final int number) {
        return directory.resolve(String.format(Locale.ROOT, "%08d.new", number));
    }

    /**
     * Keeps the file of a deleted segment for a later one.
     *
     * @return false if enough are kept already or this one is longer, and nothing was done
     */
    boolean keepForReuse(final MappedOpenSegment removed) throws IOException {
        return removed.memory().capacity() == segmentBytes && spares.keep(removed);
    }

    @Override
    public void close() throws IOException {
        staged.close();
        reserve.close();
        spares.deleteAll();
    }

    @Override
    public int maxBatchLength() {
        return segmentBytes;
    }
}
