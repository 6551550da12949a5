package io.quorate.results.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerSpellingsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "heartbeatMs=0.5 electionTimeoutMinMs=500 electionTimeoutMaxMs=1000 checkIntervalMs=10"
                + " checkRetries=3 detector=election-timeout | check.interval=off"
                + " detector=election-timeout election-timeout=500ms..1s heartbeat=500us",
        "heartbeatMs=50 settings=heartbeat=5ms evidence=connection roundTripMs=70 |"
                + " check.interval=off detector=election-timeout detector.link=tcp heartbeat=5ms"
                + " round-trip=70ms",
        "driver=own-thread clientTransport=same | transport.aeron.threading=shared"})
    void anEarlierRunIsReadInTodaysWordsAndWithoutIdleSettings(final String recorded,
            final String today) {
        assertEquals(today,
                Parameters.text(EarlierRuns.params(Runs.FAILOVER, Parameters.parse(recorded))));
        assertEquals(today,
                Parameters.text(EarlierRuns.params(Runs.FAILOVER, Parameters.parse(today))));
    }

    @Test
    void theCellsOfASweepKeepTheirEstimates(@TempDir final Path folder) throws IOException {
        Files.writeString(folder.resolve("cells.csv"), """
                mode,nodes,heartbeat_ms,timeout_min_ms,timeout_max_ms,n,forks,p50_ms
                sim,3,10,50,100,2000,5,45.5
                """);

        final Figure median = EarlierRuns.sweep(folder).getFirst();

        assertEquals(45.5e6, median.value().estimate(), 1);
        assertEquals("50ms..100ms", median.params().get("election-timeout"));
    }
}
