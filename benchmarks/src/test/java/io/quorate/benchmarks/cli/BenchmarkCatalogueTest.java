package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BenchmarkCatalogueTest {
    @Test
    void whatHoldsForARunIsWhatAllItsBenchmarksShare() {
        final SortedMap<String, List<String>> floor = new TreeMap<>(Map.of(
                "payload", List.of("32"), "transport", List.of("aeron-udp"),
                "window", List.of("1", "64")));
        final SortedMap<String, List<String>> commit = new TreeMap<>(Map.of(
                "payload", List.of("32"), "transport", List.of("aeron-ipc"),
                "window", List.of("1", "64"), "durability", List.of("fsync")));

        assertEquals(Map.of("payload", "32"), BenchmarkCatalogue.common(List.of(floor, commit)));
    }

    @Test
    void severalValuesOfSeveralParametersMultiply() {
        final List<Map<String, String>> combinations =
                BenchmarkCatalogue.combinations(new TreeMap<>(Map.of(
                        "nodes", List.of("3"), "window", List.of("1", "64"), "payload",
                        List.of("32", "1024"))));

        assertEquals(4, combinations.size());
        assertEquals(Map.of("nodes", "3", "window", "1", "payload", "32"), combinations.get(0));
    }

    @Test
    void whatIsTypedTakesThePlaceOfDefaults() {
        assertEquals(List.of("5 3", "7 3"), Planned.asTyped("FailoverTime", "-p", "heartbeatMs=5,7")
                .stream().map(BenchmarkCase::params)
                .map(params -> params.get("heartbeatMs") + " " + params.get("nodes")).toList());
    }
}
