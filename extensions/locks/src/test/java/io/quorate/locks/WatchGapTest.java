package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Resumed watches that have missed the removal of a key, in virtual time. */
class WatchGapTest {
    private final Member member = new Member(new KeyValueStore());
    private final DirectConnection connection = new DirectConnection(member);
    private final List<Change> earlier = new ArrayList<>();
    private final List<Change> later = new ArrayList<>();

    @BeforeEach
    void watchAndClose() {
        member.apply(KeyValue.put("k/gone", "1"));
        member.apply(KeyValue.put("k/kept", "1"));
        try (Watch _ = connection.watch("k/", earlier::add)) {
            connection.passSeconds(1);
        }
    }

    @AfterEach
    void close() throws Exception {
        member.coordinator.close();
    }

    private void deleteAndForget() {
        member.apply(KeyValue.delete("k/gone"));
        IntStream.range(0, 25)
                .forEach(_ -> member.apply(KeyValue.put("k/kept", "x".repeat(200_000))));
    }

    private void assertFails(final Watch watch) {
        connection.passSeconds(2);
        assertTrue(watch.failure().getNow("none").contains("it has missed changes"));
        assertEquals(List.of(), later);
    }

    @Test
    void aWatchThatCannotResumeFails() {
        deleteAndForget();

        assertFails(connection.watch("k/", earlier.getLast().version(), later::add));
    }

    @Test
    void aResumedWatchThatFallsBehindLaterFailsToo() {
        final Watch watch = connection.watch("k/", earlier.getLast().version(), later::add);
        connection.passSeconds(2);
        assertFalse(watch.failure().isDone());

        deleteAndForget();

        assertFails(watch);
    }

    @Test
    void aWatchDoesNotResumeFromTheMiddleOfAState() {
        member.apply(KeyValue.delete("k/gone"));

        assertFails(connection.watch("k/", earlier.getFirst().version(), later::add));
    }

    @Test
    void aWatcherThatHandlesAStateGetsOneInstead() {
        deleteAndForget();

        for (final Change from : earlier) {
            final RecordingWatcher watcher = new RecordingWatcher();
            final Watch watch = connection.watch("k/", from.version(), watcher);
            connection.passSeconds(2);
            watch.close();

            assertEquals(List.of("k/kept"),
                    watcher.states.getFirst().entries().stream().map(Change::key).toList());
            assertFalse(watch.failure().isDone());
        }
    }
}
