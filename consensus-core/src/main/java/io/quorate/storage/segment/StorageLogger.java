package io.quorate.storage.segment;

import java.lang.System.Logger.Level;

/**
 * Logs warnings of storages. The logger is created with the first warning, as that takes time which
 * each start would pay.
 */
final class StorageLogger {
    static final String NAME = "io.quorate.storage";

    private StorageLogger() {
    }

    static void warn(final String text) {
        System.getLogger(NAME).log(Level.WARNING, text);
    }
}
