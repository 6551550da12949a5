package io.quorate.storage.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.LogLines;
import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.port.StorageInspection;
import io.quorate.port.VoteStore;
import io.quorate.storage.segment.TestHost.Accident;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * Lets one member's storage live several lives. Each ends with an accident at a random step: while
 * the storage opens, recovers, works or closes. Sometimes a byte is damaged too. The next life must
 * find all that was promised, or be refused for a reason and find it after {@code recover}.
 *
 * <p>The seed decides the work, the accidents and the damage. The storage's threads are real, so
 * the order of their steps, and with it the step of an accident, can differ between runs.
 */
final class AccidentRun {
    private static final int LIVES = 8;
    private static final List<Accident> ACCIDENTS = List.of(Accident.values());
    private static final double[] ARRIVED = {0, 0.5, 0.9, 0.98};

    private final long seed;
    private final Random random;
    private final Predicate<String> isSyncIgnored;
    private final Map<TestEntry, Long> termsBefore = new HashMap<>();
    private final List<String> story = new CopyOnWriteArrayList<>();
    private TestHost host;
    private Promises promises = new Promises();
    private LogLines warnings;
    private int stepsLeft;                   // these three are guarded by the volume
    private TestHost nextHost;
    private Promises nextPromises;

    /** Takes over {@code host}. See {@code ForgetfulVolume.ignoreSyncsOf} for the planted fault. */
    AccidentRun(final TestHost host, final long seed, final Predicate<String> isSyncIgnored) {
        this.host = host;
        this.seed = seed;
        this.isSyncIgnored = isSyncIgnored;
        random = new Random(new Random(seed).nextLong());
    }

    /** Throws an {@link AssertionError} that tells the story if a promise is broken. */
    void run() throws IOException {
        Durability durability = seed % 2 == 0 ? Durability.FSYNC : Durability.PAGE_CACHE;
        try (LogLines heard = LogLines.of(StorageLogger.NAME)) {
            warnings = heard;
            for (int life = 0; life < LIVES && live(durability); life++) {
                host.close();
                host = nextHost;
                promises = nextPromises;
                nextHost = null;
                damage(new Random(random.nextLong()));
                if (random.nextInt(8) == 0) {
                    durability = random.nextBoolean() ? Durability.FSYNC : Durability.PAGE_CACHE;
                }
            }
        } catch (final AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage() + "\n"
                    + String.join("\n", story), e);
        } finally {
            host.close();
            if (nextHost != null) {
                nextHost.close();
            }
        }
    }

    /** Returns false if damage has left nothing to go on with. */
    private boolean live(final Durability durability) throws IOException {
        story.add("starts with " + durability + " and " + host.files().stream()
                .map(file -> file.toString().replaceAll(".*shard-1/", "")).toList());
        final int work = random.nextInt(40);
        final long workSeed = random.nextLong();
        final long accidentSeed = random.nextLong();
        stepsLeft = random.nextInt(random.nextInt(3) == 0 ? 40 : 250);
        promises.needsPageCache |= durability == Durability.PAGE_CACHE;
        host.volume().ignoreSyncsOf(isSyncIgnored);
        host.volume().observe(step -> {
            if (stepsLeft-- == 0) {
                haveAccident(step, new Random(accidentSeed));
            }
        });
        final TestEntry last;
        try (Storage storage = start(durability)) {
            if (storage == null) {
                return false;
            }
            final RandomWorkload workload =
                    new RandomWorkload(host, storage, durability, promises, termsBefore, workSeed);
            workload.beginTerm();
            for (int step = 0; step < work && !hasHadAccident(); step++) {
                workload.step();
            }
            last = TestEntry.in(storage.log(), storage.log().lastIndex());
        }
        promises.synced = last;
        promises.needsPageCache = false;
        if (!hasHadAccident()) {
            haveAccident("the next start", new Random(accidentSeed));
        }
        return true;
    }

    private boolean hasHadAccident() {
        synchronized (host.volume()) {
            return nextHost != null;
        }
    }

    private void haveAccident(final String step, final Random chance) throws IOException {
        final Accident accident = ACCIDENTS.get(chance.nextInt(ACCIDENTS.size()));
        final double arrived = ARRIVED[chance.nextInt(ARRIVED.length)];
        story.add(accident + " (" + arrived + ") before " + step + "; acknowledged "
                + promises.acknowledged + ", synced " + promises.synced);
        nextHost = host.after(accident, chance, arrived);
        nextPromises = promises.copy();
        nextPromises.mayRefuse |= accident != Accident.KILL && promises.needsPageCache;
    }

    private void damage(final Random chance) throws IOException {
        final List<Path> files = host.files();
        final int kind = files.isEmpty() || promises.isDamaged || promises.hasOneHardState ? -1
                : chance.nextInt(5);
        if (kind == 0 && promises.covered != null) {
            story.add("damage in " + promises.covered + ", which is covered");
            host.damage(promises.covered.mark(), chance.nextInt(32) - 16);
            promises.covered = null;
            // Without a whole batch behind the snapshot, a torn one may hide where the log ends.
            promises.mayRefuse |= promises.acknowledged.index() <= promises.snapshotIndex;
        } else if (kind == 1) {
            final Path file = files.get(chance.nextInt(files.size()));
            final byte[] bytes = Files.readAllBytes(file);
            for (int tries = 0; tries < 100 && bytes.length > 0; tries++) {
                final int at = chance.nextInt(bytes.length);
                if (bytes[at] != 0) {
                    story.add("damage at byte " + at + " of " + file);
                    host.volume().flip(file, at, chance.nextBoolean() ? bytes[at] : 1);
                    promises.hasOneHardState = file.endsWith("hard-state");
                    promises.isDamaged = !promises.hasOneHardState;
                    promises.mayRefuse |= promises.isDamaged;
                    return;
                }
            }
        }
    }

    /** Opens the storage as an operator would, and checks it; null if nothing can be used. */
    private Storage start(final Durability durability) throws IOException {
        Storage storage;
        StorageInspection inspection = null;
        try {
            storage = host.open(durability);
        } catch (final StorageException refusal) {
            story.add("is refused: " + refusal.getMessage());
            assertTrue(promises.mayRefuse, "refused without a reason");
            try {
                inspection = host.inspect();
            } catch (final StorageException hopeless) {
                assertTrue(promises.isDamaged && hopeless.getMessage().contains(".snapshot is"),
                        hopeless.getMessage());
                return null;
            }
            assertNotNull(inspection.refusal());
            storage = host.openDespiteLoss(durability);
        }
        try {
            joinLogToSnapshot(storage);
            check(storage, inspection);
            renewPromises(storage, durability);
            return storage;
        } catch (final AssertionError | RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    /** Does what Raft does with a log that lacks the snapshot's last entry. */
    private void joinLogToSnapshot(final Storage storage) {
        final LogStorage log = storage.log();
        final TestEntry snapshot = TestEntry.of(storage.snapshots().newest());
        story.add("has a snapshot of " + snapshot + ", entries " + log.firstIndex() + " to "
                + log.lastIndex() + ", and the warnings " + warnings.lines());
        assertTrue(log.firstIndex() <= snapshot.index() + 1, "a gap before the log");
        if (!snapshot.isIn(log)) {
            Await.until("the next segment", log::isReadyToReset);
            synchronized (host.volume()) {
                log.resetTo(snapshot.index(), snapshot.term());
            }
        }
    }

    private void check(final Storage storage, final StorageInspection inspection)
            throws IOException {
        final LogStorage log = storage.log();
        final VoteStore votes = storage.votes();
        for (long index = log.firstIndex(); index <= log.lastIndex(); index++) {
            assertEquals(termsBefore.get(TestEntry.in(log, index)),
                    TestEntry.in(log, index - 1).term(), "the term before entry " + index);
        }
        if (inspection != null) {
            assertEquals(List.of(inspection.firstIndex(), inspection.lastIndex(),
                    inspection.lastTerm()), List.of(log.firstIndex(), log.lastIndex(),
                            TestEntry.in(log, log.lastIndex()).term()), "the inspection");
        }
        final boolean isLossAccepted = inspection != null || votes.lossTerm() != promises.lossTerm;
        assertTrue(isLossAccepted ? votes.lossTerm() > promises.term
                : votes.term() >= promises.term, "term " + promises.term + " could be used again");
        assertTrue(Files.readAllBytes(host.directory().resolve("hard-state"))[7]
                >= promises.hardStateVersion, "the mark of the upgrade is lost");
        final TestEntry promised = isLossAccepted ? promises.synced : promises.acknowledged;
        final boolean isKept = promised.index() < TestEntry.of(storage.snapshots().newest()).index()
                || promised.isIn(log);
        final boolean isReported = isLossAccepted || !warnings.lines().isEmpty();
        assertTrue(isKept || (promises.isDamaged && isReported), promised + " is lost");
    }

    private void renewPromises(final Storage storage, final Durability durability) {
        final LogStorage log = storage.log();
        final TestEntry last = TestEntry.in(log, log.lastIndex());
        final TestEntry snapshot = TestEntry.of(storage.snapshots().newest());
        synchronized (host.volume()) {
            promises.acknowledged = last;
            promises.synced = durability == Durability.FSYNC ? last
                    : promises.synced.isIn(log) ? promises.synced : snapshot;
            promises.covered = promises.isDamaged ? null : promises.covered;
            promises.committedIndex =
                    Math.max(snapshot.index(), Math.min(promises.committedIndex, last.index()));
            promises.term = storage.votes().term();
            promises.lossTerm = storage.votes().lossTerm();
            promises.needsPageCache = durability == Durability.PAGE_CACHE;
            promises.mayRefuse = false;
            promises.isDamaged = false;
            promises.hasOneHardState = false;
            if (nextHost == null) {
                warnings.lines().clear();
            }
        }
    }
}
