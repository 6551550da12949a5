package io.quorate.internal.disk;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.port.StorageFactory.Settings;
import io.quorate.port.VoteStore;
import io.quorate.wire.EntryFrame;
import java.nio.file.Path;
import java.util.ServiceLoader;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A process that appends, votes, truncates, takes snapshots and purges as fast as it can, and
 * records what it acknowledged, until it is killed.
 *
 * <p>Terms change as in Raft: term and vote are durable before anything is written in the term, and
 * a new term may remove what older ones left at the end of the log.
 */
final class KillTestWriter {
    static final int CLUSTER = 7;
    static final int SEGMENT_BYTES = 256 << 10;
    static final int MAX_PAYLOAD = 4 << 10;
    private static final long LIFETIME_NS = TimeUnit.SECONDS.toNanos(180);
    /** The earlier runs write the log as before the upgrade, the later ones with used files. */
    private static final int FIRST_UPGRADED_SEED = 5;
    private static final int KEPT = 3_000;

    private final SplittableRandom random;
    private final LogStorage log;
    private final VoteStore votes;
    private final AcknowledgedState record;
    private final KillTestSnapshots snapshots;
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[MAX_PAYLOAD]);

    private KillTestWriter(final Storage storage, final AcknowledgedState record, final long seed) {
        this.log = storage.log();
        this.votes = storage.votes();
        this.record = record;
        this.random = new SplittableRandom(seed);
        snapshots = new KillTestSnapshots(log, storage.snapshots(), record, random);
    }

    /**
     * Arguments: name of the storage, its directory, the file of {@link AcknowledgedState},
     * durability, seed.
     */
    public static void main(final String[] args) {
        final AcknowledgedState record = new AcknowledgedState(Path.of(args[2]));
        record.phase(AcknowledgedState.OPENING);
        final Storage storage = factory(args[0])
                .open(settings(Path.of(args[1]), Durability.ofLabel(args[3])));
        record.phase(AcknowledgedState.WRITING);
        if (Long.parseLong(args[4]) >= FIRST_UPGRADED_SEED) {
            storage.votes().markUpgraded(UpgradeEntry.FIRST_VERSION);
        }
        new KillTestWriter(storage, record, Long.parseLong(args[4])).run();
    }

    static StorageFactory factory(final String name) {
        return ServiceLoader.load(StorageFactory.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(factory -> factory.name().equals(name))
                .findFirst().orElseThrow();
    }

    static Settings settings(final Path directory, final Durability durability) {
        return new Settings(directory, CLUSTER, 1, durability, true, SEGMENT_BYTES, MAX_PAYLOAD);
    }

    /** Fills in what the payload of an entry must be, and returns how long it is. */
    static int payload(final UnsafeBuffer payload, final long index, final long term) {
        final SplittableRandom bytes = new SplittableRandom(index * 1_000_003 + term);
        final int length = bytes.nextInt(64) == 0 ? bytes.nextInt(MAX_PAYLOAD) : bytes.nextInt(200);
        for (int at = 0; at < length; at++) {
            payload.putByte(at, (byte) (index + term + at));
        }
        return length;
    }

    private void run() {
        final long startNs = System.nanoTime();
        newTerm();
        while (System.nanoTime() - startNs < LIFETIME_NS) {
            append(1 + random.nextInt(24));
            if (random.nextInt(200) == 0 && votes.term() < AcknowledgedState.MAX_TERM) {
                newTerm();
            }
            snapshots.step(votes.term());
            record.acknowledge(log.durableIndex());
            record.step();
        }
    }

    private void append(final int entries) {
        for (int i = 0; i < entries; i++) {
            final long index = log.lastIndex() + 1;
            final int length = payload(payload, index, votes.term());
            if (!log.hasRoom(EntryFrame.frameLength(length))) {
                break;
            }
            log.append(votes.term(), EntryType.COMMAND, payload, 0, length);
        }
        log.endBatch();
    }

    private void newTerm() {
        final long term = votes.term() + 1;
        store(term, VoteStore.NOBODY);
        store(term, 1 + random.nextInt(3));
        final long lowest = Math.max(log.firstIndex(), snapshots.committed() + 1);
        final long start = Math.min(log.lastIndex() + 1,
                Math.max(lowest, log.lastIndex() + 1 - cut()));
        record.acknowledge(Math.min(record.acknowledged(), start - 1));
        record.start(term, start);
        if (start <= log.lastIndex()) {
            log.truncateFrom(start);
        }
    }

    /** The number of entries to remove: mostly few, now and then several segments. */
    private int cut() {
        return random.nextInt(4) == 0 ? random.nextInt(KEPT) : random.nextInt(40);
    }

    private void store(final long term, final int votedFor) {
        final long promiseNs = Math.max(votes.promiseNs(), term * 1_000);
        votes.store(term, votedFor, promiseNs);
        while (!votes.isDurable()) {
            Thread.onSpinWait();
        }
        record.hardState(term, votedFor, promiseNs);
    }
}
