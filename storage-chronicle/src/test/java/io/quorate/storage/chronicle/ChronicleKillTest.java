package io.quorate.storage.chronicle;

import io.quorate.internal.disk.StorageKillContract;
import org.junit.jupiter.api.Tag;

@Tag("long")
class ChronicleKillTest extends StorageKillContract {
    @Override
    protected String storageName() {
        return ChronicleStorageFactory.NAME;
    }
}
