package io.quorate.internal.locks.state;

import io.quorate.internal.checkpoint.RecordKind;
import io.quorate.internal.checkpoint.RecordSet;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The open sessions. Each ends when it is closed, or when its own timeout passes in silence. */
final class SessionTable {
    /** An estimate of what a session takes, with the longest texts. */
    static final int SESSION_BYTES = 1024;

    /** The last claim of a revoked session, which can make no more. Clients count from 1. */
    private static final long REVOKED = Long.MAX_VALUE;

    /** An open session. It is the topic of queries that wait for its end. */
    static final class Entry {
        final long id;
        final String owner;
        final String client;                     // the name of the key that opened it
        final long timeoutMs;
        final SessionOwnerAddress address;
        private long lastClaim;                  // the highest number of a claim so far

        Entry(final long id, final String owner, final String client, final long timeoutMs,
                final SessionOwnerAddress address) {
            this.id = id;
            this.owner = owner;
            this.client = client;
            this.timeoutMs = timeoutMs;
            this.address = address;
        }

        boolean isRevoked() {
            return lastClaim == REVOKED;
        }
    }

    private final Map<Long, Entry> byId = new LinkedHashMap<>();
    private final NavigableMap<Long, Entry> sorted = new TreeMap<>();
    final RecordSet<Entry> records = DataRecords.setOf(RecordKind.LOCK_SESSION,
            byId.values()::forEach, SessionTable::writeOne, this::restoreOne);
    private final CoordinatorTimers deadlines;
    private final SessionOwnerMonitor monitor;
    private final Consumer<Entry> onEnded;

    SessionTable(final CoordinatorTimers deadlines, final SessionOwnerMonitor monitor,
            final Consumer<Entry> onEnded) {
        this.deadlines = deadlines;
        this.monitor = monitor;
        this.onEnded = onEnded;
    }

    void open(final Entry session) {
        add(session);
        keepAlive(session);
    }

    private void add(final Entry session) {
        byId.put(session.id, session);
        sorted.put(session.id, session);
        records.onChanged(session);
        deadlines.register(session.id, () -> end(session));
        monitor.add(session.id, session.address);
    }

    /** The session of that id; null if it has ended. */
    Entry find(final long id) {
        return byId.get(id);
    }

    void keepAlive(final Entry session) {
        deadlines.set(session.id, session.timeoutMs);
    }

    /** Uses up the session's claim numbers up to {@code number}; returns whether that was new. */
    boolean useClaimNumber(final Entry session, final long number) {
        if (number <= session.lastClaim) {
            return false;
        }
        session.lastClaim = number;
        records.onChanged(session);
        return true;
    }

    void revoke(final Entry session) {
        useClaimNumber(session, REVOKED);
    }

    /** The sessions from that id on, in the order of their ids. */
    Collection<Entry> from(final long id) {
        return sorted.tailMap(id).values();
    }

    void end(final Entry session) {
        byId.remove(session.id);
        sorted.remove(session.id);
        records.onRemoved(session);
        deadlines.cancel(session.id);
        monitor.remove(session.id);
        onEnded.accept(session);
    }

    /** Returns a copy of the list of open sessions, oldest first. */
    Collection<Entry> all() {
        return List.copyOf(byId.values());
    }

    long usedBytes() {
        return (long) byId.size() * SESSION_BYTES;
    }

    void clear() {
        byId.keySet().forEach(monitor::remove);
        byId.clear();
        sorted.clear();
    }

    void write(final DataOutput out) throws IOException {
        out.writeInt(byId.size());
        for (final Entry session : byId.values()) {
            writeOne(session, out);
        }
    }

    private static void writeOne(final Entry session, final DataOutput out) throws IOException {
        out.writeLong(session.id);
        out.writeUTF(session.owner);
        out.writeUTF(session.client);
        out.writeLong(session.timeoutMs);
        out.writeInt(session.address.id());
        out.writeUTF(session.address.address());
        out.writeLong(session.lastClaim);
    }

    void read(final DataInput in) throws IOException {
        for (int left = in.readInt(); left > 0; left--) {
            restoreOne(in);
        }
    }

    private Entry restoreOne(final DataInput in) throws IOException {
        final Entry session = new Entry(in.readLong(), in.readUTF(), in.readUTF(),
                in.readLong(), new SessionOwnerAddress(in.readInt(), in.readUTF()));
        session.lastClaim = in.readLong();
        add(session);
        return session;
    }
}
