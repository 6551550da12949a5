package io.quorate.storage.chronicle;

import io.quorate.JvmFlags;
import io.quorate.port.Lendable;
import io.quorate.port.Remains;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.port.StorageInspection;
import io.quorate.storage.segment.SegmentedStorage;
import java.util.List;

/**
 * Opens {@code storage = chronicle}: a log in Chronicle queues, and the hard state beside it.
 *
 * <p>On Windows, each new file is at least a quarter larger than the setting {@code segment},
 * because Chronicle adds an unused end and a mapped file cannot be truncated there.
 */
public final class ChronicleStorageFactory implements StorageFactory, Lendable {
    /** Its name in configuration. */
    public static final String NAME = "chronicle";

    private static final List<String> PACKAGES =
            List.of("sun.nio.ch", "java.lang.reflect", "jdk.internal.ref");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<String> jdkPackages() {
        return PACKAGES;
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalStateException naming the missing JVM flags, if there are any
     */
    @Override
    public Storage open(final Settings settings) {
        JvmFlags.requireCore(PACKAGES);
        return SegmentedStorage.open(settings, NAME, ChronicleSegments::new);
    }

    @Override
    public Storage openDespiteLoss(final Settings settings) {
        JvmFlags.requireCore(PACKAGES);
        return SegmentedStorage.openDespiteLoss(settings, NAME, ChronicleSegments::new);
    }

    @Override
    public StorageInspection inspect(final Settings settings) {
        JvmFlags.requireCore(PACKAGES);
        return SegmentedStorage.inspect(settings, NAME, ChronicleSegments::new);
    }

    @Override
    public Remains examine(final Settings settings) {
        JvmFlags.requireCore(PACKAGES);
        return SegmentedStorage.examine(settings, NAME, ChronicleSegments::new);
    }

    @Override
    public Storage openForRepair(final Settings settings, final int history) {
        JvmFlags.requireCore(PACKAGES);
        return SegmentedStorage.openForRepair(settings, NAME, ChronicleSegments::new, history);
    }
}
