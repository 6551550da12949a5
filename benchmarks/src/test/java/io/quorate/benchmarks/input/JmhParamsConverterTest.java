package io.quorate.benchmarks.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.run.Parameters;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JmhParamsConverterTest {
    @Test
    void eachSettingInForceIsAParameterOfItsOwn() {
        final Map<String, String> params = JmhParamsConverter.of(
                "io.quorate.benchmarks.FailoverTimeBenchmark.failover",
                Map.of("roundTrip", "1000ms", "settings",
                        "heartbeat=20ms check.interval=1heartbeat"));

        assertEquals("check.interval=20ms check.retries=3 check.timeout=30ms detector=leader-check"
                + " detector.link=none durability=page-cache election=ranked"
                + " election-timeout=500ms..1s heartbeat=20ms round-trip=1s storage=chronicle"
                + " threading=thread-per-node transport=aeron-udp", Parameters.text(params));
    }

    @Test
    void theParametersOfAnotherProjectStayAsTheyAre() {
        final Map<String, String> params = Map.of("roundTrip", "1000ms", "settings", "a=b c");

        assertEquals(params, JmhParamsConverter.of("org.example.Their.method", params));
    }

    @ParameterizedTest
    @ValueSource(strings = {"dir", "cluster"})
    void twoPathsWithBlanksGiveTwoNamesThatALogMayHave(final String key) {
        final String one = JmhParamsConverter.name("commit", Map.of(key, "/disk one/ü"));

        assertNotEquals(one, JmhParamsConverter.name("commit", Map.of(key, "/disk two/ü")));
        assertTrue(one.matches("commit_" + key + "=[0-9a-f]{6}"), one);
    }
}
