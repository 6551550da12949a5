package io.quorate.internal.locks.state;

import io.quorate.internal.abilities.HistoryAwareStateMachine.History;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.port.Timers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Creates the tables of the coordinator, and connects them with each other and with the store. */
public final class CoordinatorTables implements KeyValueStore.Listener {
    final KeyValueStore store;
    final StoreRecords keys;
    final VersionSequence versions = new VersionSequence();
    final SessionTable sessions;
    final LockTable locks;
    final EphemeralKeyTable lifetimes;
    final ChangeFeedTable feeds;
    final GracePeriod grace;
    /** Receives each key that is put, after its former lifetime has ended; null for none. */
    Consumer<byte[]> onPut;
    private final CoordinatorTimers deadlines = new CoordinatorTimers();
    private final UnsafeBuffer unreadReply = new UnsafeBuffer(new byte[Long.BYTES]);
    private Consumer<Object> waker = topic -> {};
    private History history;
    private long version6Index = Long.MAX_VALUE;

    public CoordinatorTables(final KeyValueStore store, final SessionOwnerMonitor monitor) {
        this.store = store;
        keys = new StoreRecords(store);
        sessions = new SessionTable(deadlines, monitor, this::onSessionEnded);
        grace = new GracePeriod(deadlines, this::onGraceEnded);
        locks = new LockTable(versions, this::wake, grace::delaysGrant);
        lifetimes = new EphemeralKeyTable(versions, deadlines, this::delete);
        feeds = new ChangeFeedTable(versions, deadlines, this::wake,
                () -> hasVersion6At(Long.MAX_VALUE));
        useHistory(FirstHistory.INSTANCE);
    }

    public void useHistory(final History present) {
        history = present;
        versions.use(present);
        grace.use(present);
    }

    /** Notes where wire version 6 begins, which brings the grace period and the token floor. */
    public void onVersion6(final long index) {
        version6Index = index;
    }

    boolean hasVersion6At(final long index) {
        return index > version6Index;
    }

    /** The longest timeout that a client may give its session; 0 before wire version 6. */
    long timeoutMsMax() {
        return hasVersion6At(Long.MAX_VALUE) ? history.ownLockTimeoutMsMax() : 0;
    }

    public void useTimers(final Timers timers) {
        deadlines.use(timers);
    }

    public void useWaker(final Consumer<Object> nodeWaker) {
        waker = nodeWaker;
    }

    private void wake(final Object topic) {
        waker.accept(topic);
    }

    public void onTime(final long timeMs) {
        versions.onTime(timeMs);
    }

    /** Whether the timer belongs to the tables, not to the service. */
    public boolean ownsTimer(final long id) {
        return deadlines.owns(id);
    }

    /** Handles an expired timer; returns false if the timer does not belong to the tables. */
    public boolean onTimer(final long id) {
        final boolean isOwn = deadlines.expire(id);
        listenIfNeeded();
        return isOwn;
    }

    /** Ends all sessions and watches after the cluster has gone back to an earlier state. */
    public void onNewHistory() {
        feeds.removeAll();
        if (history.id() != 0) {
            sessions.all().forEach(session -> grace.onSessionTimeout(session.timeoutMs));
        }
        sessions.all().forEach(sessions::end);
        grace.onNewHistory();
    }

    private void onGraceEnded() {
        locks.grantAll();
    }

    /**
     * Revokes a session: it leaves all queues and can no longer be kept alive. It keeps the locks
     * that it holds until its owner releases them, or its timeout passes.
     */
    void revoke(final SessionTable.Entry session) {
        sessions.revoke(session);
        locks.claimsOf(session.id).stream().filter(claim -> claim.token == 0)
                .forEach(locks::release);
        wake(session);
        endIfItHoldsNothing(session);
    }

    void endIfItHoldsNothing(final SessionTable.Entry revoked) {
        if (!locks.hasClaims(revoked.id)) {
            sessions.end(revoked);
        }
    }

    private void onSessionEnded(final SessionTable.Entry session) {
        wake(session);
        lifetimes.onSessionEnded(session.id);
        locks.releaseAll(session.id);
    }

    private void delete(final byte[] key) {
        final byte[] command = KeyValue.delete(key);
        store.apply(Long.MAX_VALUE, new UnsafeBuffer(command), 0, command.length, unreadReply);
    }

    /**
     * Listens to the store's changes only when needed, as while a key is watched or has a lifetime.
     */
    void listenIfNeeded() {
        store.listen(onPut == null && feeds.isEmpty() && lifetimes.isEmpty()
                && !keys.records.isTracking() ? null : this);
    }

    @Override
    public void onPut(final DirectBuffer buffer, final int keyOffset, final int keyLength,
            final int valueLength) {
        keys.onPut(buffer, keyOffset, keyLength);
        lifetimes.onChange(buffer, keyOffset, keyLength);
        feeds.onChange(buffer, keyOffset, keyLength, valueLength);
        if (onPut != null) {
            onPut.accept(ChangeFeedTable.copy(buffer, keyOffset, keyLength));
        }
    }

    @Override
    public void onDelete(final DirectBuffer buffer, final int keyOffset, final int keyLength) {
        keys.onDelete(buffer, keyOffset, keyLength);
        lifetimes.onChange(buffer, keyOffset, keyLength);
        feeds.onChange(buffer, keyOffset, keyLength, -1);
    }

    /** The newest token or version; 0 while the tables were never used. */
    public long version() {
        return versions.last();
    }

    /**
     * Estimates the bytes that the tables use, without the store. All members get the same number.
     */
    public long usedBytes() {
        return sessions.usedBytes() + locks.usedBytes() + lifetimes.usedBytes()
                + feeds.usedBytes();
    }

    /** Empties the tables, but not the store. */
    void clear() {
        versions.restore(0, 0);
        grace.clear();
        deadlines.clear();
        sessions.clear();
        locks.clear();
        lifetimes.clear();
        feeds.clear();
        listenIfNeeded();
    }

    /**
     * The tables as bytes, without the store. What wire version 6 has added comes last, and only if
     * it was used, so older builds read all that is written before that upgrade.
     */
    byte[] encode() {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeLong(versions.last());
            sessions.write(out);
            locks.write(out);
            lifetimes.write(out);
            feeds.write(out);
            if (versions.floorLead() != 0 || !grace.isBlank()) {
                out.writeLong(versions.floorLead());
                grace.write(out);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Fills empty tables with what {@link #encode} has written. */
    void decode(final byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            versions.restore(in.readLong(), 0);
            sessions.read(in);
            locks.read(in);
            lifetimes.read(in);
            feeds.read(in);
            if (in.available() > 0) {
                versions.restore(versions.last(), in.readLong());
                grace.read(in);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        listenIfNeeded();
    }
}
