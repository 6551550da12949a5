package io.quorate.benchmarks.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.CommitThroughputBenchmark;
import io.quorate.results.run.Spellings;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.annotations.Param;

class JmhParamsConverterTest {
    /** A temporary file's name is the longest that is made of it. */
    private static final int LONGEST = 255 - ".hgrm.next".length();

    @Test
    void aNameLeavesOutWhatSaysNoMoreThanItsAbsence() {
        assertEquals("commit_nodes=3",
                JmhParamsConverter.name("commit", Map.of("nodes", "3", "dir", "",
                        "client", "in-process", "roundTripMs", "0", "breakers", "off")));
        assertEquals("commit_cluster=far-away.properties",
                JmhParamsConverter.name("commit", Map.of("cluster", "far/away.properties")));
        assertEquals("commit_client=network",
                JmhParamsConverter.name("commit", Map.of("client", "network")));
    }

    @Test
    void theNameOfACommitBenchmarkIsOneThatFileSystemsTake() {
        final Map<String, String> params = new TreeMap<>();
        for (final Field field : CommitThroughputBenchmark.class.getFields()) {
            if (field.isAnnotationPresent(Param.class)) {
                params.put(field.getName(), Arrays.stream(field.getAnnotation(Param.class).value())
                        .reduce("", (a, b) -> a.length() > b.length() ? a : b));
            }
        }
        params.putAll(Map.of("payload", "1048576", "window", "32768", "heartbeatMs", "1000",
                "electionTimeoutMinMs", "10000", "electionTimeoutMaxMs", "20000",
                "dir", "/mnt/a disk/with a long name", "client", "network", "seed", "1234567890"));
        final int length = JmhParamsConverter.name("commit", Spellings.unpacked(params)).length();
        assertTrue(length <= LONGEST, length + " characters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dir", "cluster"})
    void twoPathsWithBlanksGiveTwoNamesThatALogMayHave(final String key) {
        final String one = JmhParamsConverter.name("commit", Map.of(key, "/disk one/ü"));

        assertNotEquals(one, JmhParamsConverter.name("commit", Map.of(key, "/disk two/ü")));
        assertTrue(one.matches("commit_" + key + "=[0-9a-f]{6}"), one);
    }
}
