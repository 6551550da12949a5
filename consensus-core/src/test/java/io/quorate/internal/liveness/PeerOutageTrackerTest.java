package io.quorate.internal.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerOutageTrackerTest {
    private final Logger logger = Logger.getLogger("io.quorate.node");

    @AfterEach
    void close() {
        logger.setFilter(null);
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "100, 1"})
    void onlyAPeerThatKeepsSendingIsTakenForOneBehindAFirewall(final int heard,
            final int warnings) {
        final List<String> lines = new CopyOnWriteArrayList<>();
        logger.setFilter(line -> !lines.add(line.getMessage()));
        final PeerOutageTracker outage = new PeerOutageTracker(2).begin(true);

        for (int refusal = 1; refusal <= 100; refusal++) {
            outage.onRefused("walled:1");
            outage.report(refusal);
            if (refusal <= heard) {
                outage.onHeard();
            }
        }

        assertEquals(warnings, lines.stream().filter(line -> line.contains("walled:1")).count());
    }
}
