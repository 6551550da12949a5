package io.quorate.locks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.locks.protocol.CoordinatorRequest;
import io.quorate.locks.protocol.CoordinatorResponse;
import io.quorate.locks.protocol.Opcode;
import io.quorate.locks.protocol.ResponseStatus;
import io.quorate.locks.protocol.WatchedKeys;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import java.time.Duration;
import java.util.Optional;

/**
 * The keys that sessions watch: those of {@code quorate node}, or of a {@link Coordinator} beside a
 * service's own state. The same threads may call it as a {@link Session}.
 *
 * <p>Calls wait for the answer. They throw a {@link ClientException} as the
 * client does, and an {@link IllegalStateException} if the cluster has no coordinator.
 */
public final class Store {
    private final QuorateClient client;
    private volatile boolean isChecked;

    private Store(final QuorateClient client) {
        this.client = client;
    }

    /** Returns the store of the cluster that {@code client} is connected to. */
    public static Store of(final QuorateClient client) {
        return new Store(client);
    }

    /**
     * Returns the value of a key as text. The read sees all writes that were answered before it.
     */
    public Optional<String> get(final String key) {
        return getBytes(key).map(value -> new String(value, UTF_8));
    }

    /**
     * Returns the value of a key as bytes. The read sees all writes that were answered before it.
     */
    public Optional<byte[]> getBytes(final String key) {
        return Optional.ofNullable(KeyValue.value(
                replyOf(read(CoordinatorRequest.of(Opcode.READ)
                        .withBody(KeyValue.get(key))))));
    }

    /** Sets the value of a key, which does not expire. */
    public void put(final String key, final String value) {
        put(key, value.getBytes(UTF_8));
    }

    /** Puts a key with a value of bytes. */
    public void put(final String key, final byte[] value) {
        replyOf(write(putOf(key, value)));
    }

    /**
     * Sets the value of a key if a lock is still held.
     *
     * @throws LockLostException if it is not; nothing was written
     */
    public void put(final String key, final String value, final Condition condition) {
        put(key, value.getBytes(UTF_8), condition);
    }

    /** Puts a key with a value of bytes, if the condition holds. */
    public void put(final String key, final byte[] value, final Condition condition) {
        replyOf(condition.check(write(condition.guard(putOf(key, value)))));
    }

    /**
     * Sets the value of a key, which is removed after a time unless it is put again. Time without a
     * leader does not count.
     */
    public void put(final String key, final String value, final Duration timeToLive) {
        put(key, value.getBytes(UTF_8), timeToLive);
    }

    /** Puts a key with a binary value, which expires after {@code timeToLive}. */
    public void put(final String key, final byte[] value, final Duration timeToLive) {
        if (timeToLive.toMillis() < 1) {
            throw new IllegalArgumentException("a time to live is 1 ms or more, not " + timeToLive);
        }
        replyOf(write(putOf(key, value).withMs(timeToLive.toMillis())));
    }

    /** Removes a key; returns false if there was none. */
    public boolean delete(final String key) {
        return KeyValue.status(replyOf(write(deleteOf(key)))) == KeyValue.Status.OK;
    }

    /**
     * Removes a key if a lock is still held; returns false if there was no such key.
     *
     * @throws LockLostException if it is not; nothing was removed
     */
    public boolean delete(final String key, final Condition condition) {
        return KeyValue.status(replyOf(condition.check(
                write(condition.guard(deleteOf(key)))))) == KeyValue.Status.OK;
    }

    /**
     * Returns the current holder of the lock or leadership {@code name}; empty if there is none.
     */
    public Optional<Holder> holder(final String name) {
        final CoordinatorResponse response = read(CoordinatorRequest.of(Opcode.HOLDER)
                .withNumber(LockHolderWatch.UNKNOWN)
                .withName(LockNameValidator.check("a lock's name", name)));
        bodyOf(response);
        return LockHolderWatch.holderOf(response);
    }

    /**
     * Reports the current state of the keys with {@code prefix}, then each change, once and in
     * order. The watch needs no session. It runs until you close it or the client.
     */
    public Registration watch(final String prefix, final Watcher watcher) {
        return watch(prefix, 0, watcher);
    }

    /**
     * Resumes an earlier watch of {@code prefix}, reporting each change after {@code version}.
     * Starts with the current state if those changes are no longer known or {@code version} is 0.
     */
    public Registration watch(final String prefix, final long version, final Watcher watcher) {
        return watch(new WatchedKeys(LockNameValidator.checkLength("a prefix", prefix), true),
                version, watcher);
    }

    private Registration watch(final WatchedKeys keys, final long version, final Watcher watcher) {
        final CoordinatorConnection connection =
                new CoordinatorConnection(client, SystemScheduler.INSTANCE);
        final KeyChangePoller watch = new KeyChangePoller(connection, keys, version, watcher);
        synchronized (connection) {
            watch.start();
        }
        return watch;
    }

    /** As {@link #watch(String, Watcher)}, for one key. */
    public Registration watchKey(final String key, final Watcher watcher) {
        return watchKey(key, 0, watcher);
    }

    /** As {@link #watch(String, long, Watcher)}, for one key. */
    public Registration watchKey(final String key, final long version, final Watcher watcher) {
        return watch(new WatchedKeys(LockNameValidator.check("a watched key", key), false), version,
                watcher);
    }

    static CoordinatorRequest putOf(final String key, final byte[] value) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("a key must not be empty");
        }
        return CoordinatorRequest.of(Opcode.WRITE)
                .withBody(KeyValue.put(key.getBytes(UTF_8), value));
    }

    private static CoordinatorRequest deleteOf(final String key) {
        return CoordinatorRequest.of(Opcode.WRITE).withBody(KeyValue.delete(key));
    }

    /**
     * Checks once that the cluster runs a coordinator. It uses a query, as an unknown command could
     * stop a state machine.
     */
    private void checkCoordinator() {
        if (!isChecked) {
            askTimeoutMsMax();
        }
    }

    /** Asks for the longest timeout of a session; 0 if the cluster is too old to have a limit. */
    long askTimeoutMsMax() {
        final CoordinatorResponse response = read(CoordinatorRequest.of(Opcode.CHECK));
        bodyOf(response);
        isChecked = true;
        return response.number();
    }

    CoordinatorResponse read(final CoordinatorRequest query) {
        try {
            return CoordinatorConnection.decode(
                    UninterruptibleWaits.forCall(client.readUncopied(ReadLevel.LINEARIZABLE,
                            query.encode())).bytes());
        } catch (final ClientException e) {
            if (e.outcome() == Outcome.UNSUPPORTED) {
                throw new IllegalStateException(CoordinatorConnection.NO_COORDINATOR, e);
            }
            throw e;
        }
    }

    CoordinatorResponse write(final CoordinatorRequest command) {
        client.thread().guard().check();         // first, so that a refused call writes nothing
        checkCoordinator();
        return CoordinatorConnection.decode(
                UninterruptibleWaits.forCall(client.submitUncopied(command.encode())).bytes());
    }

    static byte[] bodyOf(final CoordinatorResponse response) {
        if (response.status() != ResponseStatus.OK) {
            throw new IllegalStateException(response.text());
        }
        return response.body();
    }

    /** The store's own reply within a response. */
    static byte[] replyOf(final CoordinatorResponse response) {
        final byte[] reply = bodyOf(response);
        final KeyValue.Status status = KeyValue.status(reply);
        if (status != KeyValue.Status.OK && status != KeyValue.Status.NOT_FOUND) {
            throw new IllegalStateException("the store answers " + status);
        }
        return reply;
    }
}
