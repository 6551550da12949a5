package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A set or map behaves after a snapshot as it did before, or the snapshot is refused. */
class SnapshotOrderTest {
    enum Size {
        SMALL, LARGE
    }

    record Saved(Map<Long, String> jobs, List<Set<Size>> sizes) {
    }

    private static Saved restored(final Saved saved, final Encoding encoding) throws Exception {
        return (Saved) Codec.records().decode(
                RecordCodec.encode(Codec.records(), encoding, saved, Saved.class), Saved.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 300})
    void whatWasSortedGoesOnSorting(final int jobs) throws Exception {
        final Saved saved = new Saved(new TreeMap<>(), List.of(EnumSet.of(Size.LARGE)));
        LongStream.range(0, jobs).forEach(due -> saved.jobs.put(20 + due, "ship"));

        final Saved restored = restored(saved, Encoding.SNAPSHOT);

        assertEquals(saved, restored);
        restored.jobs.putAll(new TreeMap<>(Map.of(999L, "archive")));
        restored.jobs.put(10L, "charge");
        restored.sizes.getFirst().add(Size.SMALL);
        assertEquals("charge", restored.jobs.values().iterator().next());
        assertEquals(List.of(Size.SMALL, Size.LARGE), List.copyOf(restored.sizes.getFirst()));
    }

    @Test
    void aWrapperDoesNotHideThatAMapIsSorted() throws Exception {
        assertInstanceOf(TreeMap.class, restored(new Saved(
                Collections.synchronizedMap(new TreeMap<>()), List.of()), Encoding.SNAPSHOT).jobs);
    }

    @Test
    void aCommandIsDecodedAsTheLastReleaseDoes() throws Exception {
        assertInstanceOf(LinkedHashMap.class,
                restored(new Saved(new TreeMap<>(), List.of()), Encoding.COMPLETE).jobs);
    }

    static Stream<Map<Long, String>> mapsWithRulesOfTheirOwn() {
        return Stream.of(new TreeMap<>(Comparator.reverseOrder()),
                new TreeMap<Long, String>().descendingMap(),
                Collections.unmodifiableMap(new TreeMap<Long, String>(Comparator.reverseOrder())),
                Collections.synchronizedMap(new LinkedHashMap<>(4, 1, true)),
                new LinkedHashMap<>(4, 1, true), new IdentityHashMap<>());
    }

    @ParameterizedTest
    @MethodSource("mapsWithRulesOfTheirOwn")
    void aMapThatCannotComeBackAsItWasIsRefused(final Map<Long, String> jobs) {
        final String message = assertThrows(CodecException.class,
                () -> restored(new Saved(jobs, List.of()), Encoding.SNAPSHOT)).getMessage();

        assertTrue(message.contains("Saved.jobs") && message.contains("store a copy"), message);
    }
}
