package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.input.ParameterLabels;
import io.quorate.detector.DetectorKind;
import io.quorate.node.IngressConfig;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RigConfigTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "nodes=0                        | nodes must be 1 to 7, not 0",
        "nodes=8                        | nodes must be 1 to 7, not 8",
        "nodes=three                    | nodes must be a whole number, not 'three'",
        "observers=11                   | observers must be 0 to 10, not 11",
        "heartbeat=0                  | heartbeat = 0 is out of range",
        "heartbeat=50ms                 | heartbeat = 50ms must be shorter than election-timeout",
        "election-timeout=50ms..49ms    | election-timeout = 50ms..49ms must be MIN..MAX",
        "transport=udp                  | transport must be loopback, aeron-ipc, aeron-udp or tcp",
        "storage=rocks                  | storage must be memory, mapped or chronicle, not 'rocks'",
        "storage=memory                 | durability = page-cache is not possible with storage",
        "storage=memory durability=fsync| durability = fsync is not possible with storage",
        "durability=memory              | storage=chronicle does not support durability=memory:"
                + " set",
        "durability=sometimes           | durability = sometimes must be memory or page-cache",
        "threading=green                | threading = green must be",
        "detector=fixed                 | detector = fixed must be election-timeout, leader-check",
        "detector=any(phi+phi)          | detector = any(phi+phi) must name each detector once",
        "election=never                 | election = never must be random or back-off",
        "check.retries=0                 | check.retries = 0 is out of range",
        "phi.threshold=17                | phi.threshold = 17 is out of range",
        "payload=7                      | payload must be 8 to 1048576, not 7",
        "detector.link=tcp transport=aeron-ipc | detector.link=tcp needs members with addresses",
        "round-trip=-1                  | round-trip must be whole milliseconds from 0 to 1s",
        "window=0                       | window must be 1 to 32768, not 0",
    })
    void whatContradictsItselfIsRefusedInOneSentence(final String typed, final String sentence) {
        final String message = assertThrows(IllegalArgumentException.class,
                () -> RigConfig.of(params(typed))).getMessage();

        assertTrue(message.startsWith(sentence), message);
        assertEquals(1, message.lines().count(), message);
    }

    @Test
    void theDefaultsAreARealClusterOnRealParts() {
        final RigConfig config = RigConfig.of(Map.of());

        assertEquals(3, config.nodes());
        assertEquals("aeron-udp", config.transport());
        assertEquals("chronicle", config.storage());
        assertEquals("page-cache", config.durability().label());
        assertFalse(config.hasLinks());
        assertEquals(IngressConfig.of(32, 0), config.member().ingress());
        assertTrue(config.network().isNone());
    }

    private static Map<String, String> params(final String typed) {
        final Map<String, String> params = new TreeMap<>();
        Stream.of(typed.split(" ")).map(pair -> pair.split("="))
                .forEach(pair -> params.put(pair[0], pair[1]));
        return params;
    }

    @Test
    void aLabelThatIsNotOneOfTheChoicesIsRefused() {
        assertEquals("client must be in-process or network, not 'remote'",
                assertThrows(IllegalArgumentException.class,
                        () -> ParameterLabels.require("client", "remote", "in-process", "network"))
                        .getMessage());
    }

    @ParameterizedTest
    @CsvSource({"leader-check, ELECTION_TIMEOUT", "rtt, ELECTION_TIMEOUT",
        "any(leader-check+phi), PHI"})
    void aCheckIntervalOfZeroLeavesTheDetectorsThatSendNoChecks(final String named,
            final DetectorKind left) {
        assertEquals(List.of(left), RigConfig.of(params("check.interval=0 detector=" + named))
                .timing().detection().detector().kinds());
    }
}
