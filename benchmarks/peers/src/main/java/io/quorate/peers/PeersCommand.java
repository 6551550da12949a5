package io.quorate.peers;

import io.quorate.benchmarks.cli.HostsOptions;
import io.quorate.benchmarks.cli.MeasurementPlan;
import io.quorate.benchmarks.cli.RunRecorder;
import io.quorate.benchmarks.process.Host;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.peers.etcd.EtcdPeer;
import io.quorate.peers.locks.LocksCommand;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate peers}: other systems and Quorate, side by side in one run. */
@Command(name = "peers",
        subcommands = {FailoverCommand.class, ClientsCommand.class, YcsbCommand.class,
    LocksCommand.class},
        header = "Compares Quorate with other systems in one run, and records it.",
        synopsisHeading = "%nUsage: ",
        description = """

            Each system runs three nodes, on this machine or on your --hosts, and one client. All
            systems get the same commands, durability and window. Each JMH fork measures one load
            on a new cluster, and the forks are interleaved.

            The tables show geometric means over the forks, with 95 %% intervals. Each system is
            compared with Quorate used in the same way: through a client on the network, called in
            the leader's process, or deployed with a process for each node. Deployed nodes and
            their client each run on a separate test host; nodes that share a JVM use loopback.

            A figure that cannot be measured is shown as a dash, with the reason below the table. A
            peer shows ERROR if it applied fewer commands than it answered, or if it applied more
            although there was no failover.
            """,
        footer = """

            Columns:
              x quorate   commits per second, relative to Quorate used in the same way
              bytes/op    heap allocation per command, by nodes and client together; a dash if the
                          nodes are separate processes, whose heaps the suite cannot see
              CPU s/M     CPU seconds per million commands, for nodes and client together
              failover    time from killing the leader until a command sent after that is answered;
                          measured with common timeouts, and with each peer's lowest usable ones

            Examples:
              quorate peers                                       all systems, about two hours
              quorate peers --only quorate,aeron-cluster          two of them
              quorate peers --only quorate-deployed,aeron-cluster-deployed
                                                                  with a process for each node
              quorate peers failover                              one table of four faults
              quorate peers clients                               many clients, against Redis
              quorate peers ycsb                                  mixes of reads and updates
              quorate peers --hosts alpha,beta,gamma              on three servers of your own
              quorate peers --durability fsync --forks 5          sync to disk before answering
              quorate peers --rates 1000,10000,100000             latency against offered load, too
              quorate peers --full --only quorate-deployed,aeron-cluster-deployed
                                                                  32 B to 16 KiB, also with fsync

            See docs/measure/other-systems-and-hosts.md for the method and its limits.""")
public final class PeersCommand extends Verb {
    private static final String NAME = "peers";
    private static final List<Integer> WINDOWS = List.of(1, 64, 1024);
    private static final List<Integer> ALL_PAYLOADS = List.of(32, 256, 1024, 16_384);
    private static final int PAYLOAD_MAX = 65_536;
    private static final int WINDOW_MAX = 16_384;
    private static final int RATE_MIN = 100;
    private static final int RATE_MAX = 10_000_000;

    @Option(names = "--only", paramLabel = "NAME", split = ",",
            description = "Measures only these peers, separated by commas: quorate,"
            + " aeron-cluster, zookeeper, etcd, ratis, quorate-in-process, sofajraft,"
            + " microraft, quorate-deployed, aeron-cluster-deployed, zookeeper-deployed,"
            + " ratis-deployed, sofajraft-deployed."
            + " The last five and etcd run as separate processes, which --hosts requires."
            + " Variants of Quorate run only if named:"
            + " quorate-deployed-no-offload, quorate-deployed-8-processors,"
            + " quorate-deployed-keys, quorate-deployed-driver-thread,"
            + " quorate-deployed-small-sockets, quorate-deployed-small-shm,"
            + " quorate-deployed-small-pages, quorate-deployed-xfs, quorate-deployed-released.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--links", paramLabel = "LINKS",
            description = "What connects deployed nodes: hosts (network namespaces with MTU 1500;"
            + " the default where they can be created), hosts-lossy or hosts-reordering (the same,"
            + " losing or reordering some datagrams), loopback (datagrams of 1,408 bytes), or"
            + " loopback-64k (datagrams of 64 KiB, a laboratory set-up).")
    private String links;

    @Mixin
    private HostsOptions hosts = new HostsOptions();

    @Option(names = "--peer", paramLabel = "JAR",
            description = "Adds your own system from a jar; see benchmarks/peers/examples.")
    private List<Path> jars = new ArrayList<>();

    @Option(names = "--program", paramLabel = "NAME=COMMAND",
            description = "Adds your own system, run by a program that uses a line-based text"
            + " protocol; see benchmarks/peers/examples.")
    private List<String> programs = new ArrayList<>();

    @Option(names = "--durability", paramLabel = "LEVEL",
            description = "Durability of an acknowledged command: page-cache (the default), fsync"
            + " or memory.")
    private String durability;

    @Option(names = "--full", description = "Measures commands of 32, 256, 1024 and 16384 bytes:"
            + " one run with page-cache and one with fsync, unless --durability names one.")
    private boolean isFull;

    @Option(names = "--payloads", paramLabel = "BYTES", split = ",",
            description = "Command sizes, 8 to 65536, separated by commas. Default: 32.")
    private List<Integer> payloads = new ArrayList<>();

    @Option(names = "--windows", paramLabel = "N", split = ",",
            description = "Numbers of outstanding commands, separated by commas."
            + " Default: 1,64,1024.")
    private List<Integer> windows = new ArrayList<>();

    @Option(names = "--rates", paramLabel = "PER_SECOND", split = ",",
            description = "Also offers commands at these rates, with up to 1,024 outstanding,"
            + " and draws latency against offered load.")
    private List<Integer> rates = new ArrayList<>();

    @Option(names = "--forks", paramLabel = "N", defaultValue = "3",
            description = "JVMs for each peer and load. Default: ${DEFAULT-VALUE}.")
    private int forks;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "2",
            description = "How long a fork measures its load. It first warms up for three quarters"
            + " of that time, and then for up to two minutes until the JIT compilers are idle."
            + " Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(names = "--failovers", paramLabel = "N", defaultValue = "2",
            description = "How many times each fork kills the leader, at each of the two timeout"
            + " settings; 0 skips failovers. Default: ${DEFAULT-VALUE}.")
    private int failovers;

    @Option(names = "--resume", description = "Continues the newest interrupted or failed run of"
            + " the same command. Forks that succeeded are not run again.")
    private boolean isResumed;

    @Override
    public Integer call() throws IOException {
        final UserSuppliedPeers external = external();
        final List<PeerKind> kinds = onHosts(kinds(external.kinds()));
        levels().forEach(level -> plan(kinds, level, Links.LOOPBACK));   // before any login
        final OptionalInt onHosts = PeerHosts.runIfNeeded(hosts, links, kinds, spec);
        if (onHosts.isPresent()) {
            return onHosts.getAsInt();
        }
        final Links chosen = hosts.count() > 0 ? Links.SSH : links(kinds, external.kinds());
        final List<PeerComparisonPlan> plans = fromInterrupted(
                levels().stream().map(level -> plan(kinds, level, chosen)).toList());
        noteIdleOptions(plans.get(0));
        plans.forEach(plan -> out().println(plan.describe()));
        out().flush();
        int exitCode = ExitCode.OK;
        for (final PeerComparisonPlan plan : plans) {
            final boolean goesOn = isResumed && (plan.equals(plans.get(0))
                    || RunRecorder.wasInterrupted(NAME, commandLine(plan)));
            final PeerForkStarter starter = new PeerForkStarter(PeerForkStarter.settings(
                    plan.able(), plan::links, plan.durability(), forks), List.of(), external);
            exitCode = Math.max(exitCode,
                    new PeerRun(NAME, commandLine(plan), plan.cases(), starter, out()).measure(
                            goesOn, (run, failed) -> PeerReport.of(plan, run, failed)));
        }
        return exitCode;
    }

    /** With {@code --full --resume}, leaves out the first run if it was finished. */
    private List<PeerComparisonPlan> fromInterrupted(final List<PeerComparisonPlan> plans) {
        return isResumed && plans.size() > 1
                && !RunRecorder.wasInterrupted(NAME, commandLine(plans.get(0)))
                        ? plans.subList(1, plans.size()) : plans;
    }

    private void noteIdleOptions(final PeerComparisonPlan plan) {
        if (isFull && !payloads.isEmpty()) {
            out().println("note: --payloads overrides the command sizes of --full");
        }
        final List<String> elsewhere = plan.able().stream()
                .filter(kind -> plan.links(kind) != plan.links()).map(PeerKind::label).toList();
        if (links != null && !elsewhere.isEmpty()) {
            out().println("note: --links " + links + " has no effect on "
                    + String.join(", ", elsewhere) + ", whose nodes share a JVM");
        }
    }

    private UserSuppliedPeers external() {
        try {
            return UserSuppliedPeers.of(jars, programs);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /** The systems to measure: all external ones, and those that {@code --only} names. */
    private List<PeerKind> kinds(final List<PeerKind> external) {
        if (only.stream().distinct().count() != only.size()) {
            throw new BadInputException("--only names a peer twice: " + String.join(",", only));
        }
        try {
            final Stream<PeerKind> ours = only.isEmpty() ? Stream.of(PeerKind.values())
                    .filter(kind -> !kind.isDeployedOverTcp() || kind.equals(PeerKind.ETCD)
                            || links == null
                            || !links.startsWith(Links.HOSTS.label() + "-"))
                    : only.stream().map(PeerKind::of);
            return Stream.concat(ours, external.stream()).sorted().toList();
        } catch (final IllegalArgumentException e) {
            throw new BadInputException("--only: " + e.getMessage(), e);
        }
    }

    /** With {@code --hosts}, leaves out the systems that cannot use them, unless they are named. */
    private List<PeerKind> onHosts(final List<PeerKind> kinds) {
        if (hosts.count() == 0) {
            return kinds;
        }
        final boolean areNamed = !only.isEmpty() || !jars.isEmpty()
                || !programs.isEmpty();
        kinds.stream().filter(kind -> areNamed && !kind.runsOnOtherMachines()).findFirst()
                .ifPresent(kind -> {
                    throw new BadInputException(kind + " runs only on this machine; with --hosts,"
                            + " --only accepts " + Stream.of(PeerKind.values())
                                    .filter(PeerKind::runsOnOtherMachines).map(PeerKind::label)
                                    .collect(Collectors.joining(",")));
                });
        return kinds.stream().filter(PeerKind::runsOnOtherMachines).toList();
    }

    /** Chooses the links of all deployed peers: test hosts, unless something rules them out. */
    private Links links(final List<PeerKind> kinds, final List<PeerKind> external) {
        final Links wanted = wantedLinks();
        if (wanted.hasHosts() && wanted != Links.HOSTS && kinds.contains(PeerKind.ETCD)
                && EtcdPeer.isInstalled(Host.LOOPBACK)) {
            throw new BadInputException("--links " + links + " disturbs only UDP, and etcd uses"
                    + " TCP; name the other peers with --only");
        }
        final Optional<PeerKind> overTcp = kinds.stream()
                .filter(kind -> kind.isDeployedOverTcp() && !kind.equals(PeerKind.ETCD))
                .findFirst();
        if (wanted.hasHosts() && wanted != Links.HOSTS && overTcp.isPresent() && !only.isEmpty()) {
            throw new BadInputException("--links " + links + " disturbs only UDP, and "
                    + ComparedSystems.title(overTcp.get().label())
                    + " uses TCP; leave it out of --only");
        }
        if (!wanted.hasHosts() || kinds.stream().noneMatch(PeersCommand::isDeployed)) {
            return wanted;
        }
        final Optional<String> why = external.stream().filter(PeersCommand::isDeployed).findFirst()
                .map(kind -> kind + " starts its own nodes, which cannot be put on test hosts");
        if (why.isEmpty()) {
            return TestHosts.orLoopback(links != null, out()).hasHosts() ? wanted : Links.LOOPBACK;
        }
        if (links != null) {
            throw new BadInputException("--links " + links + ": " + why.get()
                    + "; use --links loopback");
        }
        out().println("note: " + why.get() + ", so all peers use " + Links.LOOPBACK.description());
        return Links.LOOPBACK;
    }

    private Links wantedLinks() {
        try {
            return links == null ? Links.HOSTS : Links.ofLabel(links);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException("--" + e.getMessage(), e);
        }
    }

    private static boolean isDeployed(final PeerKind kind) {
        return kind.way() == PeerKind.Way.DEPLOYED;
    }

    private PeerComparisonPlan plan(final List<PeerKind> kinds, final Durability level,
            final Links chosen) {
        MeasurementPlan.requireValidForks(forks);
        if (failovers < 0 || !(seconds >= 0.1 && seconds <= 600)) {
            throw new BadInputException("--failovers must be 0 or more, and --seconds 0.1 to 600");
        }
        return new PeerComparisonPlan(kinds, level, chosen, payloads(), windows(), rates(), seconds,
                failovers, forks);
    }

    private List<Integer> windows() {
        if (windows.stream().anyMatch(window -> window < 1 || window > WINDOW_MAX)) {
            throw new BadInputException("--windows must be 1 to 16384 commands, not " + windows);
        }
        return !windows.isEmpty() ? windows.stream().distinct().sorted().toList()
                : WINDOWS;
    }

    private List<Integer> rates() {
        if (rates.stream().anyMatch(rate -> rate < RATE_MIN || rate > RATE_MAX)
                || rates.stream().distinct().count() == 1) {
            throw new BadInputException("--rates needs two or more rates of 100 to 10000000"
                    + " commands a second");
        }
        return rates.stream().distinct().sorted().toList();
    }

    private List<Integer> payloads() {
        if (payloads.stream().anyMatch(bytes -> bytes < Long.BYTES || bytes > PAYLOAD_MAX)) {
            throw new BadInputException("--payloads must be 8 to 65536 bytes, not " + payloads);
        }
        return !payloads.isEmpty() ? payloads.stream().distinct().sorted().toList()
                : isFull ? ALL_PAYLOADS : List.of(32);
    }

    /** Returns the durability levels to measure. Each level gets a separate run. */
    private List<Durability> levels() {
        if (durability == null) {
            return isFull ? List.of(Durability.PAGE_CACHE, Durability.FSYNC)
                    : List.of(Durability.PAGE_CACHE);
        }
        try {
            return List.of(Durability.ofLabel(durability));
        } catch (final IllegalArgumentException e) {
            throw new BadInputException("--" + e.getMessage(), e);
        }
    }

    private List<String> commandLine(final PeerComparisonPlan plan) {
        final List<String> words = new ArrayList<>(List.of("peers",
                "--durability", plan.durability().label(), "--links", plan.links().label(),
                "--forks", Integer.toString(forks), "--seconds", Double.toString(seconds),
                "--failovers", Integer.toString(plan.trials())));
        if (isFull) {
            words.add("--full");
        }
        if (!payloads.isEmpty()) {
            words.addAll(List.of("--payloads", joined(payloads)));
        }
        if (!windows.isEmpty()) {
            words.addAll(List.of("--windows", joined(windows)));
        }
        if (!rates.isEmpty()) {
            words.addAll(List.of("--rates", joined(rates)));
        }
        if (!only.isEmpty()) {
            words.addAll(Arrays.asList("--only", String.join(",", only)));
        }
        words.addAll(hosts.arguments());
        jars.forEach(jar -> words.addAll(List.of("--peer", jar.toString())));
        programs.forEach(program -> words.addAll(List.of("--program", program)));
        return words;
    }

    private static String joined(final List<Integer> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
