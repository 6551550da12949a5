package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.quorate.node.AdmissionLimits;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.Transport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class RigResourcesTest {
    @Test
    void longLinksAndBreakersGoTogether() {
        try (RigResources both = resources("round-trip", "10ms", "breaker.heap", "95");
                Transport transport = both.transport(1)) {
            assertInstanceOf(ForwardingTransport.class, transport);
            assertEquals(AdmissionLimits.usual(), both.ingress().admission());
        }
    }

    @Test
    void whatABenchmarkDoesNotHaveIsShortAndOff() {
        try (RigResources none = resources(); Transport transport = none.transport(1)) {
            assertFalse(transport instanceof ForwardingTransport);
            assertEquals(AdmissionLimits.off(), none.ingress().admission());
        }
    }

    private static RigResources resources(final String... params) {
        return new RigResources(Rigs.config(params), RigCustomizer.BARE);
    }
}
