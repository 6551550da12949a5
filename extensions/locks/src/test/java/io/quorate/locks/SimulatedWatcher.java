package io.quorate.locks;

import io.quorate.internal.locks.protocol.WatchedKeys;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Holds what a watch tells against the log. It keeps its version over its process's deaths. */
final class SimulatedWatcher implements Watcher {
    private final LockRules rules;
    private KeyChangePoller watch;
    private long version;
    /** For each history that it may be following: how many of its writes it was told. */
    private final SortedMap<Integer, Integer> told = new TreeMap<>();
    private boolean mayGetState = true;

    SimulatedWatcher(final LockRules rules) {
        this.rules = rules;
    }

    /** Goes on in a new process; or begins anew there, with the state. */
    void startIn(final CoordinatorConnection connection, final boolean isAnew) {
        version = isAnew ? 0 : version;
        mayGetState = version == 0;
        watch = new KeyChangePoller(connection, new WatchedKeys("k/", true), version, this);
        watch.start();
    }

    /** Closes the watch and resumes it. A late call of the closed one would repeat a change. */
    void reopenIn(final CoordinatorConnection connection) {
        watch.close();
        startIn(connection, false);
    }

    @Override
    public void onState(final State state) {
        final int present = rules.histories().size() - 1;
        rules.require(mayGetState || present > 0, "the state comes only if changes are gone",
                state.version());
        final SortedMap<String, String> got = new TreeMap<>();
        state.entries().forEach(entry -> got.put(entry.key(), entry.value()));
        told.clear();
        for (int history = 0; history <= present; history++) {
            final List<String> writes = rules.histories().get(history);
            final int count = state.entries().stream()
                    .mapToInt(entry -> writes.indexOf(entry.key() + entry.value()) + 1).max()
                    .orElse(0);
            if (got.equals(LockRules.stateAfter(writes, count))) {
                told.put(history, count);
            }
        }
        rules.require(!told.isEmpty(), "a state is of one moment", got.keySet());
        version = state.version();
        mayGetState = false;
    }

    @Override
    public void onChange(final Change change) {
        told.entrySet().removeIf(place -> {
            final List<String> writes = rules.histories().get(place.getKey());
            return place.getValue() == writes.size()
                    || !writes.get(place.getValue()).equals(change.key() + change.value());
        });
        rules.require(!told.isEmpty(), "a watcher's changes are the log's",
                change.toString().trim());
        told.replaceAll((history, count) -> count + 1);
        version = change.version();
    }

    @Override
    public void onFailure(final String reason) {
        rules.require(false, "a watch goes on", reason);
    }

    /** How many writes of the present history it was told. */
    int told() {
        return told.getOrDefault(rules.histories().size() - 1, 0);
    }
}
