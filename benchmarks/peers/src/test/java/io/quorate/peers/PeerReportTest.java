package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import io.quorate.results.run.JmhJson;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.util.RawValue;

class PeerReportTest {
    private static final PeerKind AERON = PeerKind.AERON_CLUSTER;

    @TempDir
    private Path directory;
    private final Set<PeerKind> kinds = new TreeSet<>();
    private final List<Series> series = new ArrayList<>();
    private final List<JmhJson.Secondary> costs = new ArrayList<>();
    private final Map<BenchmarkCase, String> failures = new LinkedHashMap<>();

    @Test
    void figuresAreGeometricMeansWithTheirIntervals() {
        commits(PeerKind.QUORATE, 2_000_000, 1_600_000, 2_500_000);
        commits(AERON, 250_000);

        assertShown("quorate 2000k (1149k to 3482k)", "aeron-cluster 250k 0.125");
    }

    @Test
    void aPeerWithAnErrorInOneForkHasNoNumberInThatLayout() {
        commits(AERON, 250_000);
        fail("aeron-cluster (threads), 32 B, window 64", "lost: 5 commands");

        assertShown("ERROR in aeron-cluster (threads), 32 B, window 64: lost: 5 commands\n");
        assertFalse(text().contains("250"), text());
    }

    @Test
    void aMedianOfFailoversNeedsFiveOfThem() {
        failovers(PeerKind.QUORATE, "common", "[500, 600, 700], [510, 900]");
        failovers(AERON, "common", "[1000]");

        assertShown("quorate 650 (233 to 1812) 900\n", "aeron-cluster 1000\n");
    }

    @Test
    void anErrorAtOneSettingLeavesTheOther() {
        failovers(AERON, "common", "[1000]");
        failovers(AERON, "lowest", "[100]");
        fail("aeron-cluster, failovers, lowest", "waited in vain");

        assertEquals(List.of("common"), tables().failovers().stream()
                .map(each -> each.params().get("setting")).toList());
        assertShown("ERROR in aeron-cluster, failovers, lowest");
    }

    @Test
    void theFastestLayoutIsShown() {
        commits(AERON, "threads", 64, 300_000);
        commits(AERON, "one-thread", 64, 500_000);

        assertEquals("one-thread", tables().commits().getFirst().params().get("layout"));
        assertShown("500k");
    }

    @Test
    void aBusyMachineAndBusyCompilersAreReported() {
        commits(PeerKind.QUORATE, 300_000);
        final Map<String, String> fork = Map.of("peer", "quorate");
        costs.add(new JmhJson.Secondary(fork, PeerSeries.OTHERS, 0.02));
        assertShown("noise: other work took less than 5 % of the processors\n");

        costs.add(new JmhJson.Secondary(fork, PeerSeries.OTHERS, 0.4));
        costs.add(new JmhJson.Secondary(fork, PeerSeries.COMPILERS, 0.01));
        costs.add(new JmhJson.Secondary(fork, PeerSeries.COMPILERS, 0.3));
        assertShown("noise: other work took 2 % of the processors at the median and up to 40 %: ",
                "took more than 10 % of a processor: quorate 1 of 2.");
    }

    @Test
    void eachDeployedVariantIsShownRelativeToAeronClusterRoundByRound() {
        commits(PeerKind.QUORATE_DEPLOYED, 500, 1000, 500, 1000, 750);
        commits(PeerKind.of("quorate-deployed-keys"), 350, 700, 350, 700, 525);
        commits(PeerKind.AERON_CLUSTER_DEPLOYED, 200, 400, 200, 400, 300);

        assertEquals(List.of("2.50 (2.50 to 2.50)", "1.75 (1.75 to 1.75)"), tables().commits()
                .stream().filter(each -> each.label().equals("commits / Aeron Cluster's"))
                .map(each -> FigureFormat.of(each.value())).toList());
    }

    @Test
    void latenciesAtUnequalLoadAreMarked() {
        commits(PeerKind.QUORATE_DEPLOYED, 500);
        commits(PeerKind.AERON_CLUSTER_DEPLOYED, "threads", 10, 200);

        assertShown("unequal load: 64 and 10");
    }

    @Test
    void onlyPeersThatAreProcessesAreOnTestHostsAndEachHasAQuorateOnItsLinks() {
        assertEquals(List.of("etcd", "quorate-deployed", "aeron-cluster-deployed",
                "zookeeper-deployed", "ratis-deployed", "sofajraft-deployed"),
                Stream.of(PeerKind.values()).filter(kind -> plan().links(kind) == Links.HOSTS)
                        .map(PeerKind::label).toList());
        for (final PeerKind kind : PeerKind.values()) {
            assertEquals(plan().links(kind), plan().links(kind.measure()), kind.label());
        }
    }

    private void commits(final PeerKind kind, final double... perSecond) {
        commits(kind, kind.layouts().get(0), 64, perSecond);
    }

    /** Adds a fork for each rate, all with latencies of 50 us. */
    private void commits(final PeerKind kind, final String layout, final int outstanding,
            final double... perSecond) {
        kinds.add(kind);
        final Map<String, String> params =
                Map.of("peer", kind.label(), "layout", layout, "payload", "32", "window", "64");
        add(PeerSeries.COMMITS, params, "thrpt", Map.of("scoreUnit", "ops/s", "rawData",
                Arrays.stream(perSecond).mapToObj(List::of).toList()));
        add(PeerSeries.LATENCIES, params, "ss", Map.of("scoreUnit", "us/op", "rawData",
                Collections.nCopies(perSecond.length, Collections.nCopies(300, 50))));
        costs.add(new JmhJson.Secondary(params, CostProfiler.OUTSTANDING, outstanding));
    }

    private void failovers(final PeerKind kind, final String setting, final String forksMs) {
        kinds.add(kind);
        add(PeerSeries.FAILOVER, Map.of("peer", kind.label(), "setting", setting), "ss",
                Map.of("scoreUnit", "ms/op", "rawData", new RawValue("[" + forksMs + "]")));
    }

    private void add(final String benchmark, final Map<String, String> params, final String mode,
            final Map<String, Object> metric) {
        final Path file = directory.resolve("jmh.json");
        new ObjectMapper().writeValue(file.toFile(), List.of(Map.of("benchmark", benchmark,
                "params", params, "mode", mode, "primaryMetric", metric)));
        series.addAll(JmhJson.read(file));
    }

    private void fail(final String title, final String reason) {
        failures.put(plan().cases().stream().filter(each -> each.title().equals(title)).findAny()
                .orElseThrow(), reason);
    }

    private PeerComparisonPlan plan() {
        return new PeerComparisonPlan(List.copyOf(kinds), Durability.PAGE_CACHE, Links.HOSTS,
                List.of(32), List.of(64), List.of(), 1, 2, 3);
    }

    private PeerReport tables() {
        return new PeerReport(plan(), new PeerResults(series, costs, failures));
    }

    private String text() {
        return tables().text().replaceAll(" +", " ");
    }

    private void assertShown(final String... parts) {
        final String text = text();
        for (final String part : parts) {
            assertTrue(text.contains(part), part + " in " + text);
        }
    }
}
