package io.quorate.peers.locks;

import io.quorate.peers.locks.LockService.LockClient;
import java.nio.file.Path;
import java.util.Locale;

/** The systems that are compared. */
enum LockServiceKind {
    QUORATE,
    ETCD,
    CURATOR;

    LockService start(final Path directory) {
        return switch (this) {
            case QUORATE -> new QuorateLockService(directory);
            case ETCD -> new EtcdLockService(directory);
            case CURATOR -> new CuratorLockService(directory);
        };
    }

    LockClient connect(final String address) throws Exception {
        return switch (this) {
            case QUORATE -> QuorateLockService.connect(address);
            case ETCD -> EtcdLockService.connect(address);
            case CURATOR -> CuratorLockService.connect(address);
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
