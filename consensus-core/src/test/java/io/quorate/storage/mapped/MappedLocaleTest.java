package io.quorate.storage.mapped;

import io.quorate.port.StorageFactory;
import io.quorate.storage.LocaleContract;

class MappedLocaleTest extends LocaleContract {
    @Override
    protected StorageFactory factory() {
        return new MappedStorageFactory();
    }
}
