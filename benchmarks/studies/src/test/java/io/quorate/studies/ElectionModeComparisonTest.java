package io.quorate.studies;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.virtual.ElectionStatistics;
import io.quorate.detector.ElectionSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class ElectionModeComparisonTest {
    private final ElectionModeComparison modes = new ElectionModeComparison(200, 1, 42, line -> {});

    @ParameterizedTest
    @CsvSource({"one-rack, 3", "one-rack, 7", "three-regions, 3", "three-regions, 7"})
    void rankedIsFasterAtTheMedianAndInTheTailDespiteLoss(final String network, final int nodes) {
        final ElectionStatistics random = modes.times(ElectionSettings.RANDOM, network, 1, nodes);
        final ElectionStatistics ranked = modes.times(ElectionSettings.RANKED, network, 1, nodes);

        assertTrue(ranked.median() < random.median() && ranked.p99() < random.p99(),
                ranked + " against " + random);
    }

    @Test
    @Tag("long")
    void thePriceIsShownForEachRowOfRandom() {
        assertEquals(4, modes.price().toString().lines().filter(row -> row.contains("random"))
                .count());
    }
}
