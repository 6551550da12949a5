package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A watch under writes and failing callbacks, in virtual time. */
class WatchProgressTest {
    private static final String PADDING = " ".repeat(20_000);

    private final Member member = new Member(new KeyValueStore());
    private final DirectConnection connection = new DirectConnection(member);
    private final RecordingWatcher watcher = new RecordingWatcher();
    private int writes;

    @AfterEach
    void close() throws Exception {
        member.coordinator.close();
    }

    private void putNextOf(final int keys) {
        member.apply(KeyValue.put("k/" + (10_000 + writes % keys), writes + PADDING));
        writes++;
    }

    /** Has more changes made between two queries than members keep. */
    private void flood() {
        final byte[] put = KeyValue.put("k/flood", "x".repeat(200_000));
        connection.beforeQuery = () -> IntStream.range(0, 22).forEach(i -> member.apply(put));
    }

    @ParameterizedTest
    @ValueSource(ints = {250, Integer.MAX_VALUE})
    void theFirstStateIsOfOneMomentWhileKeysAreRewrittenOrAppended(final int keys) {
        IntStream.range(0, 250).forEach(i -> putNextOf(keys));
        connection.beforeQuery = () -> IntStream.range(0, 2).forEach(i -> putNextOf(keys));

        connection.watch("k/", watcher);
        connection.passSeconds(28);

        assertEquals(1, watcher.states.size());
        final int next = Integer.parseInt(watcher.changes.get(0).value().trim());
        assertEquals(IntStream.range(Math.max(0, next - keys), next).boxed().toList(),
                watcher.states.get(0).entries().stream()
                        .map(entry -> Integer.parseInt(entry.value().trim())).sorted().toList());
    }

    @Test
    void aWatchGoesOnFromAKeptVersionAndTellsTheStateForAnUnknownOne() {
        final Registration first = connection.watch("c/", watcher);
        connection.passSeconds(1);
        member.apply(KeyValue.put("c/1", "seen"));
        connection.passSeconds(1);
        first.close();
        member.apply(KeyValue.put("c/1", "missed"));
        member.apply(KeyValue.put("c/1", "last"));
        final RecordingWatcher resumed = new RecordingWatcher();
        final RecordingWatcher ofLostHistory = new RecordingWatcher();

        connection.watch("c/", watcher.changes.get(0).version(), resumed);
        connection.watch("c/", Long.MAX_VALUE, ofLostHistory);
        connection.passSeconds(1);

        assertEquals("[] [c/1 = missed, c/1 = last]", resumed.states + " " + resumed.changes);
        assertEquals("[c/1 = last]", ofLostHistory.states.get(0).entries().toString());
    }

    @Test
    void aWatchThatCannotBeginFailsWithTheReason() {
        IntStream.range(0, 9).forEach(i -> putNextOf(9));
        flood();
        connection.watch("k/", watcher);
        connection.passSeconds(2);
        assertEquals(List.of(), watcher.failures, "a burst ends no watch");

        connection.time.advance(20_000);
        connection.passSeconds(1);

        assertEquals(1, watcher.failures.size());
        assertTrue(watcher.failures.get(0).contains("change faster"));
    }

    @Test
    void aWatchThatHasBegunWarnsWhileItIsOutrunAndThenCatchesUp() {
        IntStream.range(0, 9).forEach(i -> putNextOf(9));
        connection.watch("k/", watcher);
        connection.passSeconds(2);

        flood();
        connection.passSeconds(1);
        connection.time.advance(20_000);
        connection.passSeconds(1);
        connection.beforeQuery = () -> {};
        connection.passSeconds(2);

        assertEquals(1, connection.time.warnings.size());
        assertEquals(10, watcher.states.get(1).entries().size());
    }

    @Test
    void aCallbackThatThrowsHidesNoOtherKeyAndOneThatClosesGetsNoFurtherKey() {
        final List<String> told = new ArrayList<>();
        final AtomicReference<Registration> watch = new AtomicReference<>();
        List.of("a", "b", "c").forEach(key -> member.apply(KeyValue.put(key, "")));
        watch.set(connection.watch("", change -> {
            told.add(change.key());
            if (told.size() == 1) {
                throw new LinkageError("as the test wants");
            }
            watch.get().close();
        }));

        connection.passSeconds(1);

        assertEquals(List.of("a", "b"), told);
    }

    @Test
    void aCallbackWaitsUntilAThreadCanBeStarted() {
        connection.time.hasThreads = false;
        connection.watch("", watcher);
        connection.passSeconds(5);

        connection.time.hasThreads = true;
        connection.passSeconds(1);

        assertEquals(1, watcher.states.size());
        assertEquals(1, connection.time.warnings.size());
    }

    @Test
    void anObserverIsNotCalledWithAnAnswerThatCameBeforeItsClose() {
        final List<Optional<Holder>> told = new ArrayList<>();
        final LockHolderWatch observation = new LockHolderWatch(connection, "l", told::add);
        connection.time.hasThreads = false;
        observation.start();
        connection.passSeconds(1);

        observation.close();
        connection.time.hasThreads = true;
        connection.passSeconds(1);

        assertEquals(List.of(), told);
    }

    @Test
    void keysThatAreNotUtf8StayApart() {
        member.apply(KeyValue.put(new byte[] {-2}, new byte[0]));
        member.apply(KeyValue.put(new byte[] {-1}, new byte[0]));
        connection.watch("", watcher);
        connection.passSeconds(1);

        member.coordinator.onNewHistory();
        member.apply(KeyValue.delete(new byte[] {-1}));
        connection.passSeconds(2);

        assertArrayEquals(new byte[] {-2}, watcher.states.get(1).entries().get(0).keyBytes());
        assertArrayEquals(new byte[] {-1}, watcher.states.get(1).removed().get(0).keyBytes());
    }
}
