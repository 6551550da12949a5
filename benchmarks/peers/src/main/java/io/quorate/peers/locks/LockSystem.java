package io.quorate.peers.locks;

import io.quorate.peers.etcd.EtcdLocks;
import io.quorate.peers.quorate.QuorateLocks;
import io.quorate.peers.zookeeper.CuratorLocks;
import java.nio.file.Path;
import java.util.Locale;

/** The systems that are compared. */
enum LockSystem {
    QUORATE,
    ETCD,
    CURATOR;

    LockService start(final Path directory) {
        return switch (this) {
            case QUORATE -> new QuorateLocks(directory);
            case ETCD -> new EtcdLocks(directory);
            case CURATOR -> new CuratorLocks(directory);
        };
    }

    LockClient connect(final String address) throws Exception {
        return switch (this) {
            case QUORATE -> QuorateLocks.connect(address);
            case ETCD -> EtcdLocks.connect(address);
            case CURATOR -> CuratorLocks.connect(address);
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
