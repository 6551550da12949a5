package io.quorate.locks;

import io.quorate.locks.protocol.WatchedKeys;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Holds what a watch tells against the log. It keeps its version over its process's deaths. */
final class SimulatedWatcher implements Watcher {
    private final LockRules rules;
    private long version;
    private int told;                                    // so many of the log's writes
    private boolean mayGetState = true;

    SimulatedWatcher(final LockRules rules) {
        this.rules = rules;
    }

    /** Goes on in a new process; or begins anew there, with the state. */
    void startIn(final CoordinatorConnection connection, final boolean isAnew) {
        version = isAnew ? 0 : version;
        mayGetState = version == 0;
        new KeyChangePoller(connection, new WatchedKeys("k/", true), version, this).start();
    }

    @Override
    public void onState(final State state) {
        rules.require(mayGetState, "the state comes only if changes are gone", state.version());
        final SortedMap<String, String> got = new TreeMap<>();
        told = 0;
        for (final Change entry : state.entries()) {
            got.put(entry.key(), entry.value());
            told = Math.max(told, rules.writes().indexOf(entry.key() + entry.value()) + 1);
        }
        rules.require(got.equals(rules.stateAfter(told)), "a state is of one moment", got.keySet());
        version = state.version();
        mayGetState = false;
    }

    @Override
    public void onChange(final Change change) {
        final List<String> writes = rules.writes();
        rules.require(told < writes.size()
                && writes.get(told).equals(change.key() + change.value()),
                "a watcher's changes are the log's", change.toString().trim());
        told++;
        version = change.version();
    }

    @Override
    public void onFailure(final String reason) {
        rules.require(false, "a watch goes on", reason);
    }

    int told() {
        return told;
    }
}
