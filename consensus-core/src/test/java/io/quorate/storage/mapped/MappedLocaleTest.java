package io.quorate.storage.mapped;

import io.quorate.internal.disk.LocaleContract;
import io.quorate.port.StorageFactory;

class MappedLocaleTest extends LocaleContract {
    @Override
    protected StorageFactory factory() {
        return new MappedStorageFactory();
    }
}
