package io.quorate.storage.mapped;

import io.quorate.port.Lendable;
import io.quorate.port.Remains;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.port.StorageInspection;
import io.quorate.storage.segment.SegmentedStorage;
import java.nio.file.Path;

/** Opens {@code storage = mapped}: a log in plain mapped files, and the hard state beside it. */
public final class MappedStorageFactory implements StorageFactory, Lendable {
    /** Its name in configuration. */
    public static final String NAME = "mapped";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String nameIn(final Path directory) {
        return SegmentedStorage.nameOf(directory);
    }

    @Override
    public Storage open(final Settings settings) {
        return SegmentedStorage.open(settings, NAME, MappedSegmentDirectory::new);
    }

    @Override
    public Storage openDespiteLoss(final Settings settings) {
        return SegmentedStorage.openDespiteLoss(settings, NAME, MappedSegmentDirectory::new);
    }

    @Override
    public StorageInspection inspect(final Settings settings) {
        return SegmentedStorage.inspect(settings, NAME, MappedSegmentDirectory::new);
    }

    @Override
    public Remains examine(final Settings settings) {
        return SegmentedStorage.examine(settings, NAME, MappedSegmentDirectory::new);
    }

    @Override
    public Storage openForRepair(final Settings settings, final int history) {
        return SegmentedStorage.openForRepair(settings, NAME, MappedSegmentDirectory::new, history);
    }
}
