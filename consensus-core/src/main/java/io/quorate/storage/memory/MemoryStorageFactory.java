package io.quorate.storage.memory;

import io.quorate.internal.disk.Identity;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.memory.MemorySnapshotStore;
import io.quorate.internal.memory.MemoryVoteStore;
import io.quorate.port.Durability;
import io.quorate.port.Lendable;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.port.StorageFactory;
import io.quorate.wire.EntryFrame;
import org.agrona.BitUtil;

/**
 * Opens {@code storage = memory}. Nothing is kept on disk, so each opening has a new identity, and
 * {@code durability = memory} is the only one it can promise.
 */
public final class MemoryStorageFactory implements StorageFactory, Lendable {
    /** Its name in configuration. */
    public static final String NAME = "memory";

    private static final int SMALLEST_CHUNK = 1 << 20;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Storage open(final Settings settings) {
        if (settings.durability() != Durability.MEMORY) {
            throw new StorageException("storage = memory cannot provide durability = "
                    + settings.durability().label() + "; choose durability = memory, or"
                    + " storage = mapped or chronicle");
        }
        return new Storage(new MemoryLog(chunkBytes(settings), settings.maxPayloadLength()),
                new MemoryVoteStore(Identity.draw()).open(),
                new MemorySnapshotStore(settings.clusterId()));
    }

    private static int chunkBytes(final Settings settings) {
        final int longest = EntryFrame.frameLength(settings.maxPayloadLength());
        return Math.max(SMALLEST_CHUNK, BitUtil.findNextPositivePowerOfTwo(longest));
    }
}
