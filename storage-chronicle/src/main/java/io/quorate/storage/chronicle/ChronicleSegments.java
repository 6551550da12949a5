package io.quorate.storage.chronicle;

import io.quorate.internal.disk.DiskReserve;
import io.quorate.port.Durability;
import io.quorate.port.StorageFactory;
import io.quorate.storage.segment.OpenSegment;
import io.quorate.storage.segment.SealedSegment;
import io.quorate.storage.segment.Segments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.openhft.chronicle.core.io.IORuntimeException;
import org.agrona.CloseHelper;

/**
 * The segments of a log as Chronicle queues, each in a directory of its own. A queue is complete
 * before the log uses it. After the process that created it has ended, Chronicle never opens it
 * again.
 */
final class ChronicleSegments implements Segments {
    private final Path log;
    private final int segmentBytes;
    private final Durability durability;
    private final DiskReserve reserve;

    ChronicleSegments(final Path log, final int segmentBytes, final Durability durability) {
        ChronicleProcessSettings.apply();
        this.log = log;
        this.segmentBytes = segmentBytes;
        this.durability = durability;
        reserve = new DiskReserve(log);
    }

    @Override
    public List<SealedSegment> sealed() throws IOException {
        final List<SealedSegment> sealed = new ArrayList<>();
        try {
            for (final QueueDirectory directory : QueueDirectory.in(log)) {
                sealed.add(new RecoveredQueue(directory));
            }
            return sealed;
        } catch (final IOException e) {
            CloseHelper.quietCloseAll(sealed);
            throw e;
        }
    }

    @Override
    public Path fileOf(final int number) {
        return QueueDirectory.of(log, number).file();
    }

    @Override
    public OpenSegment create(final int number) throws IOException {
        return create(number, segmentBytes);
    }

    @Override
    public OpenSegment createFor(final int number, final int batchLength) throws IOException {
        return create(number, StorageFactory.segmentBytesFor(batchLength));
    }

    private OpenSegment create(final int number, final int bytes) throws IOException {
        final QueueDirectory directory = QueueDirectory.of(log, number);
        try {
            directory.prepare(bytes, durability);
            reserve.renew();
            if (!reserve.isAmpleFor(0)) {
                reserve.requireRoom(0);      // for Chronicle's first stores
            }
        } catch (final IOException e) {
            if (Files.exists(directory.path())) {
                directory.delete();          // on a full disk the log needs the room
            }
            throw e;
        }
        try {
            return new QueueSegment(directory, bytes, durability, reserve);
        } catch (final IORuntimeException e) {
            throw new IOException(e.getMessage(), e);        // the log adds the file's name
        }
    }

    @Override
    public void close() {
        reserve.close();
    }

    @Override
    public int maxBatchLength() {
        return QueueSegment.maxBatchLength(segmentBytes);
    }
}
