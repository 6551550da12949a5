package io.quorate.storage.mapped;

import io.quorate.internal.disk.StorageKillContract;
import org.junit.jupiter.api.Tag;

@Tag("ci")
class MappedKillTest extends StorageKillContract {
    @Override
    protected String storageName() {
        return MappedStorageFactory.NAME;
    }
}
