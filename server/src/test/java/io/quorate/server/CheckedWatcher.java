package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.NoLeaderException;
import io.quorate.client.NobodyAnsweredException;
import io.quorate.locks.Change;
import io.quorate.locks.Registration;
import io.quorate.locks.State;
import io.quorate.locks.Store;
import io.quorate.locks.Watcher;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Mirrors the keys of {@link CheckedKeys}, and checks that each change comes once and in order. */
final class CheckedWatcher implements Watcher {
    private final Workers workers;
    private final Store store;
    private final Map<String, String> keys = new ConcurrentHashMap<>();
    private Registration registration;
    private volatile long version;
    private volatile String failure;

    CheckedWatcher(final Workers workers, final Store store) {
        this.workers = workers;
        this.store = store;
    }

    /** Starts to watch, or resumes from the last version. */
    void open() {
        registration = store.watch(CheckedKeys.PREFIX, version, this);
    }

    /**
     * Starts to watch through a new client with a short call timeout. A store's first call needs an
     * answer, and connecting alone can take longer than that timeout on a busy host.
     */
    void openOnceConnected() {
        workers.await("the cluster to answer a watcher", () -> {
            try {
                open();
                return true;
            } catch (final NobodyAnsweredException | NoLeaderException notYet) {
                return false;
            }
        });
    }

    void close() {
        registration.close();
    }

    /** The load is far too small for members to drop changes, so one state must be enough. */
    @Override
    public void onState(final State state) {
        workers.guard("a watcher", () -> assertEquals(0, version, "changes were skipped"));
        state.entries().forEach(entry -> keys.put(entry.key(), entry.value()));
        version = state.version();
    }

    @Override
    public void onChange(final Change change) {
        workers.guard("a watcher", () -> {
            assertTrue(change.version() > version, change + " is out of order");
            version = change.version();
            final String before = change.isRemoval() ? keys.remove(change.key())
                    : keys.put(change.key(), change.value());
            if (CheckedKeys.isCounter(change.key())) {
                assertEquals(CheckedKeys.next(before), change.value(), "the next count");
            } else {
                assertEquals(change.isRemoval(), before != null, change + " follows " + before);
            }
        });
    }

    @Override
    public void onFailure(final String reason) {
        failure = reason;
    }

    void awaitState(final Map<String, String> expected) {
        workers.await("a watcher to get from " + keys + " to " + expected,
                () -> failure != null || keys.equals(expected));
        assertNull(failure, "a watch has failed");
    }

    void awaitNoticeOfRestore() {
        workers.await("a watcher to learn of the restore", () -> failure != null);
        assertTrue(failure.contains("restore"), failure);
    }
}
