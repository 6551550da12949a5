package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.Durability;
import io.quorate.results.Links;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PeerResultTablesTest {
    private static final ForkPlan PLAN =
            new ForkPlan(Durability.PAGE_CACHE, List.of(32), List.of(64), 1, 1, 2, 7);

    private final Map<PeerKind, List<ForkResult>> results = new TreeMap<>();

    @Test
    void figuresAreGeometricMeansOfTheForksWithTheirIntervalAndShare() {
        results.put(PeerKind.QUORATE, forks(PeerKind.QUORATE, 2_000_000, 1_600_000, 2_500_000));
        results.put(PeerKind.AERON_CLUSTER, List.of(fork(PeerKind.AERON_CLUSTER, 250_000)));

        assertTrue(row("aeron-cluster").matches(
                ".*  network  loopback\\s+250\\.0k\\s+one fork\\s+0\\.125 .*"));
        assertTrue(row("quorate").matches(
                ".* network  loopback\\s+2\\.000M\\s+1\\.149M \\.\\. 3\\.482M\\s+1\\.00 .*"),
                row("quorate"));
        assertFalse(tables().hasErrors());
    }

    @Test
    void aPeerWithAnErrorInOneForkHasNoNumberAtAll() {
        final ForkResult bad = fork(PeerKind.AERON_CLUSTER, 300_000);
        bad.onLine(MeasurementForkMain.MARK + MeasurementForkMain.ERROR
                + MeasurementForkMain.COMMITS + "threads lost: 5 commands");
        results.put(PeerKind.AERON_CLUSTER, List.of(fork(PeerKind.AERON_CLUSTER, 250_000), bad));

        assertTrue(row("aeron-cluster").endsWith("ERROR"), tables().text());
        assertFalse(tables().text().contains("250"), tables().text());
        assertTrue(tables().text().contains(
                "aeron-cluster: ERROR in commits, threads: lost: 5 commands"));
        assertTrue(tables().hasErrors());
        assertFalse(tables().hasCommits());
    }

    @Test
    void aMedianOfFailoversNeedsFiveOfThem() {
        results.put(PeerKind.QUORATE, List.of(failovers(500, 600, 700), failovers(510, 900)));
        results.put(PeerKind.AERON_CLUSTER, List.of(failovers(1_000)));

        final String text = tables().text().replaceAll(" +", " ");
        assertTrue(text.contains("quorate common 50 500 5 500.0 650.4 233.5 .. 1812 900.0 1.00\n"),
                text);
        assertTrue(text.contains("aeron-cluster common 50 500 1 1000 - - 1000 -\n"), text);
        assertTrue(text.contains("aeron-cluster lowest 10 200 1 100.0 - - 100.0 -\n"), text);
    }

    @Test
    void failoversAreHeldAgainstTheBestPeersAtEachSetting() {
        results.put(PeerKind.QUORATE, List.of(failovers(100, 100, 100), failovers(100, 100)));
        results.put(PeerKind.AERON_CLUSTER,
                List.of(failovers(1_000, 1_000, 1_000), failovers(1_000, 1_000)));
        results.put(PeerKind.ZOOKEEPER, List.of(
                failovers(ElectionTimingPreset.COMMON, 500, 500, 500),
                failovers(ElectionTimingPreset.COMMON, 500, 500),
                failovers(ElectionTimingPreset.LOWEST, 15, 15, 15),
                failovers(ElectionTimingPreset.LOWEST, 15, 15)));

        final String text = tables().text().replaceAll(" +", " ");
        assertTrue(text.contains("failover by the best peer's, common <= 0.500 0.200"
                + " 0.200 .. 0.200 met\n"), text);
        assertTrue(text.contains("failover by the best peer's, lowest <= 0.500 0.667"
                + " 0.667 .. 0.667 missed\n"), text);
    }

    @Test
    void anErrorAtOneSettingLeavesTheOther() {
        final ForkResult fork = failovers(1_000);
        fork.onLine(MeasurementForkMain.MARK + MeasurementForkMain.ERROR
                + MeasurementForkMain.FAILOVER + "lowest waited 60 s in vain");
        results.put(PeerKind.AERON_CLUSTER, List.of(fork));

        final String text = tables().text().replaceAll(" +", " ");
        assertTrue(text.contains("aeron-cluster common 50 500 1 1000 - - 1000 -\n"), text);
        assertTrue(text.contains("aeron-cluster lowest 10 200 ERROR\n"), text);
        assertTrue(text.contains(
                "aeron-cluster: ERROR in failovers, lowest: waited 60 s in vain\n"), text);
        assertTrue(tables().hasErrors());
    }

    @Test
    void quorateIsHeldAgainstTheBestPeerThatIsUsedInTheSameWay() {
        results.put(PeerKind.QUORATE, List.of(fork(PeerKind.QUORATE, 1_000_000)));
        results.put(PeerKind.AERON_CLUSTER, List.of(fork(PeerKind.AERON_CLUSTER, 250_000)));
        results.put(PeerKind.RATIS, List.of(fork(PeerKind.RATIS, 800_000)));
        results.put(PeerKind.SOFAJRAFT, List.of(fork(PeerKind.SOFAJRAFT, 9_000_000)));

        assertTrue(tables().text().replaceAll(" +", " ").contains("commits/s by the best peer's,"
                + " 32 B, window 64, network >= 2.00 1.25 one fork open\n"), tables().text());
    }

    @Test
    void aBarIsOpenWhileItsIntervalHoldsTheBound() {
        results.put(PeerKind.QUORATE, forks(PeerKind.QUORATE, 1_000_000, 1_100_000, 900_000));
        results.put(PeerKind.AERON_CLUSTER,
                forks(PeerKind.AERON_CLUSTER, 500_000, 450_000, 540_000));
        assertEquals("open", verdict());

        results.put(PeerKind.AERON_CLUSTER,
                forks(PeerKind.AERON_CLUSTER, 250_000, 240_000, 260_000));
        assertEquals("met", verdict());

        results.put(PeerKind.AERON_CLUSTER,
                forks(PeerKind.AERON_CLUSTER, 900_000, 910_000, 890_000));
        assertEquals("missed", verdict());
    }

    private String verdict() {
        final String bar = tables().text().lines().filter(line -> line.startsWith("commits/s by"))
                .findFirst().orElseThrow();
        return bar.substring(bar.lastIndexOf(' ') + 1);
    }

    private static List<ForkResult> forks(final PeerKind kind, final double... perSecond) {
        return Arrays.stream(perSecond).mapToObj(rate -> fork(kind, rate)).toList();
    }

    @Test
    void theFastestLayoutIsShownAndTheOthersAreKept() {
        final ForkResult fork = fork("threads", 300_000);
        for (final String line : fork("one-thread", 500_000).told()) {
            fork.onLine(line);
        }
        results.put(PeerKind.AERON_CLUSTER, List.of(fork));

        assertTrue(row("aeron-cluster").matches(".* 500\\.0k .* one-thread"),
                row("aeron-cluster"));
        final String layouts = tables().layouts().toString().replaceAll(" +", " ");
        assertTrue(layouts.contains("aeron-cluster threads 300.0k"), layouts);
        assertTrue(layouts.contains("aeron-cluster one-thread 500.0k"), layouts);
    }

    @Test
    void theNoiseOfABusyMachineIsToldInWords() {
        final ForkResult fork = fork(PeerKind.QUORATE, 300_000);
        fork.onLine(MeasurementForkMain.MARK + MeasurementForkMain.OTHERS + "0.02");
        results.put(PeerKind.QUORATE, List.of(fork));
        assertTrue(tables().text().contains(
                "noise: other work took less than 5 % of the processors\n"), tables().text());

        fork.onLine(MeasurementForkMain.MARK + MeasurementForkMain.OTHERS + "0.4");
        assertTrue(tables().text().contains("noise: other work took 2 % of the processors at the"
                + " median and up to 40 %: "), tables().text());
    }

    @Test
    void eachDeployedVariantIsShownRelativeToAeronClusterRoundByRound() {
        final PeerKind keys = PeerKind.of("quorate-deployed-keys");
        results.put(PeerKind.QUORATE_DEPLOYED, forks(keys, 500, 1000, 500, 1000, 750));
        results.put(keys, forks(keys, 350, 700, 350, 700, 525));
        results.put(PeerKind.AERON_CLUSTER_DEPLOYED,
                forks(PeerKind.AERON_CLUSTER_DEPLOYED, 200, 400, 200, 400, 300));

        final String text = tables().text().replaceAll(" +", " ");
        for (final String line : List.of("quorate-deployed 32 64 2.50 2.50 .. 2.50 1.00",
                "quorate-deployed-keys 32 64 1.75 1.75 .. 1.75 1.00",
                "Aeron Cluster, 32 B, window 64 >= 2.00 2.50 2.50 .. 2.50 met",
                "p99 relative to Aeron Cluster, 32 B, window 64 <= 1.00 1.00",
                "without, 32 B, window 64 >= 0.800 0.700 0.700 .. 0.700 missed")) {
            assertTrue(text.contains(line), line + " in " + text);
        }
    }

    @Test
    void latenciesAtUnequalLoadAreMarkedAndHaveNoGoal() {
        results.put(PeerKind.QUORATE_DEPLOYED, forks(PeerKind.QUORATE_DEPLOYED, 500));
        results.put(PeerKind.AERON_CLUSTER_DEPLOYED, List.of(ForkResult.of(List.of(
                MeasurementForkMain.MARK + MeasurementForkMain.COMMITS
                        + new CommitMeasurement("threads", 32, 64, 200, 1, 2, 0, 1, 10).words()))));

        assertTrue(tables().text().contains("unequal load: 64 and 10"), tables().text());
        assertFalse(tables().text().contains("p99 relative to"), tables().text());
    }

    @Test
    void onlyPeersThatAreProcessesAreOnTestHostsAndEachHasAQuorateOnItsLinks() {
        final ForkPlan plan = new ForkPlan(Durability.PAGE_CACHE, List.of(32), List.of(64), 1, 1, 0,
                7, List.of(), Links.HOSTS);

        assertEquals(List.of("etcd", "quorate-deployed", "aeron-cluster-deployed"),
                Stream.of(PeerKind.values()).filter(kind -> plan.links(kind) == Links.HOSTS)
                        .map(PeerKind::label).toList());
        for (final PeerKind kind : PeerKind.values()) {
            assertEquals(plan.links(kind), plan.links(kind.measure()), kind.label());
        }
        assertEquals(plan, ForkPlan.of(plan.arguments()));
    }

    @Test
    void aJvmThatDiesIsAnErrorOfAllThatItWasToMeasure() {
        final ForkResult fork = new ForkResult();
        fork.onLine("Out of memory");
        fork.onExit(3);

        assertEquals("its JVM ended with 3: Out of memory", fork.commitError("any"));
        for (final ElectionTimingPreset setting : ElectionTimingPreset.values()) {
            assertEquals(fork.commitError("any"), fork.failoverError(setting));
        }
    }

    private static ForkResult fork(final PeerKind kind, final double perSecond) {
        return fork(kind.layouts().get(0), perSecond);
    }

    private static ForkResult fork(final String layout, final double perSecond) {
        final ForkResult fork = new ForkResult();
        fork.onLine(MeasurementForkMain.MARK + MeasurementForkMain.COMMITS
                + new CommitMeasurement(layout, 32, 64, perSecond, 50_000, 90_000, 0.5, 1_000, 64)
                        .words());
        return fork;
    }

    /** So many milliseconds at the common setting, a tenth at the lowest. */
    private static ForkResult failovers(final long... ms) {
        final ForkResult fork = failovers(ElectionTimingPreset.COMMON, ms);
        for (final long each : ms) {
            fork.onLine(MeasurementForkMain.MARK + MeasurementForkMain.FAILOVER + "lowest "
                    + each * 100_000);
        }
        return fork;
    }

    private static ForkResult failovers(final ElectionTimingPreset setting, final long... ms) {
        final ForkResult fork = new ForkResult();
        for (final long each : ms) {
            fork.onLine(MeasurementForkMain.MARK + MeasurementForkMain.FAILOVER + setting.label()
                    + " " + each * 1_000_000);
        }
        return fork;
    }

    private PeerResultTables tables() {
        return new PeerResultTables(PLAN, results);
    }

    private String row(final String peer) {
        return tables().text().lines().filter(line -> line.matches(" +\\d.* " + peer + " .*"))
                .findFirst().orElseThrow();
    }
}
