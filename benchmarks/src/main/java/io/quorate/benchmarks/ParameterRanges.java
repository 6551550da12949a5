package io.quorate.benchmarks;

import io.quorate.benchmarks.detect.ComparedDetector;
import io.quorate.benchmarks.detect.DisturbanceKind;
import io.quorate.benchmarks.floor.FloorRig;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.ParameterLabels;
import io.quorate.benchmarks.load.ClientTarget;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.benchmarks.trial.ElectionTrial;
import io.quorate.benchmarks.trial.FailoverTrial;
import io.quorate.benchmarks.trial.OpenLoopClient;
import io.quorate.benchmarks.trial.WarmupMode;
import io.quorate.node.ReadLevel;
import io.quorate.node.config.MemberDirectory;
import io.quorate.raft.Configuration;
import io.quorate.results.Links;
import io.quorate.results.network.Network;
import io.quorate.security.SecurityMode;
import io.quorate.server.RemoteCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Refuses parameters with which a benchmark cannot run, or would report a wrong figure. It starts
 * nothing, so a command can ask before its first fork.
 */
public final class ParameterRanges {
    /** The threads that {@code HandOffBenchmark} has for producers. */
    public static final int HAND_OFF_PRODUCERS_MAX = 4;
    /** The entries that one invocation of {@code LogBenchmark} appends, in whole batches. */
    public static final int LOG_ENTRIES = 128;
    /** The commands that one invocation of {@code CoreStepBenchmark} commits, in whole batches. */
    public static final int CORE_STEP_COMMANDS = 64;

    private static final int ANY = Integer.MAX_VALUE;
    private static final int CROWD_MAX = 25_000;         // one address has only so many ports
    private static final int PAYLOAD_MAX = 1 << 20;
    private static final int RESPONSE_TIMEOUT_MS = 1000; // a client's default

    private final String name;                           // such as Snapshot.installed
    private final Map<String, String> params;

    private ParameterRanges(final String benchmark, final Map<String, String> params) {
        name = benchmark.replaceFirst(".*\\.(\\w+)Benchmark", "$1");
        this.params = params;
    }

    /** Checks the parameters of a fork. */
    public static void check(final BenchmarkParams params) {
        check(params.getBenchmark(), JmhParamsConverter.of(params));
    }

    /**
     * Checks all parameters of the benchmark with that full name.
     *
     * @throws IllegalArgumentException naming the parameter and the remedy
     */
    public static void check(final String benchmark, final Map<String, String> params) {
        new ParameterRanges(benchmark, params).check();
    }

    private void check() {
        NetworkFiles.of(params);
        switch (name.substring(0, name.indexOf('.'))) {
            case "ElectionLatency", "FailoverTime" -> checkLeaderLoss();
            case "CatchUp", "CommitLatency", "CommitThroughput", "LeaderCheckCost",
                    "MembershipChange", "Producers", "Read", "Snapshot" -> checkRig();
            case "DeployedCommits", "DeployedCrowd", "DeployedFailover", "Restart",
                    "ShardsFailover", "StartUp" -> checkProcesses();
            case "RemoteCommits", "RemoteLatency", "RemoteReads" -> checkRemote();
            case "Floor" -> checkFloor();
            case "Harness", "ReadHandOff", "Shards" -> checkInOneJvm();
            case "Cipher", "CoreStep", "Crc", "Detector", "Frame", "HandOff", "Log", "LogLength",
                    "LogSync", "MajoritySync", "Opening", "Quorum", "Session", "SnapshotFile",
                    "TermLookup" -> checkPart();
            default -> {
                // a benchmark of another module checks its own
            }
        }
    }

    private void checkLeaderLoss() {
        FailoverTrial.requireFailoverPossible(RigConfig.of(params));
        checkRig();
        parse("warm", WarmupMode::ofLabel);
        parse("cause", ElectionTrial.Cause::ofLabel);
        parse("fault", FailoverTrial::faultOf);
    }

    private void checkRig() {
        final RigConfig config = RigConfig.of(params);
        if (config.nodes() > 1) {
            FailoverTrial.requireRoundTripFits(config);
        }
        if (name.startsWith("CatchUp") || name.equals("Snapshot.installed")) {
            require(config.nodes() >= 3, "nodes", "3 or more, so that a majority remains while one"
                    + " member is down");
        }
        checkDirectory();
        checkLoad(is("client", "network"));
        oneOf("client", "in-process", "network");
        parse("member", label -> ParameterLabels.require("member", label.toLowerCase(Locale.ROOT),
                "leader", "follower", "observer"));
        require(config.nodes() > 1 || !is("member", "follower"), "nodes",
                "2 or more for member=follower");
        parse("window", window -> range("producers", 1, Integer.parseInt(window)));
        range("behind", 0, ANY);
        range("megabytes", 0, ANY);
    }

    private void checkProcesses() {
        oneOf(Links.KEY, "hosts", "loopback", "loopback-64k", "ssh");
        checkLoad(true);
        range("nodes", 1, Configuration.VOTERS_MAX);
        if (name.startsWith("DeployedFailover")) {
            FailoverTrial.requireMajorityWithoutOne((int) number("nodes"));
        }
        parse("security", label -> ParameterLabels.find("security", label, SecurityMode.values(),
                SecurityMode::label));
        oneOf("driver", "auto", "own-thread");
        oneOf("transport", "aeron-udp", "tcp");
        oneOf("clientTransport", ProcessClusterPlan.SAME, "tcp");
        range("clients", 1, CROWD_MAX);
        range("idleClients", 0, CROWD_MAX);
        oneOf("archive", "on", "off");
        range("touchedMib", 128, ANY);                   // less is too little for a member
        range("shards", 1, MemberDirectory.SHARDS_MAX);
        parse("shards", shards -> require(number("shards") == 1 || number("shards") % 3 == 0,
                "shards", "1 or a multiple of 3, because each member leads a third of the shards"));
        if (Network.isAskedFor(params)) {
            checkRelay();
            checkTimeoutsOfExamples(NetworkFiles.of(params),
                    Integer.parseInt(params.getOrDefault("nodes", "3")));
        }
    }

    private void checkRelay() {
        final Links links = Links.ofLabel(params.get(Links.KEY));
        if (links.hasHosts()) {
            throw new IllegalArgumentException(name + " simulates the network with a relay on"
                    + " loopback," + (links == Links.SSH
                            ? " but your hosts use their real network: leave out --hosts"
                            : " which test hosts cannot reach: leave out links=hosts")
                    + ", or leave out the parameters network and " + Network.ROUND_TRIP);
        }
    }

    private void checkTimeoutsOfExamples(final Network network, final int nodes) {
        final double roundTripMs = network.longestRoundTripMs(nodes);
        final double neededMs = ProcessClusterPlan.HEARTBEAT_MS + roundTripMs;
        if (neededMs >= ProcessClusterPlan.ELECTION_TIMEOUT_MS) {
            throw new IllegalArgumentException("the members of " + name + " use the settings in"
                    + " examples/, whose election timeout of "
                    + ProcessClusterPlan.ELECTION_TIMEOUT_MS + " ms must be above the heartbeat of "
                    + ProcessClusterPlan.HEARTBEAT_MS + " ms plus "
                    + network.describeRoundTrip(nodes) + ", or no leader can stay elected: shorten"
                    + " the round trip, or run a scenario with longer timeouts");
        }
        final double commitMs = roundTripMs + IntStream.rangeClosed(1, nodes)
                .mapToLong(id -> network.link(Network.CLIENT, id).longestRoundTripNs()).max()
                .orElse(0) / 1e6;
        if (name.contains("Failover") && commitMs >= RESPONSE_TIMEOUT_MS) {
            throw new IllegalArgumentException("the client of " + name + " waits "
                    + RESPONSE_TIMEOUT_MS + " ms for a reply, but a commit can take "
                    + Math.round(commitMs) + " ms on " + network.name()
                    + ": move the client closer to the members");
        }
    }

    private void checkRemote() {
        require(!is("cluster", ""), "cluster", "a file that names the members");
        checkLoad(!name.startsWith("RemoteReads"));
        range("window", 1, 16_384);                      // the calls that a client queues
        parse("member", id -> require(number("member") == 0 || RemoteCluster
                .of(Path.of(params.get("cluster"))).withMembers().members().stream()
                .anyMatch(peer -> peer.id() == number("member")),
                "member", "a member id from the cluster's file, or 0 for the leader"));
    }

    private void checkFloor() {
        checkInOneJvm();
        checkDirectory();
        oneOf("transport", "aeron-udp", "aeron-ipc");
        oneOf("driver", "auto", "own-thread");
        FloorRig.requireLegs((int) number("legs"), (int) number("payload"));
    }

    private void checkInOneJvm() {
        parse(Links.KEY, Links::ofOneJvm);
        checkLoad(false);
        range("window", 1, name.startsWith("Shards.") ? 65_536 : ANY);
        range("shards", 1, MemberDirectory.SHARDS_MAX);
    }

    private void checkLoad(final boolean hasSession) {
        final boolean isOfTrials = name.matches("(FailoverTime|MembershipChange)\\..*");
        range("window", 1, hasSession ? ClientTarget.WINDOW_MAX : ANY);
        range("payload", name.startsWith("Harness.bare") ? 0 : ClosedLoop.PAYLOAD_MIN, ANY);
        range("rate", 1, isOfTrials ? OpenLoopClient.RATE_MAX : 10_000_000);
        parse("level", label -> ParameterLabels.find("level", label.toLowerCase(Locale.ROOT),
                ReadLevel.values(), ParameterLabels::of));
    }

    private void checkPart() {
        checkDirectory();
        parse("contender", ComparedDetector::ofLabel);
        parse("weather", DisturbanceKind::ofLabel);
        List.of("bytes", "entries").forEach(key -> range(key, 0, Long.MAX_VALUE));
        List.of("batch", "sessions", "terms").forEach(key -> range(key, 1, ANY));
        range("nodes", 1, name.startsWith("CoreStep") ? Configuration.VOTERS_MAX : ANY);
        range("mebibytes", 0, ANY);
        range("producers", 1, HAND_OFF_PRODUCERS_MAX);
        range("payload", name.startsWith("HandOff") ? Long.BYTES : 0,
                name.startsWith("Frame") ? ANY : PAYLOAD_MAX);
        if (params.containsKey("dir")) {                 // it is about files
            oneOf("storage", "mapped", "chronicle");
        } else {
            oneOf("storage", "memory", "mapped", "chronicle");
        }
        if (name.startsWith("Log.") || name.equals("CoreStep.commit")) {
            final int of = name.startsWith("Log.") ? LOG_ENTRIES : CORE_STEP_COMMANDS;
            require(of % number("batch") == 0, "batch", "a divisor of " + of);
        }
    }

    private void checkDirectory() {
        final Path parent = TempDataDirectory.parent(params.getOrDefault("dir", ""));
        parse("dir", dir -> require(Files.isDirectory(parent) && Files.isWritable(parent), "dir",
                "a writable directory"));
    }

    private void range(final String key, final long min, final long max) {
        parse(key, value -> require(number(key) >= min && number(key) <= max, key,
                min + (max >= ANY ? " or more" : " to " + max)));
    }

    private void oneOf(final String key, final String... labels) {
        parse(key, label -> ParameterLabels.require(key, label, labels));
    }

    /** Hands a parameter's value to a parser that throws, if the benchmark has that parameter. */
    private void parse(final String key, final Consumer<String> parser) {
        Optional.ofNullable(params.get(key)).ifPresent(parser);
    }

    private boolean is(final String key, final String value) {
        return value.equalsIgnoreCase(params.get(key));
    }

    private long number(final String key) {
        return Long.parseLong(params.get(key));
    }

    private void require(final boolean holds, final String key, final String wanted) {
        if (!holds) {
            throw new IllegalArgumentException(key + "=" + params.get(key) + " is not valid for "
                    + name + ": it must be " + wanted);
        }
    }
}
