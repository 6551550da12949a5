package io.quorate.internal.shard;

import io.quorate.port.Transport;
import io.quorate.port.TransportCounters;
import io.quorate.security.ClearText;
import io.quorate.security.TrustedKey;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/** Lets a group inspect and control the connections that all groups share, under their lock. */
abstract class SharedConnectionsView implements Transport {
    final Transport shared;
    private final Lock sharedLock;
    private final boolean isFirst;

    SharedConnectionsView(final Transport shared, final Lock lock, final boolean isFirst) {
        this.isFirst = isFirst;
        this.shared = shared;
        sharedLock = lock;
    }

    @Override
    public boolean isSealing() {
        return shared.isSealing();
    }

    @Override
    public TrustedKey clientKey(final long client) {
        sharedLock.lock();
        try {
            return shared.clientKey(client);
        } finally {
            sharedLock.unlock();
        }
    }

    @Override
    public String clientAddress(final long client) {
        return locked(() -> shared.clientAddress(client));
    }

    @Override
    public boolean pauseClient(final long client, final boolean isPaused) {
        return locked(() -> shared.pauseClient(client, isPaused));
    }

    @Override
    public void disconnectClient(final long client) {
        sharedLock.lock();
        try {
            shared.disconnectClient(client);
        } finally {
            sharedLock.unlock();
        }
    }

    @Override
    public boolean isReachable(final int memberId) {
        return locked(() -> shared.isReachable(memberId));
    }

    @Override
    public TrustedKey memberKey(final int memberId) {
        return locked(() -> shared.memberKey(memberId));
    }

    /**
     * The unencrypted connections; empty for all groups but the first, to avoid repeated warnings.
     */
    @Override
    public List<ClearText> clearText() {
        return isFirst ? locked(shared::clearText) : List.of();
    }

    @Override
    public void flush() {
        // the loop flushes once for all groups
    }

    @Override
    public boolean await(final long timeoutNs) {
        return false;
    }

    @Override
    public void wake() {
        // the loop waits on the shared transport
    }

    /** Returns the transport counters of the whole node, not just of this group. */
    @Override
    public TransportCounters counters() {
        sharedLock.lock();
        try {
            return shared.counters();
        } finally {
            sharedLock.unlock();
        }
    }

    private <T> T locked(final Supplier<T> question) {
        sharedLock.lock();
        try {
            return question.get();
        } finally {
            sharedLock.unlock();
        }
    }
}
