package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.benchmarks.rig.Member;
import io.quorate.benchmarks.rig.RigCustomizer;
import io.quorate.benchmarks.rig.Rigs;
import io.quorate.benchmarks.trial.ElectionTrial.Cause;
import io.quorate.node.NodeCounter;
import io.quorate.raft.Role;
import io.quorate.results.run.Measure;
import io.quorate.results.run.Trial;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
@Timeout(240)
class ElectionTrialTest {
    /** A busy host causes needless elections, and the suite rightly misses a trial among them. */
    static Trial firstMeasured(final RepeatableTrial steps) {
        for (int i = 0; i < 5; i++) {
            steps.prepare();
            steps.perform();
            final Trial trial = steps.recover().addTo(Trial.of("trial", Map.of(), i, 42));
            if (trial.isMeasured()) {
                return trial;
            }
        }
        throw new AssertionError("five trials in a row were missed");
    }

    @ParameterizedTest
    @EnumSource(Cause.class)
    void anElectionEndsWhenTheNewLeaderIsHeard(final Cause cause) {
        try (ClusterRig rig = Rigs.launch()) {
            final ElectionTrial election = new ElectionTrial(rig, cause, 42);
            for (int i = 0; i < 2; i++) {
                final Trial trial = firstMeasured(election);

                assertEquals(of(trial, Measure.ELECTION_NS), of(trial, Measure.DETECT_NS)
                        + of(trial, Measure.STAND_NS) + of(trial, Measure.VOTE_NS)
                        + of(trial, Measure.ANNOUNCE_NS));
                assertTrue(of(trial, Measure.ESTABLISH_NS) >= 0);
            }
        }
    }

    @Test
    void aCrashOfAMemberThatNoLongerLedHasNoTime() {
        try (ClusterRig rig = Rigs.launch()) {
            final ElectionTrial election = new ElectionTrial(rig, Cause.CRASH, 42);
            election.prepare();
            final Member victim = rig.leader();
            rig.strike(victim.id(), Fault.TRANSFER);
            rig.await("another leader", () -> rig.awaitLeader() != victim);

            election.perform();
            final Trial trial = election.recover().addTo(Trial.of("election", Map.of(), 0, 42));
            assertEquals(Set.of(Trial.MISSED), trial.flags());
            assertFalse(trial.isMeasured());
        }
    }

    @Test
    void aCrashDuringAPreVoteHasNoTime() {
        try (ClusterRig rig = ClusterRig.launch(Rigs.config("nodes", "5"),
                RigCustomizer.forFault(Fault.PARTITION))) {
            final ElectionTrial election = new ElectionTrial(rig, Cause.CRASH, 42);
            election.prepare();
            final Member early = rig.members().get(rig.awaitLeader().id() % 5);
            rig.strike(early.id(), Fault.PARTITION);
            rig.await("a pre-vote", () -> early.role() == Role.PRE_CANDIDATE);

            election.perform();
            rig.mend(early.id(), Fault.PARTITION);
            assertEquals(Map.of(), election.recover().times());
        }
    }

    @Execution(ExecutionMode.CONCURRENT)
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"leader-check", "phi", "rtt", "any(phi+leader-check)"})
    void aLeaderThatCrashesIsFoundOutByAnyDetector(final String detector) {
        try (ClusterRig rig = Rigs.electAtOnce(Rigs.launch("detector", detector,
                "heartbeat", "50ms", "election-timeout", "8s..8001ms",
                "check.timeout", "200ms"))) {
            final ElectionTrial election = new ElectionTrial(rig, Cause.CRASH, 42);
            final Trial trial = firstMeasured(election);

            assertTrue(of(trial, Measure.DETECT_NS) < 7_000_000_000L, "sooner than by a timeout");
        }
    }

    @Test
    void detectionEndsAtTheTimeThatTheFirstDetectorGives() {
        try (ClusterRig rig = Rigs.launch("detector", "leader-check", "check.timeout", "500ms",
                "check.retries", "2", "heartbeat", "200ms", "election-timeout", "2s..2500ms")) {
            final ElectionTrial election = new ElectionTrial(rig, Cause.CRASH, 42);
            election.prepare();
            final long fromNs = System.nanoTime();
            election.perform();
            rig.awaitLeader();
            final List<ElectionEvent> events = rig.eventsSince(fromNs);
            final ElectionEvent first = events.stream()
                    .filter(event -> event.kind() == ElectionEvent.Kind.SUSPECTS).findFirst()
                    .orElseThrow();

            assertEquals(rig.counter(first.member(), NodeCounter.LEADER_SUSPECTED_NS),
                    ElectionPhases.of(events, fromNs, System.nanoTime()).orElseThrow()
                            .suspectedNs());
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"none", "tcp"})
    void theVoteAndAnySignOfTheCrashTakeTheTimeOfALongLink(final String link) {
        try (ClusterRig rig = Rigs.launch("round-trip", "40ms", "detector.link", link, "transport",
                "aeron-udp", "heartbeat", "50ms", "election-timeout", "1s..2s")) {
            final ElectionTrial election = new ElectionTrial(rig, Cause.CRASH, 42);
            election.prepare();
            election.perform();
            final Trial trial = election.recover().addTo(Trial.of("election", Map.of(), 0, 42));

            assertTrue(of(trial, Measure.DETECT_NS) >= 20_000_000, trial.toString());
            assertTrue(of(trial, Measure.STAND_NS) + of(trial, Measure.VOTE_NS) >= 80_000_000,
                    "a pre-vote and a vote: " + trial);
        }
    }

    @Test
    void aRoundTripThatOutlastsATimeoutIsRefused() {
        assertEquals("the shortest election-timeout of 50ms must be above heartbeat=10ms plus"
                + " round-trip=50ms, or a leader steps down between two heartbeats: raise it",
                refusal("round-trip", "50ms"));
        assertEquals("check.timeout=30ms must be above round-trip=30ms, or every check fails:"
                + " raise it",
                refusal("round-trip", "30ms", "detector", "leader-check", "check.timeout", "30ms"));
    }

    private static String refusal(final String... params) {
        return assertThrows(IllegalArgumentException.class,
                () -> FailoverTrial.requireFailoverPossible(Rigs.config(params))).getMessage();
    }

    @Test
    void aCauseThatThereIsNotIsRefusedByName() {
        assertEquals("cause must be crash or cold-start, not 'boredom'",
                assertThrows(IllegalArgumentException.class, () -> Cause.ofLabel("boredom"))
                        .getMessage());
    }

    private static long of(final Trial trial, final Measure measure) {
        return trial.get(measure).orElseThrow();
    }
}
