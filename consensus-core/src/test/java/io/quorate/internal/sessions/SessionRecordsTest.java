package io.quorate.internal.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.checkpoint.KeyedRecords;
import io.quorate.internal.checkpoint.RecordDatabase;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.session.SessionLimits;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Keyed records hold the same sessions and replies, in the same order, as a snapshot. */
class SessionRecordsTest {
    private static final SessionLimits LIMITS = new SessionLimits(6, 8, 60);

    private final UnsafeBuffer entry = new UnsafeBuffer(new byte[128]);

    private static final class Member {
        final SessionTable table = new SessionTable(LIMITS);
        final KeyedRecords records = new KeyedRecords(List.of(table.records()));
    }

    @Test
    void aTableThatIsRestoredAfterEachCheckpointEqualsOneThatKeepsNoRecords() {
        for (int seed = 1; seed <= 6; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final RecordDatabase database = new RecordDatabase();
            final SessionTable plain = new SessionTable(LIMITS);
            Member member = new Member();
            Member restored = new Member();              // reused: each table takes 1 MiB
            for (int index = 1; index <= 400; index++) {
                applyAny(random, index, plain, member.table);
                if (index < 20 * seed || random.nextInt(seed) > 0) {
                    continue;
                }
                final long checksum = member.records.write(database);
                database.commit();
                final ExpandableArrayBuffer head = new ExpandableArrayBuffer();
                restored.records.forget();
                restored.table.beginRestore();
                restored.table.restore(head, 0, member.table.encodeHead(head));
                restored.records.restore(database.records::forEach, checksum);

                assertEquals(plain.hash(), restored.table.hash(), "seed " + seed + " at " + index);
                assertEquals(plain.keptBytes(), restored.table.keptBytes());
                if (seed % 2 == 1) {
                    final Member crashed = member;
                    member = restored;
                    restored = crashed;
                }
            }
        }
    }

    private void applyAny(final SplittableRandom random, final int index, final SessionTable plain,
            final SessionTable tracked) {
        final int slot = random.nextInt(1, 5);
        final int type = switch (random.nextInt(20)) {
            case 0, 1, 2 -> EntryType.SESSION_OPEN;
            case 3 -> EntryType.SESSION_CLOSE;
            case 4, 5 -> EntryType.SESSION_KEEP_ALIVE;
            default -> EntryType.SESSION_COMMAND;
        };
        final long next = plain.sessions.lastExecuted[slot] + 1;
        SessionEntry.write(entry, 0, plain.sessions.ids[slot], next - random.nextInt(5) / 4,
                next - random.nextInt(7));
        SessionEntry.stamp(entry, 0, index);
        SessionEntry.writeLimits(entry, 0, LIMITS.maxSessions(), LIMITS.window(),
                LIMITS.timeoutMs());
        final int replyLength = random.nextInt(10) == 0 ? 128 : random.nextInt(32);
        for (final SessionTable table : List.of(plain, tracked)) {
            final SessionAction action = table.onEntry(index, type, entry, 0);
            if (action == SessionAction.OPENED) {
                table.own(index % 2 == 0 ? "anna" : "");
            } else if (action == SessionAction.EXECUTE) {
                table.keepReply(index, entry, replyLength);
            }
            if (index == 300) {
                table.beginHistory(1L << 61, 0);
            }
        }
    }
}
