package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.benchmarks.rig.RigCustomizer;
import io.quorate.benchmarks.rig.Rigs;
import io.quorate.node.NodeCounter;
import io.quorate.results.run.Measure;
import io.quorate.results.run.Trial;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
@Timeout(240)
class FailoverTrialTest {
    private static final List<Measure> PHASES = List.of(Measure.DETECT_NS, Measure.STAND_NS,
            Measure.VOTE_NS, Measure.ANNOUNCE_NS, Measure.ESTABLISH_NS, Measure.CLIENT_NS);

    @ParameterizedTest
    @ValueSource(strings = {"inline", "thread-per-node"})
    void thePhasesOfEachTrialAddUpToItsTime(final String threading) {
        try (ClusterRig rig = Rigs.launch("threading", threading)) {
            final FailoverTrial failover = new FailoverTrial(rig, Fault.CRASH, 1000, 42);
            for (int i = 0; i < 3; i++) {
                final Trial trial = run(failover);

                assertEquals(of(trial, Measure.FAILOVER_NS),
                        PHASES.stream().mapToLong(phase -> of(trial, phase)).sum());
                PHASES.forEach(phase -> assertTrue(of(trial, phase) >= 0, phase.column()));
                assertTrue(of(trial, Measure.ROUNDS) >= 1);
                assertEquals(0, of(trial, Measure.UNANSWERED), "what was lost is sent again");
                assertTrue(of(trial, Measure.ELECTION_NS) <= of(trial, Measure.FAILOVER_NS));
                assertTrue(limitNs(trial) >= 50_000_000, "of an election timeout: " + trial);
            }
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"pause", "partition", "one-way", "one-way-out", "disk-stall",
        "slow-node", "clock-step", "transfer", "lossy-link"})
    void anyFaultOfALeaderEndsInATimeThatItsPhasesAddUpTo(final String label) {
        final Fault fault = FailoverTrial.faultOf(label);
        final RigConfig config = Rigs.config("threading", "thread-per-node");
        try (ClusterRig rig = ClusterRig.launch(config, RigCustomizer.forFault(fault))) {
            final FailoverTrial failover = new FailoverTrial(rig, fault, 1000, 42);
            for (int i = 0; i < 2; i++) {
                final Trial trial = run(failover);

                assertEquals(of(trial, Measure.FAILOVER_NS),
                        PHASES.stream().mapToLong(phase -> of(trial, phase)).sum(), rig.toString());
                PHASES.forEach(phase -> assertTrue(of(trial, phase) >= 0, phase.column()));
                assertTrue(trial.get(Measure.LAST_HEARD_NS).isEmpty() || limitNs(trial) >= 0,
                        "whatever the clocks of the members say: " + trial);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "pause"})
    void aVictimThatNoLongerLeadsGivesAMissedTrialAndTheNextOneIsMeasured(final String label) {
        final Fault fault = FailoverTrial.faultOf(label);
        final RigConfig config = Rigs.config("election-timeout", "1s..1200ms");
        try (ClusterRig rig = ClusterRig.launch(config, RigCustomizer.forFault(fault))) {
            final FailoverTrial failover = new FailoverTrial(rig, fault, 1000, 42);
            failover.prepare();
            final Member victim = rig.leader();
            rig.strike(victim.id(), Fault.TRANSFER);
            rig.await("another leader", () -> rig.awaitLeader() != victim);

            failover.perform();
            assertEquals(Set.of(Trial.MISSED),
                    failover.recover().addTo(Trial.of("trial", Map.of(), 0, 42)).flags());
            assertTrue(of(run(failover), Measure.FAILOVER_NS) > 0);
        }
    }

    @Test
    void aTrialWaitsUntilTheMemberWhoseDiskHadStalledIsHealthyAgain() {
        final RigConfig config = Rigs.config("threading", "thread-per-node");
        try (ClusterRig rig = ClusterRig.launch(config, RigCustomizer.forFault(Fault.DISK_STALL))) {
            final FailoverTrial failover = new FailoverTrial(rig, Fault.DISK_STALL, 1000, 42);
            failover.prepare();
            final Member stalled = rig.leader();
            failover.perform();
            failover.recover();

            failover.prepare();
            assertEquals(0, stalled.counter(NodeCounter.HEALTH));
        }
    }

    @Test
    void withChecksEachTrialBeginsInANewTermSoThatAllFollowersCheckInStep() {
        try (ClusterRig rig = Rigs.launch("detector", "leader-check", "check.timeout", "200ms")) {
            final FailoverTrial failover = new FailoverTrial(rig, Fault.CRASH, 1000, 42);
            run(failover);
            final long termOfRestart = rig.awaitLeader().term();

            failover.prepare();
            assertTrue(rig.awaitLeader().term() > termOfRestart, rig.toString());
        }
    }

    /** From the old leader's last word to the winner until that one stood. */
    private static long limitNs(final Trial trial) {
        return of(trial, Measure.DETECT_NS) + of(trial, Measure.STAND_NS)
                - of(trial, Measure.LAST_HEARD_NS);
    }

    @Tag("long")
    @Test
    void onceItIsKnownWhatIsUsualATrialTellsWhenItIsSoAgain() {
        try (ClusterRig rig = Rigs.launch("threading", "thread-per-node")) {
            final FailoverTrial failover = new FailoverTrial(rig, Fault.CRASH, 5000, 42);
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            Trial trial = run(failover);
            while (trial.get(Measure.DRAIN_NS).isEmpty()) {
                assertTrue(System.nanoTime() - deadlineNs < 0, trial.toString());
                trial = run(failover);
            }

            assertTrue(of(trial, Measure.DRAIN_NS) >= 0, trial.toString());
            final Trial told = trial;
            assertEquals(of(told, Measure.FAILOVER_NS),
                    PHASES.stream().mapToLong(phase -> of(told, phase)).sum());
        }
    }

    /** Beyond 65,536 commands members purge their logs, and then need a snapshot to restart. */
    @Test
    @Tag("long")
    void trialsGoOnHoweverManyCommandsWereCommitted() {
        try (ClusterRig rig = Rigs.launch("payload", "512", "election-timeout", "500ms..1s")) {
            final FailoverTrial failover = new FailoverTrial(rig, Fault.CRASH, 1000, 42);
            while (rig.members().stream().anyMatch(member -> member.lowestIndex() <= 1)) {
                WarmupMode.COMMITS.warm(rig, failover);
            }

            run(failover);
            run(failover);

            assertTrue(rig.members().stream().allMatch(member -> member.snapshotIndex() > 0));
        }
    }

    @Test
    void aThreadCannotBeKilledAsAProcessIs() {
        final String message = assertThrows(IllegalArgumentException.class,
                () -> FailoverTrial.faultOf("kill9")).getMessage();

        assertTrue(message.startsWith("fault=kill9 needs processes"), message);
    }

    @Test
    void nobodySuspectsALeaderBeforeItsTimeoutHasRun() {
        try (ClusterRig rig = Rigs.launch("election-timeout", "1s..1200ms")) {
            final Trial trial = run(new FailoverTrial(rig, Fault.CRASH, 1000, 42));

            assertTrue(limitNs(trial) >= 1_000_000_000, trial.toString());
        }
    }

    @Test
    void aLostWriteIsAnErrorAndNotATime() {
        try (ClusterRig rig = Rigs.launch()) {
            final FailoverTrial failover = new FailoverTrial(rig, Fault.CRASH, 1000, 42);
            failover.prepare();
            failover.perform();
            failover.client().acknowledged().add(4711, 1);      // which nobody ever took

            final String message =
                    assertThrows(SafetyViolation.class, failover::recover).getMessage();
            assertTrue(message.startsWith("lost: command 4711 was acknowledged at index 1"),
                    message);
        }
    }

    @Test
    void aClusterThatOneCrashHaltsIsRefused() {
        try (ClusterRig rig = Rigs.launch("nodes", "1")) {
            assertThrows(IllegalArgumentException.class,
                    () -> new FailoverTrial(rig, Fault.CRASH, 1000, 42));
        }
    }

    private static Trial run(final FailoverTrial failover) {
        return ElectionTrialTest.firstMeasured(failover);
    }

    private static long of(final Trial trial, final Measure measure) {
        return trial.get(measure).orElseThrow();
    }
}
