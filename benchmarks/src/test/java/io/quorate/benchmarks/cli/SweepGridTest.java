package io.quorate.benchmarks.cli;

import static io.quorate.detector.ElectionSettings.Kind.RANDOM;
import static io.quorate.detector.ElectionSettings.Kind.RANKED;
import static io.quorate.results.election.LeaderChecks.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.election.LeaderChecks;
import io.quorate.results.network.Network;
import io.quorate.server.cli.BadInputException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepGridTest {
    @Test
    void everyCombinationIsAPointAndTheLongestTimeoutIsTwiceTheShortest() {
        final List<SweepPoint> points =
                new SweepGrid(List.of("heartbeat=5,10ms", "timeout=50,100", "nodes=5"))
                        .points();

        assertEquals(8, points.size());
        assertTrue(points.contains(new SweepPoint(5, 10, 100, 200, 0, NONE)));
    }

    @Test
    void anIdleClusterAndOneUnderLoadStandSideBySide() {
        final List<SweepPoint> points =
                new SweepGrid(List.of("heartbeat=10", "timeout=50")).points();

        assertEquals(List.of(0, 1000), points.stream().map(SweepPoint::rate).toList());
        assertEquals(List.of(10.0, 1.0),
                points.stream().map(point -> point.virtual().heartbeatNs() / 1e6).toList());
    }

    @Test
    void whatCannotRunSaysWhy() {
        final List<SweepPoint> points =
                new SweepGrid(List.of("heartbeat=50,100", "timeout=50")).points();

        assertTrue(points.stream().allMatch(point -> point.obstacle(true).contains("above")));
        assertFalse(new SweepPoint(3, 10, 50, 50, 0, NONE).obstacle(true).isEmpty());
        assertTrue(new SweepPoint(3, 10, 50, 51, 0, NONE).obstacle(true).isEmpty());
    }

    @Test
    void theSameGridHasTheSameFolder() {
        assertEquals(new SweepGrid(List.of("heartbeat=5", "timeout=50")).name(),
                new SweepGrid(List.of("electionTimeoutMinMs=50", "heartbeatMs=5")).name());
    }

    @Test
    void aNetworkHasItsOwnFolderAndRulesOutTimeoutsWithinItsRoundTrip() {
        final List<String> words = List.of("timeout=80,100", "rate=0");
        final SweepGrid grid = new SweepGrid(words, Network.NONE.withRoundTripMs(70), RANKED);

        assertNotEquals(new SweepGrid(words, Network.NONE.withRoundTripMs(71), RANKED).name(),
                grid.name());
        assertNotEquals(new SweepGrid(words, Network.NONE.withRoundTripMs(70), RANDOM).name(),
                grid.name());
        assertEquals(List.of("the timeout must be above the heartbeat plus roundTripMs=70", ""),
                grid.points().stream().map(point -> point.obstacle(true)).toList());
    }

    @Test
    void aVeryLargeGridStillHasAFolderOfItsOwn() {
        final String many = IntStream.range(100, 200).mapToObj(ms -> "" + ms)
                .collect(Collectors.joining(",", "timeout=", ""));
        assertEquals(250, new SweepGrid(List.of(many)).name().length());
        assertNotEquals(new SweepGrid(List.of(many)).name(),
                new SweepGrid(List.of(many, "nodes=5")).name());
    }

    @Test
    void anIntervalOfZeroIsOneCellWithoutChecks() {
        assertEquals(List.of(NONE, new LeaderChecks(50, 30, 1), new LeaderChecks(50, 30, 2)),
                new SweepGrid(List.of("checkIntervalMs=0,50", "checkRetries=1,2", "rate=0"))
                        .points().stream().map(SweepPoint::checks).toList());
    }

    @Test
    void anyKeyOfTheChecksSelectsThemAndTheLoadLeavesTheirHeartbeatAlone() {
        final SweepPoint point =
                new SweepGrid(List.of("checkTimeoutMs=20", "rate=1000")).points().get(0);
        assertEquals(new LeaderChecks(10, 20, 3), point.checks());
        assertEquals(10_000_000, point.virtual().heartbeatNs());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "timeouts=50   | did you mean timeout?",
        "heartbeat     | needs whole numbers from 1",
        "heartbeat=0   | needs whole numbers from 1",
        "heartbeat=5;6 | needs whole numbers from 1",
    })
    void whatIsNotUnderstoodIsNamed(final String word, final String why) {
        final String said = assertThrows(BadInputException.class,
                () -> new SweepGrid(List.of(word))).getMessage();
        assertTrue(said.contains(why), said);
    }
}
