package io.quorate.storage.chronicle;

import io.quorate.port.StorageFactory;
import io.quorate.storage.LocaleContract;

class ChronicleLocaleTest extends LocaleContract {
    @Override
    protected StorageFactory factory() {
        return new ChronicleStorageFactory();
    }
}
