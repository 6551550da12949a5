package io.quorate.locks;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.KeyChange;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.internal.locks.protocol.WatchedKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Passes the changes of keys to a {@link Watcher}. It asks for those after its version, and asks
 * again only when the watcher has taken them, so it holds one reply at most. It needs no session.
 */
final class KeyChangePoller implements Watch {
    /** Writers may outrun the reading of a state this often, and for this long, as in a burst. */
    private static final int OVERRUNS_MAX = 3;
    private static final long OVERRUN_NS = TimeUnit.SECONDS.toNanos(20);
    private static final String OVERRUN = "its keys change faster than this client can read them;"
            + " watch a longer prefix, or write less";
    private static final String GAP = "it has missed changes, and cannot tell which keys of the"
            + " earlier watch are gone; drop those keys and watch again without a version, or"
            + " override Watcher.onState";

    private final CoordinatorConnection connection;
    private final WatchedKeys keys;
    private final Watcher watcher;
    private final CallbackGate gate;
    private final FeedSubscription subscription;
    /** The keys that the watcher has. */
    private final Set<byte[]> reported = new TreeSet<>(Arrays::compareUnsigned);
    /** False if the watcher has keys of an earlier watch, and would keep them through a state. */
    private final boolean takesState;
    private long version;                                        // 0: it needs the state
    private boolean hasBegun;                                    // the watcher was called
    private int overruns;                                        // since the last state
    private long firstOverrunNs;

    KeyChangePoller(final CoordinatorConnection connection, final WatchedKeys keys,
            final long version, final Watcher watcher) {
        this.connection = connection;
        this.keys = keys;
        this.version = version;
        this.watcher = watcher;
        takesState = version == 0 || overridesOnState(watcher);
        gate = new CallbackGate(connection, "the watcher of " + keys);
        subscription = new FeedSubscription(connection, keys);
    }

    private static boolean overridesOnState(final Watcher watcher) {
        try {
            return watcher.getClass().getMethod("onState", State.class)
                    .getDeclaringClass() != Watcher.class;
        } catch (final NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    void start() {
        register();
        subscription.keepRenewing();
    }

    private CoordinatorRequest request(final Opcode op) {
        return CoordinatorRequest.of(op).withName(keys.encode());
    }

    private boolean isOpen() {
        return gate.isOpen();
    }

    private void register() {
        subscription.subscribe(response -> {
            if (response.status() == ResponseStatus.OK) {
                next();
            } else {
                onRefusal(response);
            }
        });
    }

    private void next() {
        if (!isOpen()) {
            return;
        }
        if (version == 0) {
            new WatchedKeysReader(connection, keys, this::isOpen, this::onState, this::onRefusal)
                    .start();
        } else if (version == Change.WITHIN_STATE) {
            onChangesLost();
        } else {
            connection.await(request(Opcode.CHANGES).withNumber(version),
                    response -> response.body().length > 0, this::isOpen, this::onChanges);
        }
    }

    private void onChanges(final CoordinatorResponse response) {
        if (response.status() != ResponseStatus.OK) {
            onRefusal(response);
            return;
        }
        hasBegun = true;
        final List<Change> changes = new ArrayList<>();
        for (final KeyChange change : KeyChange.decode(response.body())) {
            final byte[] key = change.key();
            changes.add(new Change(key, change.value(), change.version()));
            version = change.version();
            if (change.value() == null) {
                reported.remove(key);
            } else {
                reported.add(key);
            }
        }
        connection.deliver(
                () -> changes.forEach(change -> gate.run(() -> watcher.onChange(change))),
                this::next);
    }

    private void onState(final List<KeyChange> present, final long stateVersion) {
        final List<byte[]> names = present.stream().map(KeyChange::key).toList();
        names.forEach(reported::remove);
        final int last = reported.size() + present.size() - 1;
        final List<Change> all = new ArrayList<>();
        for (final byte[] gone : reported) {
            all.add(new Change(gone, null,
                    all.size() == last ? stateVersion : Change.WITHIN_STATE));
        }
        for (int i = 0; i < present.size(); i++) {
            all.add(new Change(names.get(i), present.get(i).value(),
                    all.size() == last ? stateVersion : Change.WITHIN_STATE));
        }
        final State state = new State(all.subList(reported.size(), all.size()),
                all.subList(0, reported.size()), stateVersion);
        reported.clear();
        reported.addAll(names);
        version = stateVersion;
        hasBegun = true;
        overruns = 0;
        connection.deliver(() -> gate.run(() -> watcher.onState(state)), this::next);
    }

    private void onRefusal(final CoordinatorResponse response) {
        switch (response.status()) {
            case NOT_WATCHED -> register();
            case UNKNOWN_VERSION -> onChangesLost();
            default -> fail(response.text());
        }
    }

    /** Starts to read the state again. A watch that has begun outlasts any burst of writes. */
    private void onChangesLost() {
        if (!takesState) {
            fail(GAP);
            return;
        }
        if (version == 0 && countOverrun()) {
            if (!hasBegun) {
                fail(OVERRUN);
                return;
            }
            overruns = 0;
            connection.scheduler.warn("the watch of " + keys + " is behind: " + OVERRUN);
        }
        version = 0;
        next();
    }

    /** Returns whether this is more than a burst. */
    private boolean countOverrun() {
        final long nowNs = connection.scheduler.nanoTime();
        firstOverrunNs = overruns == 0 ? nowNs : firstOverrunNs;
        return ++overruns > OVERRUNS_MAX && nowNs - firstOverrunNs > OVERRUN_NS;
    }

    private void fail(final String reason) {
        connection.deliver(() -> gate.fail("the watch of " + keys + " has ended: " + reason,
                watcher::onFailure), this::close);
    }

    @Override
    public CompletableFuture<String> failure() {
        return gate.failure();
    }

    @Override
    public void close() {
        gate.close();
        synchronized (connection) {
            subscription.close();
            reported.clear();
        }
        gate.awaitIdle();
    }
}
