package io.quorate.storage.chronicle;

import io.quorate.internal.disk.LocaleContract;
import io.quorate.port.StorageFactory;

class ChronicleLocaleTest extends LocaleContract {
    @Override
    protected StorageFactory factory() {
        return new ChronicleStorageFactory();
    }
}
