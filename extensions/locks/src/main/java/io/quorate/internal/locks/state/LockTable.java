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
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The locks: for each name a queue of claims, of which the first holds the lock. A lock without
 * claims takes no memory. A change of hands wakes the next claim and the lock's observers.
 * During a {@link GracePeriod} the first claim waits too.
 */
final class LockTable {
    /** An estimate of what a claim takes beside its name. */
    static final int CLAIM_BYTES = 400;

    /** A session's place in the queue of a lock. It is the topic of its owner's queries. */
    static final class Claim {
        final long session;
        final long number;
        final String name;
        long token;                              // 0 while it waits

        Claim(final long session, final long number, final String name) {
            this.session = session;
            this.number = number;
            this.name = name;
        }
    }

    /** The topic of queries that wait for another holder of a lock. */
    record HolderOf(String name) {
    }

    private final Map<String, Set<Claim>> queues = new LinkedHashMap<>();
    /** Keeps the order of the queues, in which {@link #grantAll} draws tokens. */
    final RecordSet<String> queueRecords = DataRecords.setOf(RecordKind.LOCK_QUEUE,
            queues.keySet()::forEach, (name, out) -> out.writeUTF(name), this::restoreQueue);
    final RecordSet<Claim> claimRecords = DataRecords.setOf(RecordKind.LOCK_CLAIM,
            visitor -> queues.values().forEach(queue -> queue.forEach(visitor)),
            LockTable::writeClaim, this::restoreClaim);
    private final Map<Long, Map<Long, Claim>> bySession = new HashMap<>();
    private final NavigableSet<String> names = new TreeSet<>();
    private final VersionSequence versions;
    private final Consumer<Object> waker;
    private final BooleanSupplier isGrantDelayed;
    private long usedBytes;

    LockTable(final VersionSequence versions, final Consumer<Object> waker,
            final BooleanSupplier isGrantDelayed) {
        this.isGrantDelayed = isGrantDelayed;
        this.versions = versions;
        this.waker = waker;
    }

    /** Returns claim {@code number} of {@code session}; null if there is none. */
    Claim find(final long session, final long number) {
        return bySession.getOrDefault(session, Map.of()).get(number);
    }

    /** The claim that holds a lock, or is the next to get it; null if there is none. */
    Claim first(final String name) {
        final Set<Claim> queue = queues.get(name);
        return queue == null ? null : queue.iterator().next();
    }

    /** The token of a lock's holder; 0 if it is free. */
    long token(final String name) {
        final Claim first = first(name);
        return first == null ? 0 : first.token;
    }

    /** The names of the locks that have claims, in order, from {@code first} on. */
    Set<String> namesFrom(final String first) {
        return names.tailSet(first);
    }

    Set<Claim> queue(final String name) {
        return queues.get(name);
    }

    /** Returns a copy of a session's claims, oldest first. */
    List<Claim> claimsOf(final long session) {
        return List.copyOf(bySession.getOrDefault(session, Map.of()).values());
    }

    boolean hasClaims(final long session) {
        return bySession.containsKey(session);
    }

    void enqueue(final Claim claim) {
        add(claim);
        versions.next();                         // a member that lacks the claim is behind
        grant(claim.name);
    }

    private void add(final Claim claim) {
        final Set<Claim> queue = queues.computeIfAbsent(claim.name, name -> new LinkedHashSet<>());
        if (queue.isEmpty()) {
            names.add(claim.name);
            queueRecords.onChanged(claim.name);
        }
        queue.add(claim);
        claimRecords.onChanged(claim);
        bySession.computeIfAbsent(claim.session, id -> new TreeMap<>()).put(claim.number, claim);
        usedBytes += bytesOf(claim.name);
    }

    static long bytesOf(final String name) {
        return CLAIM_BYTES + 2L * name.length();
    }

    void release(final Claim claim) {
        remove(claim);
        grant(claim.name);
    }

    /** Releases all locks and claims of a session, then grants the freed locks to others. */
    void releaseAll(final long session) {
        final List<Claim> claims = claimsOf(session);
        claims.forEach(this::remove);
        claims.forEach(claim -> grant(claim.name));
    }

    private void remove(final Claim claim) {
        final Set<Claim> queue = queues.get(claim.name);
        queue.remove(claim);
        claimRecords.onRemoved(claim);
        if (queue.isEmpty()) {
            queues.remove(claim.name);
            names.remove(claim.name);
            queueRecords.onRemoved(claim.name);
            waker.accept(new HolderOf(claim.name));
        }
        final Map<Long, Claim> ofSession = bySession.get(claim.session);
        ofSession.remove(claim.number);
        if (ofSession.isEmpty()) {
            bySession.remove(claim.session);
        }
        usedBytes -= bytesOf(claim.name);
        versions.next();
        waker.accept(claim);
    }

    /** Grants the locks whose first claims have waited for the end of a grace period. */
    void grantAll() {
        queues.keySet().forEach(this::grant);
    }

    private void grant(final String name) {
        final Claim first = first(name);
        if (first != null && first.token == 0 && !isGrantDelayed.getAsBoolean()) {
            first.token = versions.next();
            claimRecords.onChanged(first);
            waker.accept(first);
            waker.accept(new HolderOf(name));
        }
    }

    long usedBytes() {
        return usedBytes;
    }

    void clear() {
        queues.clear();
        names.clear();
        bySession.clear();
        usedBytes = 0;
    }

    void write(final DataOutput out) throws IOException {
        out.writeInt(queues.values().stream().mapToInt(Set::size).sum());
        for (final Set<Claim> queue : queues.values()) {
            for (final Claim claim : queue) {
                writeClaim(claim, out);
            }
        }
    }

    private static void writeClaim(final Claim claim, final DataOutput out) throws IOException {
        out.writeLong(claim.session);
        out.writeLong(claim.number);
        out.writeUTF(claim.name);
        out.writeLong(claim.token);
    }

    void read(final DataInput in) throws IOException {
        for (int left = in.readInt(); left > 0; left--) {
            restoreClaim(in);
        }
    }

    private String restoreQueue(final DataInput in) throws IOException {
        final String name = in.readUTF();
        queues.put(name, new LinkedHashSet<>());
        return name;
    }

    private Claim restoreClaim(final DataInput in) throws IOException {
        final Claim claim = new Claim(in.readLong(), in.readLong(), in.readUTF());
        claim.token = in.readLong();
        add(claim);
        return claim;
    }
}
