package io.quorate.node.config;

import io.quorate.node.Adapters;
import java.nio.file.Path;

/** Chooses the storage of a member whose settings name none. */
public final class DefaultStorageChooser {
    /** The storage of a new directory. */
    static final String NAME = "mapped";

    private DefaultStorageChooser() {
    }

    /**
     * Returns the name of the storage that the directory holds, or the default for a new directory.
     *
     * @param directory null if the settings name none
     */
    public static String of(final Path directory) {
        if (directory == null || !DirectorySettingParser.holdsMember(directory)) {
            return NAME;
        }
        final String name = Adapters.storage(NAME).nameIn(ShardCountFile.isStored(directory)
                ? ShardCountFile.directoryOf(directory, 0) : directory);
        return name == null ? NAME : name;
    }
}
