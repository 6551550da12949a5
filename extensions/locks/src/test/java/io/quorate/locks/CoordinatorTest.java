package io.quorate.locks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.KeyChange;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.internal.locks.protocol.WatchedKeys;
import io.quorate.kv.KeyPage;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.port.NodeState;
import io.quorate.port.PersistentStateMachine;
import io.quorate.port.SenderListener;
import io.quorate.port.SnapshotView;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The rules of the replicated state, without a cluster. */
class CoordinatorTest {
    private final Member member = new Member(new KeyValueStore());
    private final long anna = member.open("anna", 1_000);
    private final long bert = member.open("bert", 5_000);

    private static CoordinatorRequest put(final String key) {
        return CoordinatorRequest.of(Opcode.WRITE)
                .withBody(KeyValue.put(key, "value"));
    }

    private static CoordinatorRequest changes(final long version) {
        return CoordinatorRequest.of(Opcode.CHANGES).withName("*w/")
                .withNumber(version);
    }

    @Test
    void locksAreGrantedInOrderAndOnlyTheNextInLineIsWoken() {
        final long carl = member.open("carl", 5_000);
        List.of(anna, carl, bert)
                .forEach(session -> member.apply(Opcode.LOCK, session, 1, "l"));
        final Object next = member.topicOf(CoordinatorRequest.of(Opcode.TURN)
                .withSession(carl).withNumber(1));
        final Object later = member.topicOf(CoordinatorRequest.of(Opcode.TURN)
                .withSession(bert).withNumber(1));

        member.apply(Opcode.UNLOCK, anna, 1, "");

        assertEquals("carl", member.holder("l").text());
        assertTrue(member.woken.contains(next));
        assertFalse(member.woken.contains(later));
    }

    @Test
    void eachSessionEndsByItsOwnTimeoutCountedFromItsLastKeepAlive() {
        member.apply(Opcode.LOCK, anna, 1, "l");
        member.apply(Opcode.LOCK, bert, 1, "l");
        member.pass(999);
        member.apply(Opcode.KEEP_ALIVE, anna, 0, "");
        member.pass(999);
        assertEquals("anna", member.holder("l").text());

        member.pass(1);

        assertEquals("bert", member.holder("l").text());
        assertEquals(ResponseStatus.NO_SESSION, member.apply(Opcode.KEEP_ALIVE, anna,
                0, "").status());
    }

    @Test
    void keysGoWithTheirSessionOrAfterTheirTimeUnlessTheyArePutAgain() {
        member.apply(put("anna's").withSession(anna));
        member.apply(put("kept").withSession(anna));
        member.apply(put("kept"));
        member.apply(put("renewed").withMs(300));
        member.apply(put("renewed").withMs(60_000));
        member.apply(put("brief").withMs(300));

        member.pass(299);
        assertEquals(List.of("anna's", "brief", "kept", "renewed"), keys());
        member.pass(2);
        assertEquals(List.of("anna's", "kept", "renewed"), keys());
        member.pass(1_000);
        assertEquals(List.of("kept", "renewed"), keys());
    }

    private List<String> keys() {
        return KeyPage.of(member.query(CoordinatorRequest.of(Opcode.READ)
                .withBody(KeyValue.list(new byte[0], new byte[0]))).body()).keys().stream()
                .map(key -> new String(key, UTF_8)).toList();
    }

    @Test
    void aClaimThatArrivesAfterItsWithdrawalBlocksNobody() {
        member.apply(Opcode.UNLOCK, anna, 1, "");

        assertEquals(ResponseStatus.NO_CLAIM, member.apply(Opcode.LOCK, anna, 1, "l")
                .status());
        assertEquals(0, member.holder("l").number());
    }

    @Test
    void noOtherClientUsesOrEndsASessionAndOnlyAMemberReportsADeath() {
        member.apply(Opcode.LOCK, anna, 1, "l");
        assertEquals(ResponseStatus.NO_SESSION, member.apply(Opcode.OWNER_DIED, anna,
                0, "").status());
        member.coordinator.onSender("other-key");
        for (final Opcode op : List.of(Opcode.KEEP_ALIVE, Opcode.CLOSE, Opcode.OWNER_DIED,
                Opcode.LOCK, Opcode.UNLOCK)) {
            assertEquals(ResponseStatus.NO_SESSION, member.apply(op, anna, 1, "l").status());
        }
        assertEquals(ResponseStatus.NO_SESSION, member.apply(put("key").withSession(anna))
                .status());
        assertEquals("anna", member.holder("l").text());

        member.coordinator.onSender(SenderListener.MEMBER);
        member.apply(Opcode.OWNER_DIED, anna, 0, "");

        assertEquals(0, member.holder("l").number());
    }

    @Test
    void aNewHistoryEndsSessionsAndVersionsAndGivesHigherTokensThanTheLostOne() {
        member.apply(Opcode.WATCH, 0, 0, "*w/");
        final Member restored = new Member(new KeyValueStore());
        restored.restore(Member.recordsOf(member.coordinator));
        member.apply(put("w/lost"));
        final long lostVersion = member.apply(Opcode.WATCH, 0, 0, "*w/").number();
        final long lostToken = member.apply(Opcode.LOCK, anna, 1, "l").number();

        restored.coordinator.onNewHistory();
        restored.pass(1);

        assertEquals(ResponseStatus.NO_SESSION, restored.apply(Opcode.KEEP_ALIVE,
                anna, 0, "").status());
        assertTrue(restored.apply(Opcode.LOCK, restored.open("new", 1_000), 1, "l")
                .number() > lostToken);
        restored.apply(Opcode.WATCH, 0, 0, "*w/");
        assertEquals(ResponseStatus.UNKNOWN_VERSION, restored.query(changes(lostVersion)).status());
    }

    @Test
    void aMemberThatIsBehindTheCallersVersionSaysSo() {
        final long version = member.apply(Opcode.WATCH, 0, 0, "*w/").version();

        assertEquals(ResponseStatus.BEHIND, member.query(changes(version).withSeen(version + 1))
                .status());
    }

    @Test
    void aSnapshotHoldsQueuesLifetimesChangesTheStoreAndTheService() {
        final Member before = new Member(new Ledger());
        final long first = before.open("first", 1_000);
        before.apply(Ledger.book(5));
        before.apply(Opcode.LOCK, first, 1, "l");
        before.apply(Opcode.LOCK, before.open("second", 9_000), 1, "l");
        final long version = before.apply(Opcode.WATCH, 0, 0, "*w/").number();
        before.apply(put("w/session").withSession(first));
        before.apply(put("w/time").withMs(2_000));
        final Ledger ledger = new Ledger();
        final Member after = new Member(ledger);

        after.restore(Member.recordsOf(before.coordinator));
        after.timers.putAll(before.timers);

        assertEquals(5, ledger.sum);
        assertEquals(before.coordinator.usedBytes(), after.coordinator.usedBytes());
        for (final Member each : List.of(before, after)) {
            each.pass(1_000);
            each.pass(1_000);
        }
        assertEquals("second", after.holder("l").text());
        assertEquals(4, KeyChange.decode(after.query(changes(version)).body()).size());
        assertEquals(Member.recordsOf(before.coordinator), Member.recordsOf(after.coordinator));
    }

    @Test
    void untilItIsUsedItsSnapshotsAreTheServicesOwn() {
        final Ledger ledger = new Ledger();
        ledger.sum = 42;
        final Member wrapped = new Member(new Ledger());

        wrapped.restore(Member.recordsOf(ledger));

        assertEquals(Member.recordsOf(ledger), Member.recordsOf(wrapped.coordinator));
    }

    @Test
    void beforeTheUpgradeItAnswersAsAnOldBuildAndSaysWhatToDo() {
        member.coordinator.onUpgrade(Long.MAX_VALUE);

        assertEquals(KeyValue.Status.MALFORMED, KeyValue.status(member.apply(put("k").encode())));
        assertTrue(member.query(CoordinatorRequest.of(Opcode.CHECK)).text()
                .contains("upgrade"));
    }

    @Test
    void aServiceWithADatabaseCommitsTheLocksWithIt() {
        final Database database = new Database();
        final Member before = new Member(database);
        before.apply(Opcode.LOCK, before.open("anna", 1_000), 1, "l");
        before.coordinator.ability(PersistentStateMachine.class).onCheckpoint(1,
                (target, offset) -> target.putStringWithoutLengthAscii(offset, "node"));
        final Member after = new Member(database);

        final DirectBuffer state =
                after.coordinator.ability(PersistentStateMachine.class).committedState();

        assertEquals("node", state.getStringWithoutLengthAscii(0, state.capacity()));
        assertEquals("anna", after.holder("l").text());
    }

    @Test
    void aServiceWithADatabaseCommitsTheKeysWhileASnapshotIsWritten() {
        final Database database = new Database();
        final Member before = new Member(database);
        before.apply(put("kept").withSession(before.open("anna", 1_000)));
        try (SnapshotView view = before.coordinator.snapshot()) {
            assertNotNull(view);
            before.coordinator.ability(PersistentStateMachine.class).onCheckpoint(1,
                    (target, offset) -> 0);
        }
        final Member after = new Member(database);

        after.coordinator.ability(PersistentStateMachine.class).committedState();

        assertEquals("value", KeyValue.text(after.query(CoordinatorRequest.of(Opcode.READ)
                .withBody(KeyValue.get("kept"))).body()));
    }

    @Test
    void theNameOfAWatchIsNeverCutInsideACharacter() {
        assertEquals("x", WatchedKeys.decode(Character.toString(0x1F600) + "x").text());
    }

    @Test
    void aServiceGetsItsOwnTimersAndNoOthers() {
        final Database service = new Database();
        final Member wrapped = new Member(service);
        wrapped.open("anna", 1_000);
        service.timers.scheduleAfter(7, 1_000);

        wrapped.pass(1_000);

        assertEquals(List.of(7L), service.expired);
    }

    @Test
    void aPlainPutOrGetAllocatesNothingWhileOtherKeysAreWatchedOrHaveLifetimes() {
        member.apply(Opcode.WATCH, 0, 0, "*key/other");
        member.apply(put("brief").withSession(anna));
        final UnsafeBuffer put = new UnsafeBuffer(KeyValue.put("key/plain", "value"));
        final UnsafeBuffer get = new UnsafeBuffer(KeyValue.get("key/plain"));
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        member.apply(put.byteArray());
        long before = 0;

        for (int i = 0; i < 21_000; i++) {               // the first thousand warm up
            before = i == 1_000 ? threads.getCurrentThreadAllocatedBytes() : before;
            member.coordinator.addedBytes(put, 0, put.capacity());
            member.coordinator.apply(100 + i, put, 0, put.capacity(), member.reply);
            member.coordinator.waitOf(get, 0, get.capacity());
            member.coordinator.query(get, 0, get.capacity(), member.reply);
        }

        assertEquals(0, (threads.getCurrentThreadAllocatedBytes() - before) / 20_000);
    }

    @Test
    void noDamagedRequestStopsAMember() {
        final SplittableRandom random = new SplittableRandom(43);
        for (int i = 0; i < 5_000; i++) {
            final byte[] whole = put("w/key").withName("*w/").withSession(anna).withNumber(i % 3)
                    .withMs(500).encode();
            final byte[] bytes = Arrays.copyOf(whole, random.nextInt(45, whole.length + 1));
            bytes[8] = (byte) random.nextInt(-1, Opcode.values().length + 1);
            bytes[random.nextInt(9, bytes.length)] = (byte) random.nextInt();
            final UnsafeBuffer request = new UnsafeBuffer(bytes);
            member.coordinator.addedBytes(request, 0, bytes.length);
            member.coordinator.replacedBytes(request, 0, bytes.length);
            member.coordinator.waitOf(request, 0, bytes.length);
            member.coordinator.query(request, 0, bytes.length, member.reply);
            assertTrue(CoordinatorResponse.decode(member.apply(bytes)).version() > 0);
        }
        final Member restored = new Member(new KeyValueStore());
        restored.restore(Member.recordsOf(member.coordinator));
        assertArrayEquals(Member.recordsOf(member.coordinator).toArray(),
                Member.recordsOf(restored.coordinator).toArray());
    }

    private static final class Database extends Ledger
            implements
                PersistentStateMachine,
                TimerStateMachine {
        final List<Long> expired = new ArrayList<>();
        Timers timers;
        private DirectBuffer committed;

        @Override
        public DirectBuffer committedState() {
            return committed;
        }

        @Override
        public void onCheckpoint(final long index, final NodeState state) {
            final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
            final int length = state.write(bytes, 3);
            committed = new UnsafeBuffer(bytes, 3, length);
        }

        @Override
        public void useTimers(final Timers given) {
            timers = given;
        }

        @Override
        public void onTimer(final long id) {
            expired.add(id);
        }
    }
}
