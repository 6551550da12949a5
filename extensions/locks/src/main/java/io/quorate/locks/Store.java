package io.quorate.locks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.abilities.Shard;
import io.quorate.internal.calls.CallKind;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.internal.locks.protocol.WatchedKeys;
import io.quorate.kv.KeyPage;
import io.quorate.kv.KeyValue;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The keys that sessions watch: those of {@code quorate node}, or of a {@link Coordinator} beside a
 * service's own state. The same threads may call it as a {@link Session}.
 *
 * <p>Calls wait for the answer. They throw a {@link ClientException} as the
 * client does, and an {@link IllegalStateException} if the cluster has no coordinator.
 *
 * <p>An interrupt ends a call, and stays set. A write that was under way then throws an
 * {@link io.quorate.client.InDoubtException}. Any other call has written nothing, and throws a
 * {@link java.util.concurrent.CancellationException}. The cause of both is an
 * {@link InterruptedException}.
 *
 * <p>With shards, a store has the keys of its client's shard, and lists and watches only those. The
 * members refuse a key or a lock of another shard, with the outcome {@link Outcome#REFUSED}.
 *
 * <p>A write is applied once at most, even through a failover, so a result of false means that this
 * call wrote nothing. If the outcome is unknown, the call throws an
 * {@link io.quorate.client.InDoubtException}, and the write may still be applied later. To find
 * out, use a value that only you write: repeat the compare-and-set, and then read the key.
 */
public final class Store {
    private final QuorateClient client;
    private volatile Shard shard;                        // null until the cluster has answered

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
        return valueOf(KeyValue.get(key));
    }

    /**
     * Like {@link #getBytes}, but every shard answers it. Use it for a key that is stored in the
     * wrong shard, which earlier releases allowed.
     */
    public Optional<byte[]> getMisplaced(final String key) {
        return valueOf(KeyValue.getMisplaced(key.getBytes(UTF_8)));
    }

    private Optional<byte[]> valueOf(final byte[] get) {
        return Optional.ofNullable(
                KeyValue.value(replyOf(read(CoordinatorRequest.of(Opcode.READ).withBody(get)))));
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
        replyOf(write(putOf(key, value).withMs(millisOf(timeToLive))));
    }

    private static long millisOf(final Duration timeToLive) {
        if (timeToLive.toMillis() < 1) {
            throw new IllegalArgumentException("a time to live must be at least 1 ms, not "
                    + timeToLive);
        }
        return timeToLive.toMillis();
    }

    /**
     * Sets the value of a key if it has the expected one, and returns whether it did. Like a put,
     * this ends the key's earlier lifetime.
     *
     * @param expected null if the key must be absent
     */
    public boolean compareAndSet(final String key, final String expected, final String value) {
        return compareAndSet(key, bytesOrNull(expected), value.getBytes(UTF_8));
    }

    /** As {@link #compareAndSet(String, String, String)}, for binary values. */
    public boolean compareAndSet(final String key, final byte[] expected, final byte[] value) {
        return isSet(write(casOf(key, expected, value)));
    }

    /**
     * As {@link #compareAndSet(String, String, String)}, if a lock is still held.
     *
     * @throws LockLostException if it is not; nothing was written
     */
    public boolean compareAndSet(final String key, final String expected, final String value,
            final Condition condition) {
        return compareAndSet(key, bytesOrNull(expected), value.getBytes(UTF_8), condition);
    }

    /** As {@link #compareAndSet(String, String, String, Condition)}, for binary values. */
    public boolean compareAndSet(final String key, final byte[] expected, final byte[] value,
            final Condition condition) {
        return isSet(condition.check(write(condition.guard(casOf(key, expected, value)))));
    }

    /** Puts a key unless it exists, and returns whether it did. */
    public boolean putIfAbsent(final String key, final String value) {
        return compareAndSet(key, null, value);
    }

    /** As {@link #putIfAbsent(String, String)}, for a binary value. */
    public boolean putIfAbsent(final String key, final byte[] value) {
        return compareAndSet(key, null, value);
    }

    /**
     * As {@link #putIfAbsent(String, String)}, if a lock is still held.
     *
     * @throws LockLostException if it is not; nothing was written
     */
    public boolean putIfAbsent(final String key, final String value, final Condition condition) {
        return compareAndSet(key, null, value, condition);
    }

    /** As {@link #putIfAbsent(String, String, Condition)}, for a binary value. */
    public boolean putIfAbsent(final String key, final byte[] value, final Condition condition) {
        return compareAndSet(key, null, value, condition);
    }

    /** Puts a key that expires, and returns true. An existing key keeps its value and lifetime. */
    public boolean putIfAbsent(final String key, final String value, final Duration timeToLive) {
        return putIfAbsent(key, value.getBytes(UTF_8), timeToLive);
    }

    /** As {@link #putIfAbsent(String, String, Duration)}, for a binary value. */
    public boolean putIfAbsent(final String key, final byte[] value, final Duration timeToLive) {
        return isSet(write(casOf(key, null, value).withMs(millisOf(timeToLive))));
    }

    /**
     * Returns all keys with {@code prefix}, in the order of their bytes. It reads up to 1,000 at a
     * time, so a key that is added or removed during the call may or may not be listed. All others
     * are listed once. For keys and values as of one moment, use a watch's {@link State}.
     */
    public List<String> list(final String prefix) {
        return listBytes(prefix).stream().map(key -> new String(key, UTF_8)).toList();
    }

    /** As {@link #list}, for keys that may not be UTF-8. */
    public List<byte[]> listBytes(final String prefix) {
        final List<byte[]> keys = new ArrayList<>();
        KeyPage page;
        do {
            final byte[] after = keys.isEmpty() ? new byte[0] : keys.getLast();
            page = KeyPage.of(replyOf(read(CoordinatorRequest.of(Opcode.READ)
                    .withBody(KeyValue.list(prefix.getBytes(UTF_8), after)))));
            keys.addAll(page.keys());
        } while (page.hasMore());
        return Collections.unmodifiableList(keys);
    }

    /** Removes a key; returns false if there was none. */
    public boolean delete(final String key) {
        return KeyValue.status(replyOf(write(deleteOf(key)))) == KeyValue.Status.OK;
    }

    /** Like {@link #delete(String)}, but every shard takes it; see {@link #getMisplaced}. */
    public boolean deleteMisplaced(final String key) {
        return KeyValue.status(replyOf(write(CoordinatorRequest.of(Opcode.WRITE)
                .withBody(KeyValue.deleteMisplaced(key.getBytes(UTF_8)))))) == KeyValue.Status.OK;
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
     * order. The watch needs no session. It runs until you close it or the client. A store's first
     * call waits for an answer of the cluster; later outages only delay the watch.
     *
     * <p>An open watch counts about 2 KiB towards {@code max-state}. If its client ends without
     * closing it, it counts for ten more minutes. With security keys it needs the right
     * {@code read}. Once all open watches take 16 MiB, further ones need {@code write}, so that
     * read-only clients cannot use up the members' memory.
     *
     * <p>A client that is connected to members in its own process has room for about 1,000 watches
     * and lock requests that wait at the same time. Beyond that they take turns, so a change can
     * arrive several seconds late.
     */
    public Watch watch(final String prefix, final Watcher watcher) {
        return watch(prefix, 0, watcher);
    }

    /**
     * Resumes an earlier watch of {@code prefix}, reporting each change after {@code version}.
     * Starts with the current state if {@code version} is 0. If changes are no longer known, the
     * watch fails, unless the watcher overrides {@link Watcher#onState}.
     *
     * <p>The members keep the changes for ten minutes after the earlier watch was closed, or until
     * watches of about 2,000 other prefixes have been closed. They keep 4 MiB of changes in all.
     */
    public Watch watch(final String prefix, final long version, final Watcher watcher) {
        return watch(LockNameValidator.watchedPrefix(prefix), version, watcher);
    }

    private Watch watch(final WatchedKeys keys, final long version, final Watcher watcher) {
        LockNameValidator.keysIn(shard(), keys);
        final CoordinatorConnection connection =
                new CoordinatorConnection(client, SystemScheduler.INSTANCE);
        final KeyChangePoller watch = new KeyChangePoller(connection, keys, version, watcher);
        synchronized (connection) {
            watch.start();
        }
        return watch;
    }

    /** As {@link #watch(String, Watcher)}, for one key. */
    public Watch watchKey(final String key, final Watcher watcher) {
        return watchKey(key, 0, watcher);
    }

    /** As {@link #watch(String, long, Watcher)}, for one key. */
    public Watch watchKey(final String key, final long version, final Watcher watcher) {
        return watch(LockNameValidator.watchedKey(key), version, watcher);
    }

    static CoordinatorRequest putOf(final String key, final byte[] value) {
        return CoordinatorRequest.of(Opcode.WRITE).withBody(KeyValue.put(keyOf(key), value));
    }

    private static CoordinatorRequest casOf(final String key, final byte[] expected,
            final byte[] value) {
        return CoordinatorRequest.of(Opcode.WRITE)
                .withBody(KeyValue.cas(keyOf(key), expected, value));
    }

    private static byte[] keyOf(final String key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("a key must not be empty");
        }
        return key.getBytes(UTF_8);
    }

    private static byte[] bytesOrNull(final String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }

    /** Whether a compare-and-set has written. Only a mismatch has a value that can be too long. */
    private static boolean isSet(final CoordinatorResponse response) {
        final KeyValue.Status status = KeyValue.status(bodyOf(response));
        return status != KeyValue.Status.MISMATCH && status != KeyValue.Status.TOO_LONG
                && KeyValue.status(replyOf(response)) == KeyValue.Status.OK;
    }

    private static CoordinatorRequest deleteOf(final String key) {
        return CoordinatorRequest.of(Opcode.WRITE).withBody(KeyValue.delete(key));
    }

    /**
     * Checks once that the cluster runs a coordinator. It uses a query, as an unknown command could
     * stop a state machine.
     */
    private void checkCoordinator() {
        if (shard == null) {
            askTimeoutMsMax();
        }
    }

    /** Returns the shard that the client talks to. A session's store knows it without asking. */
    Shard shard() {
        checkCoordinator();
        return shard;
    }

    /** Asks for the longest timeout of a session; 0 if the cluster is too old to have a limit. */
    long askTimeoutMsMax() {
        final CoordinatorResponse response = read(CoordinatorRequest.of(Opcode.CHECK));
        bodyOf(response);
        shard = response.shard();
        requireLocksEverywhere();
        return response.number();
    }

    /** A member without a coordinator would stop at the first command of a session. */
    private void requireLocksEverywhere() {
        InterruptibleWaits.forCall(() -> client.calls()
                .checkCommandEverywhere(CoordinatorRequest.of(Opcode.CHECK).encode()))
                .forEach((member, reply) -> {
                    if (reply.outcome() == Outcome.UNSUPPORTED
                            || reply.outcome() == Outcome.ANSWERED
                                    && CoordinatorResponse.decode(reply.bytes()) == null) {
                        throw new IllegalStateException("member " + member + " does not support"
                                + " sessions and locks, and no session was opened; launch all"
                                + " members with Coordinator.around(stateMachine) first");
                    }
                });
    }

    CoordinatorResponse read(final CoordinatorRequest query) {
        try {
            return CoordinatorConnection.decode(InterruptibleWaits.forCall(
                    () -> client.calls().readUncopied(ReadLevel.LINEARIZABLE, query.encode()))
                    .bytes());
        } catch (final ClientException e) {
            if (e.outcome() == Outcome.UNSUPPORTED) {
                throw new IllegalStateException(CoordinatorConnection.NO_COORDINATOR, e);
            }
            throw e;
        }
    }

    CoordinatorResponse write(final CoordinatorRequest command) {
        client.calls().guard().check();         // first, so that a refused call writes nothing
        checkCoordinator();
        return CoordinatorConnection.decode(
                InterruptibleWaits.forCall(() -> client.calls().submitUncopied(command.encode()),
                        () -> client.calls().inDoubt(CallKind.COMMAND)).bytes());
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
            throw new IllegalStateException("the store replied with " + status
                    + (status == KeyValue.Status.TOO_LONG
                            ? "; raise max-reply in the members' files" : ""));
        }
        return reply;
    }
}
