package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.checkpoint.KeyedRecords;
import io.quorate.internal.checkpoint.RecordDatabase;
import io.quorate.internal.checkpoint.RecordOwner;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Keyed records hold all that a coordinator's snapshot holds, in the same order. */
class CoordinatorRecordsTest {
    private static final List<Opcode> OF_SESSIONS = List.of(Opcode.LOCK, Opcode.LOCK, Opcode.LOCK,
            Opcode.TRY_LOCK, Opcode.UNLOCK, Opcode.UNLOCK, Opcode.KEEP_ALIVE, Opcode.CLOSE);

    private final RecordDatabase database = new RecordDatabase();
    private final long[] sessions = new long[4];
    private Member plain;                                // keeps no records, and never crashes
    private Member member;
    private KeyedRecords records;

    private static Member upgraded() {
        final Member made = new Member(new Ledger());
        made.coordinator.onUpgrade(6, 1);
        return made;
    }

    private static KeyedRecords recordsOf(final Member member) {
        return new KeyedRecords(List.of(member.coordinator.ability(RecordOwner.class)));
    }

    private void begin() {
        plain = upgraded();
        member = upgraded();
        records = recordsOf(member);
    }

    private long apply(final CoordinatorRequest request) {
        final long number = plain.apply(request).number();
        assertEquals(number, member.apply(request).number());
        return number;
    }

    private void pass(final long ms) {
        plain.pass(ms);
        member.pass(ms);
    }

    /** Commits, and checks what a restart would find. After a crash, the test goes on with that. */
    private void checkpoint(final boolean isCrash, final String where) throws Exception {
        final long checksum = records.write(database);
        database.commit();
        final Member restarted = upgraded();
        restarted.takeClockAndTimersOf(member);
        final KeyedRecords read = recordsOf(restarted);
        read.restore(database.records::forEach, checksum);

        assertEquals(Member.recordsOf(plain.coordinator), Member.recordsOf(restarted.coordinator),
                where);
        assertEquals(plain.coordinator.usedBytes(), restarted.coordinator.usedBytes(), where);
        (isCrash ? member : restarted).coordinator.close();
        if (isCrash) {
            member = restarted;
            records = read;
        }
    }

    private static CoordinatorRequest put(final String key, final String value) {
        return CoordinatorRequest.of(Opcode.WRITE).withBody(KeyValue.put(key, value));
    }

    private void applyAny(final SplittableRandom random, final int step) {
        final int owner = random.nextInt(sessions.length);
        final String name = "k".repeat(random.nextInt(1, 3)) + "x".repeat(random.nextInt(3));
        switch (random.nextInt(19)) {
            case 0, 1 -> sessions[owner] = apply(CoordinatorRequest.of(Opcode.OPEN)
                    .withName(name).withMs(random.nextInt(100, 900_000)));
            case 2 -> apply(put(name, "v".repeat(step % 3)));
            case 3 -> apply(put(name, "s" + step).withSession(sessions[owner]));
            case 4 -> apply(put(name, "t" + step).withMs(random.nextInt(1, 200_000)));
            case 5 -> apply(CoordinatorRequest.of(Opcode.WRITE).withBody(KeyValue.delete(name)));
            case 6, 16, 17, 18 -> apply(CoordinatorRequest
                    .of(random.nextBoolean() ? Opcode.WATCH : Opcode.UNWATCH).withNumber(owner / 2)
                    .withName((random.nextBoolean() ? "*" : "=") + name));
            case 7 -> pass(random.nextInt(200_000));
            default -> apply(CoordinatorRequest
                    .of(OF_SESSIONS.get(random.nextInt(OF_SESSIONS.size())))
                    .withSession(sessions[owner]).withName(name)
                    .withNumber(step / 4 + random.nextInt(3)));
        }
        if (step == 200) {
            plain.coordinator.onNewHistory();
            member.coordinator.onNewHistory();
            apply(CoordinatorRequest.of(Opcode.RAISE_TOKENS).withNumber(1L << 51));
        }
    }

    @Test
    void aCoordinatorThatCrashesAfterEachCheckpointLosesNothing() throws Exception {
        for (int seed = 1; seed <= 6; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            begin();
            for (int step = 0; step < 300; step++) {
                applyAny(random, step);
                if (step > 15 * seed && random.nextInt(seed) == 0) {
                    checkpoint(seed % 2 == 1, "seed " + seed + ", step " + step);
                }
            }
        }
    }

    @Test
    void aPlainPutRightAfterTheFirstCheckpointIsKept() {
        member = new Member(new KeyValueStore());
        records = recordsOf(member);
        records.write(database);
        database.commit();
        final int before = database.records.size();

        member.apply(KeyValue.put("a", "1"));
        records.write(database);
        database.commit();

        assertEquals(before + 1, database.records.size());
    }

    @Test
    void changesThatLeaveTheHistoryLeaveTheStoreAlsoAfterTheirWatchHasExpired() throws Exception {
        final String megabyte = "v".repeat(1 << 20);
        begin();
        apply(CoordinatorRequest.of(Opcode.WATCH).withName("=old"));
        apply(put("old", megabyte));
        pass(600_000);
        apply(CoordinatorRequest.of(Opcode.WATCH).withName("=new"));
        for (int put = 0; put < 5; put++) {
            apply(put("new", megabyte));
            checkpoint(put == 3, "put " + put);
        }
    }
}
