package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.benchmarks.cli.IgnoredOptions;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.Partition;
import io.quorate.benchmarks.process.ProgramFinder;
import io.quorate.node.ConfigException;
import io.quorate.results.Links;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.peers.FailoverTable;
import io.quorate.results.run.Parameters;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate peers failover}: one table of how long each system needs after each fault. */
@Command(name = FailoverTable.RUN, synopsisHeading = "%nUsage: ",
        header = "Measures how long Quorate and five other systems take to fail over.",
        description = """

        Each system runs as three processes, and its client sends a write every 2 ms. Failover time
        runs from the fault until a new leader answers a write that was sent after the fault.
        Shorter timeouts always improve that time, so the table also counts the needless elections
        that each system holds under full load, without a fault. The full table takes about
        two hours.
        """,
        footer = """

        Systems: quorate, aeron-cluster, etcd, zookeeper, ratis, sofajraft

        Faults (all are applied to the leader):
          kill9         its process is killed
          pause         its process is stopped, as in a long garbage collection
          partition     it is cut off from the other nodes; the client still reaches it
          one-way-out   it can send to the other nodes, but receives nothing from them
          one-way       it receives from the other nodes, but cannot send (only if you name it)

        Examples:
          quorate peers failover --only quorate,etcd --faults kill9,pause
          quorate peers failover --heartbeat 100
          quorate peers failover --set zookeeper:syncLimit=2 --timeouts

        See docs/measure/other-systems-and-hosts.md for the method and the timeouts.""")
final class FailoverCommand extends DeployedComparison<DeployedSystem> {
    private static final int HEARTBEATS_PER_TIMEOUT = 10;
    private static final int TIMEOUT_MAX_MS = 8_000;     // a trial's limit is 20 timeouts
    private static final int LOAD_SECONDS_MAX = 600;
    private static final double WARM_UP_SECONDS = 10;

    @Option(names = "--faults", paramLabel = "NAME", split = ",",
            description = "The faults, separated by commas; see below.")
    private List<String> faultNames = new ArrayList<>();

    @Option(names = "--heartbeat", paramLabel = "MS", defaultValue = "50",
            description = "The time between a leader's heartbeats. Default: ${DEFAULT-VALUE}.")
    private int heartbeatMs;

    @Option(names = "--timeout", paramLabel = "MS",
            description = "How long a leader may be silent before it is suspected."
            + " Default: ten heartbeats.")
    private Integer timeoutMs;

    @Option(names = "--set", paramLabel = "SYSTEM:SETTING=VALUE",
            description = "Overrides one of the timeouts that --timeouts prints. May be repeated.")
    private List<String> replacements = new ArrayList<>();

    @Option(names = "--timeouts", description = "Prints each system's timeouts, and measures"
            + " nothing.")
    private boolean printsTimeouts;

    @Option(names = "--trials", paramLabel = "N", defaultValue = "30",
            description = "Trials for each cell, rounded up to a multiple of --forks. A median"
            + " needs 5. Default: ${DEFAULT-VALUE}.")
    private int trials;

    @Option(names = "--load-seconds", paramLabel = "S", defaultValue = "15",
            description = "How long each fork counts needless elections; 0 skips that measurement."
            + " Default: ${DEFAULT-VALUE}.")
    private int loadSeconds;

    private final Map<DeployedSystem, Map<String, String>> timeouts = new LinkedHashMap<>();
    private final Set<String> replaced = new HashSet<>();
    private List<Fault> wanted;
    private List<String> flags;

    @Override
    List<DeployedSystem> possible() {
        return List.of(DeployedSystem.values());
    }

    @Override
    void requireValid() {
        timeoutMs = timeoutMs != null ? timeoutMs
                : (int) Math.min(Integer.MAX_VALUE, (long) HEARTBEATS_PER_TIMEOUT * heartbeatMs);
        requireRanges();
        wanted = faultNames.isEmpty()
                ? LeaderFault.ALL.stream().filter(fault -> fault != Fault.ONE_WAY).toList()
                : faultNames.stream().map(FailoverCommand::fault).distinct().toList();
        systems.forEach(system ->
                timeouts.put(system, new LinkedHashMap<>(
                system.timeouts().advice().timeouts(heartbeatMs, timeoutMs))));
        flags = replacements.stream().map(this::replace).toList();
        timeouts.forEach(FailoverCommand::requireUsable);
        if (printsTimeouts) {
            IgnoredOptions.note(spec, "with --timeouts, which measures nothing", "--faults",
                    "--trials", "--load-seconds", "--forks", "--durability", "--links", "--resume");
        }
    }

    private static void requireUsable(final DeployedSystem system,
            final Map<String, String> settings) {
        try {
            system.requireUsable(settings);
        } catch (final ConfigException | IllegalArgumentException e) {
            throw new BadInputException("--set: " + system.label() + " cannot start with these"
                    + " settings: " + e.getMessage(), e);
        }
    }

    @Override
    int compare() throws IOException {
        timeouts.keySet().retainAll(systems);
        if (printsTimeouts) {
            timeouts.forEach((system, all) -> all.forEach((key, value) ->
                    out().println(system.label() + ":" + key + "=" + value)));
            out().flush();
            return ExitCode.OK;
        }
        final List<Fault> faults = possibleFaults();
        final Map<String, String> settings = new HashMap<>(Map.of(
                FailoverTable.FAULTS, joined(faults, Fault::label),
                ComparedSystems.REPLACED, String.join(" ", replacements),
                Parameters.HEARTBEAT, heartbeatMs + "ms", Parameters.TIMEOUT, timeoutMs + "ms"));
        timeouts.forEach((system, all) -> settings.put(FailoverTable.TIMEOUTS + system.kind(),
                joined(all.entrySet(), Object::toString)));
        return measure(cases(faults), settings, flags, run -> tables(run) + (loadSeconds > 0 ? ""
                : "needless elections: not counted, because --load-seconds is 0\n"));
    }

    private void requireRanges() {
        if (heartbeatMs < 1 || timeoutMs < 6L * heartbeatMs || timeoutMs % (2L * heartbeatMs) != 0
                || timeoutMs > TIMEOUT_MAX_MS) {
            throw new BadInputException("a heartbeat of " + heartbeatMs + " ms and a timeout of "
                    + timeoutMs + " ms are not valid: --heartbeat must be 1 or more, and --timeout"
                    + " must be an even number of heartbeats (etcd and ZooKeeper count in ticks),"
                    + " at least 6 heartbeats and at most " + TIMEOUT_MAX_MS + " ms");
        }
        if (trials < 1 || loadSeconds < 0 || loadSeconds > LOAD_SECONDS_MAX) {
            throw new BadInputException("--trials must be 1 or more, and --load-seconds 0 to "
                    + LOAD_SECONDS_MAX);
        }
    }

    private List<Fault> possibleFaults() {
        final String why =
                wanted.stream().anyMatch(Fault::strikesLinks) ? whyLinksCannotBeCut() : "";
        if (why.isEmpty()) {
            return wanted;
        }
        if (!faultNames.isEmpty()) {
            throw new BadInputException("--faults: links cannot be cut, because " + why);
        }
        out().println("note: the partitions are left out, because " + why);
        return wanted.stream().filter(fault -> !fault.strikesLinks()).toList();
    }

    private String whyLinksCannotBeCut() {
        if (links == Links.LOOPBACK) {
            return "all nodes share the loopback interface; they need test hosts";
        }
        if (links != Links.SSH) {
            return ProgramFinder.find("nft").isPresent() ? ""
                    : "the program nft is missing; install the package nftables";
        }
        final List<Host> hosts = PeerHosts.machines();
        if (hosts.stream().map(Host::address).anyMatch(Host.ofClient(links).address()::equals)) {
            return "this machine is one of the hosts, so the client would be cut off too";
        }
        try {                                            // installs the filters, and drops nothing
            new Partition(hosts.get(0), hosts.subList(1, hosts.size()), Fault.PARTITION,
                    Duration.ofSeconds(1)).close();
            return "";
        } catch (final IllegalStateException e) {
            return e.getMessage() + ". Each host needs nftables, and a login as root (root@HOST) or"
                    + " sudo without a password; --faults kill9,pause needs neither";
        }
    }

    private static Fault fault(final String name) {
        return LeaderFault.ALL.stream().filter(fault -> fault.label().equals(name)).findFirst()
                .orElseThrow(() -> new BadInputException("--faults: there is no fault '" + name
                        + "'; choose from " + joined(LeaderFault.ALL, Fault::label)));
    }

    /** Applies one {@code --set}, and returns the flag that does the same in the forks. */
    private String replace(final String typed) {
        final String[] parts = typed.split("[:=]", 3);
        if (!typed.matches("[^:=]+:[^:=]+=[\\w.-]+")) {
            throw new BadInputException("--set " + typed + " must have the form"
                    + " SYSTEM:SETTING=VALUE, such as etcd:election-timeout=300");
        }
        final DeployedSystem system = DeployedSystem.named(parts[0]).filter(timeouts::containsKey)
                .orElseThrow(() -> new BadInputException("--set " + typed + ": this run measures"
                        + " only " + joined(timeouts.keySet(), DeployedSystem::label)));
        if (!replaced.add(system.label() + ":" + parts[1])) {
            throw new BadInputException("--set " + typed + ": another --set already changes that"
                    + " setting; leave one out");
        }
        final String advised = timeouts.get(system).replace(parts[1], parts[2]);
        if (advised == null) {
            throw new BadInputException("--set " + typed + ": " + system.label() + " has the"
                    + " settings " + String.join(", ", timeouts.get(system).keySet()));
        }
        // Aeron takes a bare number for nanoseconds, and ZooKeeper ignores a value with a unit.
        if (Stream.of("\\d{1,9}", "\\d+(us|ms|s)")
                .anyMatch(form -> advised.matches(form) && !parts[2].matches(form))) {
            throw new BadInputException("--set " + typed + ": write the value in the same form as "
                    + advised + ", with a unit only if that example has one");
        }
        if (advised.matches("true|false") && !parts[2].matches("true|false")) {
            throw new BadInputException("--set " + typed + ": the value must be true or false");
        }
        if (advised.matches("\\d.*") && !parts[2].matches("0*[1-9].*")) {
            throw new BadInputException("--set " + typed + ": the value must be above zero, in the"
                    + " same form as " + advised);
        }
        return system.timeouts().flag(parts[1], parts[2]);
    }

    private List<BenchmarkCase> cases(final List<Fault> faults) {
        final List<BenchmarkCase> cases = new ArrayList<>();
        final int perFork = (trials - 1) / forks + 1;
        for (final Fault fault : faults) {
            final double trialSeconds = (fault == Fault.KILL9 ? 8 : 4) + 3e-3 * timeoutMs;
            systems.forEach(system -> cases.add(PeerRun.caseOf(new JmhStage(
                    system.label() + ", " + fault.label(), PeerFailoverBenchmark.class.getName(),
                    timed(system, Map.of("fault", fault.label(), "setting", "advised")), forks, 0,
                    perFork, trialSeconds), perFork * trialSeconds)));
        }
        if (loadSeconds > 0) {
            systems.forEach(system -> cases.add(PeerRun.caseOf(new JmhStage(
                    system.label() + ", under load", PeerLoadedElectionsBenchmark.class.getName(),
                    timed(system, Map.of()), forks, 1, 1, loadSeconds, WARM_UP_SECONDS),
                    loadSeconds + WARM_UP_SECONDS)));
        }
        return cases;
    }

    private Map<String, List<String>> timed(final DeployedSystem system,
            final Map<String, Object> own) {
        final Map<String, Object> all = new HashMap<>(own);
        all.putAll(Map.of(Parameters.HEARTBEAT, heartbeatMs + "ms",
                Parameters.TIMEOUT, timeoutMs + "ms"));
        return params(system, all);
    }

    private static String tables(final ComparedSystems systems) {
        final FailoverTable table = new FailoverTable(systems);
        return "\nMedian failover in ms, with its 95 % interval (lower is better):\n"
                + table.medians() + "\nLongest failover in ms:\n" + table.longest()
                + "\nTimeouts:\n" + table.timeouts() + "\n"
                + table.notes().stream().map(note -> note + "\n").collect(Collectors.joining());
    }
}
