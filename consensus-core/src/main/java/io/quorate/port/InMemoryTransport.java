package io.quorate.port;

import io.quorate.security.ClearText;
import io.quorate.security.TrustedKey;
import java.util.List;

/**
 * The base of a transport within one process. It has no connections or keys, hands messages over
 * whole and at once, and is polled.
 */
public abstract class InMemoryTransport implements Transport {
    @Override
    public long piecesFrom(final int memberId) {
        return 0;
    }

    @Override
    public boolean pauseClient(final long client, final boolean isPaused) {
        return false;
    }

    @Override
    public void disconnectClient(final long client) {
        // the client's timeout must do
    }

    @Override
    public void flush() {
        // nothing is held back
    }

    @Override
    public boolean isSealing() {
        return false;
    }

    @Override
    public TrustedKey clientKey(final long client) {
        return null;
    }

    @Override
    public String clientAddress(final long client) {
        return "";
    }

    @Override
    public TrustedKey memberKey(final int memberId) {
        return null;
    }

    @Override
    public boolean isReachable(final int memberId) {
        return true;
    }

    @Override
    public List<ClearText> clearText() {
        return List.of();
    }

    @Override
    public boolean await(final long timeoutNs) {
        return false;
    }

    @Override
    public void wake() {
        // nobody waits
    }
}
