package io.quorate.locks;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Keeps what a watch reports. */
final class RecordingWatcher implements Watcher {
    final List<State> states = new CopyOnWriteArrayList<>();
    final List<Change> changes = new CopyOnWriteArrayList<>();
    final List<String> failures = new CopyOnWriteArrayList<>();

    @Override
    public void onChange(final Change change) {
        changes.add(change);
    }

    @Override
    public void onState(final State state) {
        states.add(state);
    }

    @Override
    public void onFailure(final String reason) {
        failures.add(reason);
    }
}
