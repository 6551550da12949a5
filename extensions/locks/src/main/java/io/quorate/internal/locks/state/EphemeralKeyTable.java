package io.quorate.internal.locks.state;

import io.quorate.internal.checkpoint.RecordKind;
import io.quorate.internal.checkpoint.RecordSet;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The keys that go with a session, or after a time. A lifetime belongs to one put: any later change
 * of the key ends it.
 */
final class EphemeralKeyTable {
    /** An estimate of what a lifetime takes beside its key. */
    static final int LIFETIME_BYTES = 400;

    /** A key, and the session or the deadline with which it goes; the other is 0. */
    record Lifetime(UnsafeBuffer key, long session, long deadline) {
    }

    private final Map<UnsafeBuffer, Lifetime> byKey = new LinkedHashMap<>();
    final RecordSet<Lifetime> records = DataRecords.setOf(RecordKind.KEY_LIFETIME,
            byKey.values()::forEach, EphemeralKeyTable::writeOne, this::restoreOne);
    private final Map<Long, Set<Lifetime>> bySession = new HashMap<>();
    private final UnsafeBuffer sought = new UnsafeBuffer(0, 0);
    private final VersionSequence versions;
    private final CoordinatorTimers deadlines;
    private final Consumer<byte[]> deleter;
    private long usedBytes;

    /** The deleter removes a key from the store, which reports that to {@link #onChange}. */
    EphemeralKeyTable(final VersionSequence versions, final CoordinatorTimers deadlines,
            final Consumer<byte[]> deleter) {
        this.versions = versions;
        this.deadlines = deadlines;
        this.deleter = deleter;
    }

    void bindToSession(final byte[] key, final long session) {
        add(new Lifetime(new UnsafeBuffer(key), session, 0));
    }

    void expireAfter(final byte[] key, final long ms) {
        final long deadline = versions.next();
        add(new Lifetime(new UnsafeBuffer(key), 0, deadline));
        deadlines.set(deadline, ms);
    }

    private void add(final Lifetime lifetime) {
        byKey.put(lifetime.key, lifetime);
        records.onChanged(lifetime);
        usedBytes += LIFETIME_BYTES + lifetime.key.capacity();
        if (lifetime.session != 0) {
            bySession.computeIfAbsent(lifetime.session, id -> new LinkedHashSet<>()).add(lifetime);
        } else {
            deadlines.register(lifetime.deadline, () -> delete(lifetime));
        }
    }

    private void delete(final Lifetime lifetime) {
        deleter.accept(lifetime.key.byteArray());
    }

    /**
     * Ends the lifetime of a key that was put or removed. Allocates nothing if the key has none.
     */
    void onChange(final DirectBuffer buffer, final int offset, final int length) {
        if (byKey.isEmpty()) {
            return;
        }
        sought.wrap(buffer, offset, length);
        final Lifetime lifetime = byKey.remove(sought);
        if (lifetime == null) {
            return;
        }
        records.onRemoved(lifetime);
        usedBytes -= LIFETIME_BYTES + length;
        if (lifetime.session != 0) {
            bySession.get(lifetime.session).remove(lifetime);
        } else {
            deadlines.cancel(lifetime.deadline);
        }
    }

    void onSessionEnded(final long session) {
        List.copyOf(bySession.getOrDefault(session, Set.of())).forEach(this::delete);
        bySession.remove(session);
    }

    boolean isEmpty() {
        return byKey.isEmpty();
    }

    long usedBytes() {
        return usedBytes;
    }

    void clear() {
        byKey.clear();
        bySession.clear();
        usedBytes = 0;
    }

    void write(final DataOutput out) throws IOException {
        out.writeInt(byKey.size());
        for (final Lifetime lifetime : byKey.values()) {
            writeOne(lifetime, out);
        }
    }

    private static void writeOne(final Lifetime lifetime, final DataOutput out) throws IOException {
        out.writeInt(lifetime.key.capacity());
        out.write(lifetime.key.byteArray());
        out.writeLong(lifetime.session);
        out.writeLong(lifetime.deadline);
    }

    void read(final DataInput in) throws IOException {
        for (int left = in.readInt(); left > 0; left--) {
            restoreOne(in);
        }
    }

    private Lifetime restoreOne(final DataInput in) throws IOException {
        final byte[] key = new byte[in.readInt()];
        in.readFully(key);
        final Lifetime lifetime = new Lifetime(new UnsafeBuffer(key), in.readLong(), in.readLong());
        add(lifetime);
        return lifetime;
    }
}
