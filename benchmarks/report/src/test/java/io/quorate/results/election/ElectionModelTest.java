package io.quorate.results.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionModelTest {
    @ParameterizedTest
    @CsvSource({"1, 0.0006", "10, 0.052", "20, 0.181"})
    void itGivesTheThesisThreeExamplesOfSplitVotes(final double latency, final double split) {
        final ElectionModel model = new ElectionModel(5, 4, 150, 250, 75, latency, 0);
        assertEquals(split, model.splitVote(), split / 50);
    }

    @ParameterizedTest
    @CsvSource({
        "3, 2, 12, 24, 0.05, 13.2", "3, 2, 12, 24, 1, 18.2", "3, 2, 50, 100, 1, 59.0",
        "3, 2, 150, 300, 0.05, 163", "5, 4, 12, 24, 0.05, 11.5", "5, 4, 150, 155, 1, 149",
        "5, 3, 150, 155, 1, 261",
    })
    void itsExpectationIsThatOfTheTable(final int nodes, final int survivors, final double min,
            final double max, final double latency, final double expected) {
        final ElectionModel model =
                new ElectionModel(nodes, survivors, min, max, min / 2, latency, 0);
        assertEquals(expected, model.expected(), expected / 100);
    }

    @ParameterizedTest
    @CsvSource({"0, 10", "50, 10", "1000, 1"})
    void underLoadEachCommandCountsAsAHeartbeat(final String rate, final double heartbeat) {
        assertEquals(new ElectionModel(3, 2, 50, 100, heartbeat, 0.05, 0), ElectionModel.of(Map.of(
                "election-timeout", "50ms..100ms", "heartbeat", "10ms",
                "election", "random", "rate", rate)).orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"fault, transfer", "detector, leader-check", "election, back-off",
        "detector.link, tcp", "cause, cold-start", "election-timeout, ''"})
    void whatIsNotDecidedByATimeoutHasNoModel(final String param, final String value) {
        final Map<String, String> params =
                new HashMap<>(Map.of("election-timeout", "50ms..100ms", "heartbeat", "10ms"));
        params.put(param, value);
        assertTrue(ElectionModel.of(params).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"3, 2, 50, 100, 1", "5, 4, 150, 250, 10", "5, 3, 150, 300, 5"})
    void drawnElectionsAgreeWithTheFormula(final int nodes, final int survivors,
            final double min, final double max, final double latency) {
        final ElectionModel model =
                new ElectionModel(nodes, survivors, min, max, min / 2, latency, 0);
        final double[] sample = model.sample(50_000, 7);
        assertEquals(model.expected(), Arrays.stream(sample).average().orElseThrow(),
                model.expected() / 30);
    }

    @ParameterizedTest
    @CsvSource({"3, 0, 475.3", "7, 0, 475.3", "5, 70, 685.3"})
    void aRankedElectionTakesTheShortestTimeoutAndThreeRoundTrips(final String nodes,
            final String roundTrip, final double expected) {
        assertEquals(expected, ElectionModel.of(Map.of("election-timeout", "500ms..1s",
                "heartbeat", "50ms", "election", "ranked", "nodes", nodes,
                "round-trip", roundTrip + "ms")).orElseThrow().expected(), 0.5);
    }

    @ParameterizedTest
    @CsvSource({"50, 0, false", "51, 0, true", "60, 30, false", "100, 30, true"})
    void thereIsNoModelWhereEveryVoteWouldSplit(final String max, final String roundTrip,
            final boolean hasModel) {
        assertEquals(hasModel, ElectionModel.of(Map.of("election-timeout", "50ms.." + max + "ms",
                "election", "random", "round-trip", roundTrip + "ms")).isPresent());
    }
}
