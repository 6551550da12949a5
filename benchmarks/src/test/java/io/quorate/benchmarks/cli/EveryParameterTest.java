package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.benchmarks.ForkSeed;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.SettingsInForce;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.detector.Detection;
import io.quorate.detector.DetectorKind;
import io.quorate.detector.ElectionSettings;
import io.quorate.internal.detector.Detectors;
import io.quorate.server.NearbyCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * Sets up each benchmark of JMH's list with other values than its defaults, and finds each value in
 * what its timed method works on. {@code parameter-proofs.txt} says where to look.
 */
@Tag("ci")
class EveryParameterTest {
    private static final String HOME = "quorate.home";
    private static final String SLOW = "(Opening|Floor|Log\\w|Majority|SnapshotFile).*";
    /** In place of defaults that take long or need test hosts. */
    private static final Map<String, String> CHEAP = Map.of("links", "loopback", "megabytes", "1",
            "mebibytes", "1", "entries", "64", "behind", "10", "clients", "1",
            "cluster", "{cluster}");
    /** The settings that some benchmarks are also set up with. All reach them in the same way. */
    private static final Map<String, String> SETTINGS = Map.of(
            "(ElectionLatency|FailoverTime|Commit|Read\\.|Producers|CatchUp|Member|Snapshot\\.).*",
            "heartbeat election-timeout transport storage durability threading lease",
            "(ElectionLatency|FailoverTime).*", "detector check.interval check.timeout"
                    + " check.retries phi.threshold rtt.losses election detector.link",
            "CommitThroughput.*", "breaker.heap transport.aeron.threading",
            "Deployed(Commits|Failover).*", "transport.client transport.aeron.threading",
            "Deployed.*", "transport security",
            "(Deployed|Restart|StartUp|Shards).*", "lease");
    private static final List<Proof> PROOFS = assertDoesNotThrow(() -> Files.readAllLines(
            Path.of(EveryParameterTest.class.getResource("parameter-proofs.txt").toURI())))
            .stream().filter(line -> line.matches("\\w .*")).map(Proof::of).toList();

    @TempDir
    private Path directory;
    private NearbyCluster elsewhere;
    private final String homeBefore = System.setProperty(HOME, "..");    // it has the server

    record Proof(String setUp, String benchmarks, String key, String value, String probe,
            String expected) {
        static Proof of(final String line) {
            final String[] words = line.replaceFirst("=", " ").split(" +", -1);
            return new Proof(words[0], words[1], words[2], words[3], words[4], words[5]);
        }
    }

    record SetUp(BenchmarkListEntry entry, String letter, List<Proof> proofs) {
        String name() {
            return BenchmarkCatalogue.shortName(entry);
        }

        /** One benchmark with files and sockets stands for all that share its rig. */
        boolean isQuick() {
            return letter.equals("a") ? !name().matches(SLOW) : name().startsWith("CommitThrough");
        }

        @Override
        public String toString() {
            return name() + " " + letter;
        }
    }

    @AfterEach
    void leaveNothingBehind() {
        CloseHelper.close(elsewhere);
        System.getProperties().compute(HOME, (key, value) -> homeBefore);
    }

    /** Fails for any parameter that has no proof and is not declared idle. */
    private static Stream<SetUp> setUps() {
        return BenchmarkCatalogue.matching(List.of(), List.of()).stream().flatMap(entry -> {
            final String name = BenchmarkCatalogue.shortName(entry);
            return Stream.concat(BenchmarkCatalogue.defaults(entry).keySet().stream(),
                    SETTINGS.entrySet().stream().filter(each -> name.matches(each.getKey()))
                            .flatMap(each -> Stream.of(each.getValue().split(" ", -1))))
                    .filter(key -> !Declaration.of(entry.getUsername()).ignores(key))
                    .map(key -> proof(name, key)).collect(Collectors.groupingBy(Proof::setUp))
                    .entrySet().stream()
                    .map(each -> new SetUp(entry, each.getKey(), each.getValue()));
        });
    }

    private static Proof proof(final String benchmark, final String key) {
        return PROOFS.stream().filter(proof -> proof.key().equals(key)
                && benchmark.matches("(" + proof.benchmarks() + ").*")).findFirst()
                .orElseThrow(() -> new AssertionError(key + " of " + benchmark
                        + " needs a line in parameter-proofs.txt, or in its @Measures"));
    }

    static Stream<SetUp> quick() {
        return setUps().filter(SetUp::isQuick);
    }

    static Stream<SetUp> slow() {
        return setUps().filter(setUp -> !setUp.isQuick());
    }

    @ParameterizedTest
    @MethodSource("quick")
    void eachParameterArrives(final SetUp setUp) throws Exception {
        final Map<String, String> params = usual(setUp);
        setUp.proofs().forEach(proof -> params.put(proof.key(), proof.value()));
        if ("memory".equals(params.get("storage"))) {
            params.put("durability", "memory");
        }

        setUp.proofs().stream().filter(proof -> !proof.key().equals("lease")).forEach(
                proof -> assertEquals(Optional.empty(),
                        new IdleParameters(caseOf(setUp, params))
                                .why(proof.key(), List.of(proof.value())), proof.key()));
        assertProofs(true, setUp, params);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("slow")
    void eachParameterArrivesWithFilesSocketsAndProcesses(final SetUp setUp) throws Exception {
        eachParameterArrives(setUp);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource({"quick", "slow"})
    void noProofHoldsWithoutItsParameter(final SetUp setUp) throws Exception {
        assertProofs(false, new SetUp(setUp.entry(), setUp.letter(), setUp.proofs().stream()
                .filter(proof -> !proof.key().equals("cluster")).toList()), usual(setUp));
    }

    @ParameterizedTest
    @EnumSource(DetectorKind.class)
    void aDetectorIsBuiltFromExactlyTheParametersThatItIsSaidToRead(final DetectorKind kind) {
        SettingsInForce.READERS.forEach((key, readers) -> assertEquals(readers.contains(kind),
                !numbersIn(kind, key, "5").equals(numbersIn(kind, key, "6")), key));
    }

    private static Set<Object> numbersIn(final DetectorKind kind, final String key,
            final String number) {
        final String value = number + (key.matches(".*(interval|timeout|pause)") ? "ms" : "");
        final Detection detection = new Detection(RigConfig.of(Map.of("detector", kind.label(), key,
                value)).timing().detection().detector(), ElectionSettings.RANDOM);
        return new ObjectGraph(List.of(Detectors.detector(detection, 10_000_000, 50_000_000,
                100_000_000, new SplittableRandom(1), 0)))
                .instancesOf("Number").collect(Collectors.toSet());
    }

    private static BenchmarkCase caseOf(final SetUp setUp, final Map<String, String> params) {
        return BenchmarkCase.of(setUp.entry(), JmhLauncher.parse(), params.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> List.of(each.getValue()))))
                .getFirst();
    }

    private static Map<String, String> usual(final SetUp setUp) {
        final Map<String, String> params = new TreeMap<>();
        BenchmarkCatalogue.defaults(setUp.entry())
                .forEach((key, values) -> params.put(key, values.get(0).equals("0") ? "0"
                        : CHEAP.getOrDefault(key, values.get(0))));
        return params;
    }

    private void assertProofs(final boolean hold, final SetUp setUp,
            final Map<String, String> params) throws Exception {
        elsewhere = params.containsKey("cluster") ? new NearbyCluster(directory) : null;
        params.replaceAll((key, value) -> filled(value));
        try (PreparedBenchmark benchmark =
                new PreparedBenchmark(setUp.entry(), caseOf(setUp, params).paramsOfJmh())) {
            assertAll(setUp.proofs().stream().map(proof -> () -> {
                final List<String> found = benchmark.probe(proof.probe());
                final String expected = "(?s)" + filled(proof.expected());
                assertEquals(hold, found.stream().anyMatch(each -> each.matches(expected)),
                        setUp + ", " + proof.key() + ": " + proof.probe() + " is " + found);
            }));
        }
    }

    private String filled(final String text) {
        final long seed = ForkSeed.ofThisFork(7);
        final SplittableRandom members = new SplittableRandom(seed);
        final long third = Stream.generate(members::split).limit(3).toList().get(2).nextLong();
        return text.replace("{dir}", directory.toString()).replace("{seed}", "" + seed)
                .replace("{draw}", "" + new SplittableRandom(seed).nextLong())
                .replace("{memberSeed}", "" + third)     // no benchmark restarts that member
                .replace("{cluster}", elsewhere == null ? "" : elsewhere.file().toString())
                .replace("{address}", elsewhere == null ? "" : elsewhere.address(2));
    }
}
