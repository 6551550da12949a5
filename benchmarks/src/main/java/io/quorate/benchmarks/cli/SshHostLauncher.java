package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.process.OrphanGuard;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.process.SshHosts.Traffic;
import io.quorate.results.Links;
import io.quorate.results.host.Environment;
import io.quorate.results.run.InterruptedRun;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Fits benchmarks to the hosts of {@code --hosts}, and runs the command again once they are
 * prepared. The forks inherit the hosts from that second JVM's environment.
 */
public final class SshHostLauncher {
    private static final String NODES = "nodes";
    private static final String MEMBERS = "3";           // of a benchmark without "nodes"

    private SshHostLauncher() {
    }

    /** Returns the parameters that the hosts imply, unless others are given. */
    static Map<String, String> defaults(final int hosts) {
        return hosts == 0 ? Map.of()
                : Map.of(Links.KEY, Links.SSH.label(), NODES, Integer.toString(hosts),
                        "security", "required");
    }

    /**
     * Returns what a reader must know about these cases on that many hosts; nothing for 0.
     *
     * @throws BadInputException if one cannot run there
     */
    static List<String> review(final List<BenchmarkCase> cases, final int hosts) {
        if (hosts == 0) {
            return List.of();
        }
        cases.forEach(each -> requireFits(each, hosts));
        final List<String> notes = new ArrayList<>();
        cases.stream().filter(each -> members(each) < hosts).map(each -> name(each) + " with "
                + members(each) + " members uses only the first " + members(each) + " hosts")
                .distinct().forEach(notes::add);
        if (cases.stream().anyMatch(each -> each.declaration().has(Trait.STOPS_LEADER))) {
            notes.add("a failover is timed by the client's clock, so it includes the time that the"
                    + " signal takes to reach the host, about half of ssh_round_trip_us in"
                    + " env.txt");
        }
        if (cases.stream().anyMatch(each -> !each.declaration().headline().isEmpty())) {
            notes.add("only the phases vote and establish are measured, because the others begin"
                    + " and end on different hosts, whose clocks need not agree");
        }
        notes.add("noise is measured only on the client's machine, not on the hosts");
        return List.copyOf(notes);
    }

    private static void requireFits(final BenchmarkCase each, final int hosts) {
        if (!each.declaration().whyNotOnHosts().isEmpty()) {
            throw new BadInputException(name(each) + " cannot use --hosts, because "
                    + each.declaration().whyNotOnHosts() + "; choose among "
                    + BenchmarkCatalogue.matching(List.of(), List.of()).stream()
                            .map(other -> Declaration.of(other.getUsername()))
                            .filter(other -> other.whyNotOnHosts().isEmpty())
                            .map(other -> other.name().replaceFirst("\\..*", "")).sorted()
                            .collect(Collectors.joining(", ")));
        }
        if (!Links.SSH.label().equals(each.params().get(Links.KEY))) {
            throw new BadInputException("links=" + each.params().get(Links.KEY) + " runs on this"
                    + " machine, and cannot be combined with --hosts; leave out one of them");
        }
        if (members(each) > hosts) {
            throw new BadInputException(name(each) + " needs a host for each of its "
                    + members(each) + " members, and --hosts names " + hosts + "; name more hosts"
                    + (each.params().containsKey(NODES) ? ", or leave out nodes" : ""));
        }
    }

    private static String name(final BenchmarkCase each) {
        return BenchmarkCatalogue.shortName(each.benchmark());
    }

    /** A value that is no number is refused with the other parameters. */
    private static int members(final BenchmarkCase each) {
        final String nodes = each.params().getOrDefault(NODES, MEMBERS);
        return nodes.matches("\\d{1,9}") ? Integer.parseInt(nodes) : 0;
    }

    /** Returns a note if some of these hosts, or one and this machine, are the same machine. */
    public static List<String> notesOn(final List<Environment> hosts) {
        return hosts.isEmpty() ? List.of() : Environment.capture(RunRecorder.results())
                .withHosts(hosts).sharedKernelWarning().stream().toList();
    }

    /**
     * Refuses to resume a run on other hosts than those with which it began.
     *
     * @param hosts the facts of today's hosts; empty without {@code --hosts}
     */
    public static void requireSameHosts(final InterruptedRun run, final List<Environment> hosts) {
        final List<String> differences =
                Environment.hostDifferences(Environment.read(run.path()).hosts(), hosts);
        if (!differences.isEmpty()) {
            throw new BadInputException(run.path() + " was started on hosts (A) that differ from"
                    + " the current ones (B), so its results cannot be combined with new ones: "
                    + differences.get(0) + "; run without --resume");
        }
    }

    static Traffic traffic(final List<BenchmarkCase> cases) {
        return cases.stream().map(each -> "tcp".equals(each.params().get("transport")) ? Traffic.TCP
                : "tcp".equals(each.params().get("transport.client"))
                        || !each.params().getOrDefault("clients", "0").matches("0+")
                        ? Traffic.UDP_BETWEEN_HOSTS
                : Traffic.UDP_WITH_CLIENT)
                .max(Comparator.naturalOrder()).orElseThrow();
    }

    /**
     * Runs {@code quorate ARGUMENTS} with the hosts, and returns its exit code. Returns nothing if
     * there are no hosts, or if this JVM has them already.
     */
    static OptionalInt runIfNeeded(final HostsOptions options, final List<BenchmarkCase> cases,
            final List<String> arguments, final PrintWriter out) {
        return options.count() == 0 ? OptionalInt.empty()
                : runIfNeeded(options, traffic(cases), Main.class, arguments, out);
    }

    /** Does the same for a command that has another main class. */
    public static OptionalInt runIfNeeded(final HostsOptions options, final Traffic traffic,
            final Class<?> main, final List<String> arguments, final PrintWriter out) {
        if (SshHosts.isOnClient()) {
            return OptionalInt.empty();
        }
        try {
            MachineLock.ofRun().close();                 // before anything is copied in vain
            try (SshHosts hosts = options.connect(traffic, out)) {
                return OptionalInt.of(
                        OrphanGuard.run(hosts.onClient(TestHostLauncher.again(main, arguments))));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot run with the hosts: " + e.getMessage(), e);
        }
    }
}
