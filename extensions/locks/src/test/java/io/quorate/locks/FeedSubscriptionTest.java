package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.abilities.LoggedQueries;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What members keep for open and for closed watches. */
class FeedSubscriptionTest {
    private final Member member = new Member(new KeyValueStore());
    private final DirectConnection connection = new DirectConnection(member);
    private final RecordingWatcher watcher = new RecordingWatcher();

    FeedSubscriptionTest() {
        member.coordinator.onUpgrade(6, 1);
    }

    private CoordinatorResponse read(final Opcode op, final long number, final String name) {
        return member.read(CoordinatorRequest.of(op).withNumber(number).withName(name));
    }

    private boolean isKept(final String name) {
        return read(Opcode.PAGE, 0, name).status() != ResponseStatus.NOT_WATCHED;
    }

    private void watchAndClose(final String name) {
        read(Opcode.WATCH, 7, name);
        read(Opcode.UNWATCH, 7, name);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 900})
    void aWatchThatIsClosedAfterSomeSecondsCountsNothingAndStopsAsking(final int seconds) {
        final Registration watch = connection.watch("k/", watcher);
        connection.passSeconds(seconds);
        assertTrue(member.coordinator.usedBytes() > 0);

        watch.close();
        connection.passSeconds(1);
        assertEquals(0, member.coordinator.usedBytes());
        connection.beforeQuery = () -> watcher.onFailure("it still asks");
        connection.passSeconds(600);

        assertEquals(Math.min(seconds, 1), watcher.states.size());
        assertEquals(List.of(), watcher.failures);
        assertEquals(Map.of(), member.timers);
    }

    @Test
    void closedWatchesDisplaceEachOtherButNoOpenOneOfANewOrOldClient() {
        read(Opcode.WATCH, 1, "*new");
        member.apply(Opcode.WATCH, 0, 0, "*old");
        List.of("*new", "*old", "*old later").forEach(this::watchAndClose);
        member.apply(Opcode.WATCH, 0, 0, "*old later");
        final long used = member.coordinator.usedBytes();

        IntStream.range(0, 3_000).forEach(i -> watchAndClose("=job" + i));

        assertEquals(used, member.coordinator.usedBytes());
        assertFalse(isKept("=job0"));
        List.of("*new", "*old", "*old later", "=job2999")
                .forEach(name -> assertTrue(isKept(name), name));
    }

    @Test
    void aClosedWatchCollectsChangesOnlyWhileItCouldResume() {
        final byte[] put = KeyValue.put("k", "x".repeat(200_000));
        watchAndClose("=k");
        IntStream.range(0, 20).forEach(i -> member.apply(put));
        assertTrue(isKept("=k"));

        member.apply(put);

        assertFalse(isKept("=k"));
    }

    @Test
    void aDeadSubscriberExpiresWhileOthersRenew() {
        read(Opcode.WATCH, 1, "*k");
        member.pass(599_000);
        watchAndClose("*k");

        member.pass(1_000);

        assertEquals(0, member.coordinator.usedBytes());
    }

    @Test
    void readersCannotFillTheStateAndAWriterStillWatches() {
        IntStream.range(0, 5_000).forEach(i -> read(Opcode.WATCH, 1, "*" + i + "x".repeat(500)));

        assertEquals(16, member.coordinator.usedBytes() >> 20);
        assertTrue(read(Opcode.WATCH, 1, "*k").text().contains("needs the right write"));
        assertEquals(ResponseStatus.OK, read(Opcode.WATCH, 1, "*0" + "x".repeat(500)).status());
        connection.watch("k", watcher);
        connection.passSeconds(1);
        assertEquals(1, watcher.states.size());
    }

    @Test
    void noOtherRequestGetsIntoTheLogAsARead() {
        for (final Opcode op : Opcode.values()) {
            final byte[] query = CoordinatorRequest.of(op).withNumber(1).encode();
            assertEquals(op == Opcode.WATCH || op == Opcode.UNWATCH,
                    member.coordinator.ability(LoggedQueries.class)
                            .isLogged(new UnsafeBuffer(query), 0, query.length), op.name());
        }
    }

    @Test
    void beforeTheUpgradeASubscribersIdChangesNothing() {
        final Member old = new Member(new KeyValueStore());
        member.coordinator.onUpgrade(6, 1_000);

        old.apply(Opcode.WATCH, 0, 0, "*k");
        member.apply(Opcode.WATCH, 0, 7, "*k");

        assertTrue(member.apply(Opcode.UNWATCH, 0, 7, "*k").text().contains("malformed"));
        assertEquals(Member.recordsOf(old.coordinator), Member.recordsOf(member.coordinator));
        assertEquals(old.timers, member.timers);
    }
}
