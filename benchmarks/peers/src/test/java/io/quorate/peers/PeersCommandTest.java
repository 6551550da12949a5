package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.benchmarks.process.TestHosts;
import io.quorate.results.Links;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.run.ForkLedger;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunJournal;
import io.quorate.results.run.Series;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class PeersCommandTest extends PeersCommandLine {
    @Test
    @Tag("long")
    void twoPeersAreMeasuredInForksShownAndRecorded() {
        assertEquals(0, run("peers --only quorate-in-process,quorate --forks 1 --seconds 0.1"
                + " --failovers 1"), out + "\n" + err);

        final List<String> lines = out.toString().lines().toList();
        for (final String window : List.of("1", "64", "1024")) {
            assertTrue(lines.stream().anyMatch(
                    line -> line.matches("quorate-in-process +" + window + " +\\d.*")),
                    out::toString);
        }
        assertTrue(out.toString().contains("longest (ms)"), out::toString);
        final RecordedRun run = RecordedRun.open(home.resolve("results/runs/latest"));
        assertTrue(run.series().stream().map(Series::benchmark).toList()
                .containsAll(List.of(PeerSeries.COMMITS, PeerSeries.LATENCIES)),
                run.series().toString());
        assertEquals(Set.of("common 50ms 500ms", "lowest 10ms 50ms"), run.trials().stream()
                .map(trial -> trial.params().get("setting") + " "
                        + trial.params().get("heartbeat") + " "
                        + trial.params().get("election-timeout")).collect(Collectors.toSet()));
    }

    /** The first time the program of a user's system ends at once; the second time it works. */
    @Test
    @Tag("long")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
    void aRunWithAnErrorGoesOnWhereItFailed() throws IOException {
        final Path program = home.resolve("mine.sh");
        Files.writeString(program, "#!/bin/sh\nexit 1\n");
        assertTrue(program.toFile().setExecutable(true));
        final String typed = "peers --only quorate-in-process --forks 1 --seconds 0.1 --failovers 0"
                + " --windows 64 --program mine=" + program;

        assertEquals(1, run(typed), err.toString());
        assertTrue(out.toString().contains("ERROR in mine"), out.toString());
        assertTrue(out.toString().strip().endsWith("--resume"), out.toString());

        Files.writeString(program, "#!/bin/sh\nexec " + LineProtocolPeerTest.java() + " "
                + LineProtocolPeerTest.program() + "\n");
        out.getBuffer().setLength(0);
        assertEquals(0, run(typed + " --resume"), out + "\n" + err);
        assertEquals(2, ForkLedger.read(RecordedRun.locate(home.resolve("results/runs/latest")))
                .forks().size(), "the first system is not measured again");
        assertEquals(1, RunJournal
                .read(RecordedRun.open(home.resolve("results/runs/latest")).path())
                .codeOfCases().size());
        assertFalse(out.toString().contains("ERROR in"), out.toString());
        assertEquals(2, run(typed + " --resume"));
        assertTrue(err.toString().contains("there is no interrupted run of"), err.toString());
    }

    @Test
    @Tag("long")
    void aSystemThatFailsGetsNoFurtherForkAndJmhRecordsTheOthers() throws IOException {
        assertEquals(1, run("peers --only aeron-cluster --durability memory --forks 2 --windows 64"
                + " --seconds 0.1 --failovers 0 --program broken=false --peer "
                + JarPeerTest.jar(home)), out + "\n" + err);

        assertTrue(out.toString().contains("ERROR in broken"), out.toString());
        assertTrue(out.toString().matches("(?s).* to .*peer=mine-in-java.*"), out.toString());
        final Path folder =
                Path.of(out.toString().replaceFirst("(?s).*recorded in (.*?), which.*", "$1"));
        assertEquals(1, Files.readAllLines(folder.resolve("broken/failures.txt")).stream()
                .filter("broken, 32 B, window 64 has failed"::equals).count());
        final JsonNode fork =
                new ObjectMapper().readTree(folder.resolve("jmh/01.json").toFile()).get(0);
        assertTrue(fork.get("primaryMetric").has("scoreError"), fork.toString());
        assertEquals(List.of("durability", "layout", "links", "payload", "peer", "window"),
                fork.get("params").propertyStream().map(Map.Entry::getKey).toList());
    }

    @Test
    @Tag("ci")
    void whatAPeerDoesNotOfferIsNamedWithItsReason() {
        assertEquals(0, run("peers --only aeron-cluster --durability memory"), err.toString());

        assertTrue(out.toString().contains("aeron-cluster: its archive cannot keep the log only in"
                + " memory"), out.toString());
    }

    /** Eight forks start a cluster each, and on a busy machine each warms up for a full minute. */
    @Test
    @Tag("long")
    @Timeout(1800)
    void theFullComparisonHasEachLengthAtBothDurabilities() {
        assertEquals(0, run("peers --full --only quorate-deployed --forks 1 --seconds 0.1"
                + " --windows 1024 --failovers 0"), out + "\n" + err);

        for (final String payload : List.of("32", "256", "1024", "16384")) {
            assertTrue(out.toString().lines().filter(line -> line.matches(payload + " +\\d.*"))
                    .count() >= 2, out::toString);
        }
    }

    @Test
    @Tag("long")
    void deployedPeersAndVariantsRunBetweenTestHostsAndTheRunSaysSo() {
        assumeTrue(TestHosts.orLoopback(false, new PrintWriter(out)) == Links.HOSTS, out::toString);

        assertEquals(0, run("peers --only quorate-deployed-keys,aeron-cluster-deployed --forks 1"
                + " --seconds 0.1 --windows 64 --failovers 0"), out + "\n" + err);

        assertTrue(out.toString().contains("links hosts"), out.toString());
        assertTrue(out.toString().contains("commits / Aeron Cluster's"), out.toString());
        assertEquals(List.of(Links.HOSTS),
                NetworkSetup.statedLinks(RecordedRun.open(home.resolve("results/runs/latest"))));
    }

    @Test
    void helpNamesEveryPeer() {
        assertEquals(0, run("peers --help"));

        for (final String label : PeerKind.labels().split(", ", -1)) {
            assertTrue(out.toString().replaceAll("\\s+", "").contains(label), label + " in " + out);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "peers --only raft            | --only: there is no peer 'raft'; choose from quorate,",
        "peers --only quorate,quorate | --only names a peer twice: quorate,quorate",
        "peers --durability paper     | --durability must be memory, page-cache or fsync, not 'p",
        "peers --forks 0              | --forks must be 1 to 100000, not 0",
        "peers --forks 2147483647     | --forks must be 1 to 100000, not 2147483647",
        "peers --seconds 0.01         | --failovers must be 0 or more, and --seconds 0.1 to 600",
        "peers --payloads 32,4        | --payloads must be 8 to 65536 bytes, not [32, 4]",
        "peers --rates 1000           | --rates needs two or more rates of 100 to 10000000",
        "peers --links wifi           | --links must be hosts, loopback or loopback-64k (or ssh",
        "peers --links hosts --program a=b | --links hosts: a starts its own nodes, which cannot",
        "peers --program etcd=b       | a peer named 'etcd' already exists; give yours another"
                + " name",
        "peers --windows 0            | --windows must be 1 to 16384 commands, not [0]",
        "peers --fast                 | Unknown option: '--fast'; see \"quorate peers --help\"",
    })
    void badInputIsOneSentenceAndExitCodeTwo(final String typed, final String sentence) {
        assertRefused(typed, sentence);
    }
}
