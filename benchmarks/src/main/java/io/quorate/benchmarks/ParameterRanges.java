package io.quorate.benchmarks;

import io.quorate.benchmarks.detect.ComparedDetector;
import io.quorate.benchmarks.detect.DisturbanceKind;
import io.quorate.benchmarks.floor.FloorRig;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.ParameterLabels;
import io.quorate.benchmarks.load.ClientTarget;
import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.benchmarks.trial.ElectionTrial;
import io.quorate.benchmarks.trial.FailoverTrial;
import io.quorate.benchmarks.trial.WarmupMode;
import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.node.NodeConfig;
import io.quorate.node.ReadLevel;
import io.quorate.raft.Configuration;
import io.quorate.results.Links;
import io.quorate.results.network.Network;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Quantity;
import io.quorate.server.client.RemoteCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Refuses parameters with which a benchmark cannot run, or would report a wrong figure. It starts
 * nothing, so a command can ask before its first fork.
 */
public final class ParameterRanges {
    private static final String CROWD = "..25000";       // one address has only so many ports
    private static final int RESPONSE_TIMEOUT_MS = 1000; // a client's default
    /** The ranges of all benchmarks that declare no other, in the form of {@link Measures}. */
    private static final Map<String, String> USUAL = Parameters.parse(String.join(" ",
            "archive=on|off batch=1.. behind=0.. bytes=0..",
            "client=in-process|network driver=auto|own-thread",
            "entries=0.. mebibytes=0.. megabytes=0.. nodes=1.. rate=1..10000000 sessions=1..",
            "storage=memory|mapped|chronicle terms=1.. touchedMib=128..",
            "clients=1" + CROWD, "idleClients=0" + CROWD,
            "payload=" + ClosedLoop.PAYLOAD_MIN + "..", "shards=1.." + MemberDirectory.SHARDS_MAX));

    private final Declaration benchmark;
    private final Map<String, String> params;

    private ParameterRanges(final Declaration benchmark, final Map<String, String> params) {
        this.benchmark = benchmark;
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
        new ParameterRanges(Declaration.of(benchmark), params).check();
    }

    /** Returns whether these parameters replace the one client that has a window. */
    public static boolean hasIndependentClients(final Map<String, String> params) {
        return params.containsKey("window")
                && params.getOrDefault("clients", "").matches(".*[1-9].*");
    }

    private void check() {
        switch (benchmark.members()) {
            case UNKNOWN -> {
                return;
            }
            case NONE -> checkPart();
            case RIG -> checkRig();
            case NODES -> checkMembers(MemberSettings.parse(settings(), voters()));
            case PROCESSES -> checkProcesses();
            case SIMULATED -> checkSimulated(MemberSettings.parse(settings(), 3).timing());
            case RUNNING -> checkRunning();
        }
        NetworkFiles.of(params);
        if (!benchmark.members().areProcesses()) {
            parse(Links.KEY, Links::ofOneJvm);
        }
        final Map<String, String> ranges = new TreeMap<>(USUAL);
        ranges.put("window", "1.." + (benchmark.members().areProcesses() || is("client", "network")
                ? ClientTarget.WINDOW_MAX : ""));
        ranges.putAll(benchmark.ranges());
        ranges.forEach(this::within);
        parse("level", label -> ParameterLabels.find("level", label.toLowerCase(Locale.ROOT),
                ReadLevel.values(), ParameterLabels::of));
        parse("calm", calm -> require(calm.matches("0|\\d+[mu]?s")
                && Quantity.millis(calm) <= 60_000, "calm", "a duration up to 60s, such as 500ms"));
        parse("server", folder -> require(folder.isEmpty()
                || Files.isRegularFile(Path.of(folder, "bin", "quorate")), "server",
                "the folder of an unpacked server, which has bin/quorate"));
        parse("dir", dir -> require(Files.isDirectory(TempDataDirectory.parent(dir))
                && Files.isWritable(TempDataDirectory.parent(dir)), "dir", "a writable directory"));
    }

    private void checkPart() {
        parse("contender", ComparedDetector::ofLabel);
        parse("weather", DisturbanceKind::ofLabel);
        parse("dir", aboutFiles -> within("storage", "mapped|chronicle"));
        parse("legs", legs -> FloorRig.requireLegs((int) number("legs"), (int) number("payload")));
    }

    private void checkRig() {
        final RigConfig config = RigConfig.of(params);
        checkMembers(config.member());
        parse("warm", WarmupMode::ofLabel);
        parse("cause", ElectionTrial.Cause::ofLabel);
        parse("fault", FailoverTrial::faultOf);
        parse("member", label -> ParameterLabels.require("member", label.toLowerCase(Locale.ROOT),
                "leader", "follower", "observer"));
        require(config.nodes() > 1 || !is("member", "follower"), "nodes",
                "2 or more for member=follower");
        parse("window", window -> within("producers", "1.." + window));
    }

    private void checkMembers(final NodeConfig member) {
        if (benchmark.has(Trait.STOPS_LEADER) || benchmark.has(Trait.STOPS_FOLLOWER)) {
            FailoverTrial.requireMajorityWithoutOne(voters());
        }
        if (voters() > 1) {
            FailoverTrial.requireRoundTripFits(member.timing(), NetworkFiles.of(params), voters());
        }
        final int longest = member.limits().maxCommandLength();
        parse("payload", payload -> require(number("payload") <= longest, "payload",
                "at most max-command, which is " + longest + " bytes"));
    }

    private void checkSimulated(final NodeConfig.Timing timing) {
        within("nodes", benchmark.ranges().get("nodes"));
        FailoverTrial.requireRoundTripFits(timing, NetworkFiles.of(params), voters());
        require(timing.electionTimeoutNsMax() > timing.electionTimeoutNsMin()
                || is("election", "ranked"), Parameters.TIMEOUT,
                "a range, because equal timeouts split the vote forever in virtual time");
    }

    private void checkProcesses() {
        within(Links.KEY, "hosts|loopback|loopback-64k|ssh");
        within("nodes", "1.." + Configuration.VOTERS_MAX);
        within("transport", "aeron-udp|tcp");
        within("shards", USUAL.get("shards"));
        parse("shards", shards -> require(number("shards") == 1 || number("shards") % 3 == 0,
                "shards", "1 or a multiple of 3, because each member leads a third of the shards"));
        if (Network.isAskedFor(params)) {
            checkRelay(NetworkFiles.of(params));
        }
        checkMembers(MemberSettings.parse(settings(), voters()));
        if (hasIndependentClients(params)) {
            checkIndependentClients();
        }
    }

    private void checkIndependentClients() {
        require(is("window", "1"), "window", "1 with clients, which have one request each");
        require(settings().getOrDefault("security", "off").equals("off")
                || "accepted".equals(settings().get("security.clients")), "clients",
                "0 with security, because these clients have no keys; set security=off, or to let"
                        + " only the members use keys, security.clients=accepted");
        require(NetworkFiles.of(params).client().isEmpty(), "clients",
                "0 on a network that gives the client a site, because these connect directly");
    }

    private void checkRelay(final Network network) {
        if (Links.ofLabel(params.get(Links.KEY)) == Links.SSH) {
            throw new IllegalArgumentException(benchmark.name() + " simulates the network with a"
                    + " relay on this machine, but your hosts use their real network: leave out"
                    + " --hosts, or leave out the parameters network and " + Network.ROUND_TRIP);
        }
        final double commitMs = network.longestRoundTripMs(voters())
                + IntStream.rangeClosed(1, voters())
                        .mapToLong(id -> network.link(Network.CLIENT, id).longestRoundTripNs())
                        .max().orElse(0) / 1e6;
        if (benchmark.has(Trait.STOPS_LEADER) && commitMs >= RESPONSE_TIMEOUT_MS) {
            throw new IllegalArgumentException("the client of " + benchmark.name() + " waits "
                    + RESPONSE_TIMEOUT_MS + " ms for a reply, but a commit can take "
                    + Math.round(commitMs) + " ms on " + network.name()
                    + ": choose shorter round trips, or move the client closer to the members");
        }
    }

    private void checkRunning() {
        require(!is("cluster", ""), "cluster", "a file that names the members");
        parse("member", id -> require(number("member") == 0 || RemoteCluster
                .of(Path.of(params.get("cluster"))).withMembers().members().stream()
                .anyMatch(peer -> peer.id() == number("member")),
                "member", "a member id from the cluster's file, or 0 for the leader"));
    }

    private Map<String, String> settings() {
        return MemberSettings.of(params);
    }

    private int voters() {
        return Integer.parseInt(params.getOrDefault("nodes", "3"));
    }

    private void within(final String key, final String range) {
        final String[] ends = range.split("\\.\\.", -1);
        if (ends.length == 1) {
            parse(key, label -> ParameterLabels.require(key, label, range.split("\\|", -1)));
        } else {
            parse(key, value -> require(number(key) >= Long.parseLong(ends[0])
                    && (ends[1].isEmpty() || number(key) <= Long.parseLong(ends[1])), key,
                    ends[0] + (ends[1].isEmpty() ? " or more" : " to " + ends[1])));
        }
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
                    + benchmark.name() + ": it must be " + wanted);
        }
    }
}
