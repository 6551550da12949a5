package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.options.Options;

class ParameterEffectsTest {
    @ParameterizedTest
    @CsvSource({"check.interval=5ms, leader-check", "phi.threshold=4 nodes=3, phi",
        "rtt.losses=2 check.retries=2, any(leader-check+rtt)", "nodes=3, election-timeout",
        "check.interval=5ms detector=phi, phi", "rtt.losses=2 check.interval=5ms, rtt",
        "phi.threshold=4 check.timeout=9ms, any(leader-check+phi)",
        "phi.threshold=4 check.interval=off, phi"})
    void aDetectorsParameterSelectsItUnlessOneIsNamed(final String given, final String detector) {
        assertEquals(List.of(detector), Planned.by("run failover " + given).setting("detector"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "FailoverTime -p detector=phi -p check.retries=2; check.retries has no effect in"
                + " FailoverTime.failover with detector=phi",
        "FailoverTime|CommitThroughput -p window=1; ''",
        "CommitThroughput -p storage=memory -p dir=x; dir has no effect in"
                + " CommitThroughput.commit with storage=memory",
        "FailoverTime -p detector=rtt -p check.interval=5ms; ''",
        "ElectionL -p cause=cold-start -p detector=phi -p detector.link=tcp; detector,"
                + " detector.link"
                + " have no effect in ElectionLatency.elect with cause=cold-start",
        "FailoverTime -p detector.link=tcp -p detector=phi; detector has no effect in"
                + " FailoverTime.failover after a crash, which detector.link=tcp reports at once",
        "FailoverTime -p detector.link=tcp -p detector=phi -p fault=pause; detector.link has no"
                + " effect in FailoverTime.failover with fault=pause",
        "CommitThroughput -p idle=spin; idle has no effect in CommitThroughput.commit with"
                + " threading=inline",
        "ElectionL -p election.max=1s; election.max has no effect in ElectionLatency.elect with"
                + " election=ranked",
        "DeployedFailover -p detector=phi -p fault=pause; ''",
        "DeployedCommits -p detector=phi; ''",
        "DeployedFailover -p heartbeat=5ms; heartbeat has no effect in DeployedFailover.failover"
                + " after a crash, which detector.link=tcp reports at once",
        "CommitThroughput -p nodes=1 -p round-trip=5ms; round-trip has no effect in"
                + " CommitThroughput.commit with nodes=1",
        "DeployedCommits -p nodes=1 -p links=loopback; ''",
        "DeployedCommits -p nodes=1 -p network=one-rack; " + PlannedNetwork.LABORATORY,
        "CatchUp -p behind=5000; behind has no effect in CatchUp.baseline, whose timed part does"
                + " not depend on that",
        "FailoverTime -p detector=any(phi+leader-check) -p check.retries=2; ''"})
    void aParameterWithoutEffectIsNamedWithTheReason(final String typed, final String note) {
        final String[] words = typed.split(" ", -1);

        assertEquals(note, String.join("\n", ParameterEffects.notes(
                Planned.asTyped(words),
                JmhLauncher.params(List.of(words)))));
    }

    @Test
    void aComparedCheckIntervalReachesFailoversAndCommitsAndTheOtherSideHasNoChecks() {
        final Planned plan = Planned.by("compare check.interval=20ms nodes=3 --seed 7");

        assertEquals(List.of("leader-check", "leader-check", "election-timeout",
                "election-timeout"),
                plan.setting("detector"));
        assertEquals(List.of("20ms", "20ms"), plan.setting("check.interval").subList(0, 2));
        assertEquals(List.of("7", "7", "7", "7"), plan.parameter("seed"));
    }

    @Test
    void everyKeyOfEveryPresetOfAClusterReachesAFailover() {
        for (final String name : ParameterPreset.NAMES) {
            assertEquals(List.of(), Planned.by("run failover --config " + name).notes(), name);
        }
    }

    @ParameterizedTest
    @CsvSource({"DeployedCommits -jvmArgsAppend -Xint, only to the client", "Crc -opi 2, -opi",
        "DeployedCommits -prof gc, only to the client", "DeployedCommits, []", "Crc -prof gc, []"})
    void anOptionOfJmhThatMissesTheMembersOrRescalesARateIsNamed(final String words,
            final String note) {
        final Options typed = JmhLauncher.parse(words.split(" ", -1));

        assertTrue(ParameterEffects.notesOnOptions(Planned.asTyped(words.split(" ", -1)), typed)
                .toString().contains(note));
    }
}
