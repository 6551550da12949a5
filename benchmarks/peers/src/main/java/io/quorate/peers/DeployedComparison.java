package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.benchmarks.cli.HostsOptions;
import io.quorate.benchmarks.cli.MeasurementPlan;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** What the subcommands of {@code peers} share that compare systems of three processes. */
abstract class DeployedComparison<S extends DeployedComparison.Contender> extends Verb {
    @Option(names = "--only", paramLabel = "NAME", split = ",",
            description = "Measures only these systems, separated by commas.")
    private List<String> only = new ArrayList<>();

    @Option(names = "--forks", paramLabel = "N", defaultValue = "5",
            description = "Forks for each cell of the table, each with a new cluster; at most "
            + MeasurementPlan.FORKS_MAX + ". Default: ${DEFAULT-VALUE}.")
    int forks;

    @Option(names = "--durability", paramLabel = "LEVEL", defaultValue = "page-cache",
            description = "Durability of an acknowledged write: page-cache (the default) or fsync.")
    private String durabilityLabel;

    @Option(names = "--links", paramLabel = "LINKS",
            description = "What connects the nodes: hosts (network namespaces; the default where"
            + " they can be created) or loopback.")
    private String linksLabel;

    @Mixin
    private HostsOptions hosts = new HostsOptions();

    @Option(names = "--resume", description = "Continues the newest interrupted run of the same"
            + " command. Forks that have finished are not run again.")
    private boolean isResumed;

    List<S> systems;
    Links links;
    private Durability durability;

    /** A system that such a command can measure. */
    interface Contender {
        /** Returns the short name. */
        String label();

        PeerKind kind();
    }

    /** Returns the systems that the command can measure, in the order of its tables. */
    abstract List<S> possible();

    /** Says what runs, for the line that announces the run. */
    String describeProcesses() {
        return "each as three processes";
    }

    /** Says when a write counts as done. */
    String describe(final Durability level) {
        return ComparedSystems.describe(level.label());
    }

    /** Refuses the command's own options if they are wrong, before anything is started. */
    abstract void requireValid();

    /** Measures the {@link #systems} on the {@link #links}, and returns the exit code. */
    abstract int compare() throws IOException;

    @Override
    public final Integer call() throws IOException {
        requireSharedValid();
        systems = only.isEmpty() ? possible() : named();
        requireValid();
        final OptionalInt onHosts = PeerHosts.runIfNeeded(hosts, linksLabel,
                systems.stream().map(Contender::kind).toList(), spec);
        if (onHosts.isPresent()) {
            return onHosts.getAsInt();
        }
        systems = systems.stream().filter(this::isInstalled).toList();
        links = hosts.count() > 0 ? Links.SSH : chooseLinks();
        return compare();
    }

    private void requireSharedValid() {
        final List<OptionSpec> before =
                spec.parent().commandLine().getParseResult().matchedOptions();
        if (!before.isEmpty()) {
            throw new BadInputException(before.get(0).longestName() + " has no effect before \""
                    + spec.name() + "\"; put all options after the subcommand");
        }
        MeasurementPlan.requireValidForks(forks);
        if (!List.of("page-cache", "fsync").contains(durabilityLabel)) {
            throw new BadInputException("--durability must be page-cache or fsync, not '"
                    + durabilityLabel + "'");
        }
        durability = Durability.ofLabel(durabilityLabel);
    }

    private List<S> named() {
        final List<S> named = only.stream().map(name -> possible().stream()
                .filter(each -> List.of(each.label(), each.kind().label()).contains(name))
                .findFirst().orElseThrow(() -> new BadInputException("--only: \"" + spec.name()
                        + "\" cannot measure '" + name + "'; choose from "
                        + joined(possible(), Contender::label)))).toList();
        return possible().stream().filter(named::contains).toList();
    }

    /** A system that is missing is left out with a note, unless the user has named it. */
    private boolean isInstalled(final S system) {
        final String hindrance = system.kind().hindrance(durability);
        if (!hindrance.isEmpty() && !only.isEmpty()) {
            throw new BadInputException("--only " + system.label() + ": " + hindrance);
        }
        if (!hindrance.isEmpty()) {
            out().println("note: " + system.label() + " is left out, because " + hindrance);
        }
        return hindrance.isEmpty();
    }

    private Links chooseLinks() {
        if (linksLabel == null || linksLabel.equals(Links.HOSTS.label())) {
            return TestHosts.orLoopback(linksLabel != null, out());
        }
        if (!linksLabel.equals(Links.LOOPBACK.label())) {
            throw new BadInputException("--links must be hosts or loopback, not '" + linksLabel
                    + "'");
        }
        return Links.LOOPBACK;
    }

    /** Returns JMH's parameters for one system: those that all forks have, and {@code own}. */
    final Map<String, List<String>> params(final S system,
            final Map<String, Object> own) {
        return PeerComparisonPlan.params(system.kind(), durability, links, own);
    }

    /**
     * Runs the forks, and returns the exit code.
     *
     * @param settings what the run records, besides the shared options
     * @param flags    for the forks' JVMs
     */
    final int measure(final List<BenchmarkCase> cases, final Map<String, String> settings,
            final List<String> flags, final Function<ComparedSystems, String> tables)
            throws IOException {
        out().println("Systems: " + joined(systems, Contender::label) + ", " + describeProcesses()
                + ". Total forks: " + forks * cases.size() + ". That takes about "
                + PeerRun.minutes(cases, forks) + " min.");
        out().flush();
        final Map<String, String> all = new TreeMap<>(settings);
        all.putAll(PeerForkStarter.settings(systems.stream().map(Contender::kind).toList(),
                kind -> links, durability, forks));
        return new PeerRun(spec.name(), commandLine(), cases,
                new PeerForkStarter(all, flags, UserSuppliedPeers.of(List.of(), List.of())), out())
                .measure(isResumed, (run, failures) -> tables.apply(new ComparedSystems(run,
                        failures.keySet().stream().<Map<String, String>>map(BenchmarkCase::params)
                                .toList()))
                        + failures.entrySet().stream().map(each ->
                                PeerResults.error(each.getKey(), each.getValue()) + "\n")
                                .collect(Collectors.joining())
                        + (forks == 1 ? "intervals: none, because there is only one fork\n" : "")
                        + links.legend() + describe(durability) + "\n");
    }

    /** Returns the command as it was typed, without {@code --resume}. */
    private List<String> commandLine() {
        return spec.root().commandLine().getParseResult().originalArgs().stream()
                .filter(word -> !word.equals("--resume")).toList();
    }

    /** Joins the names of some things with commas. */
    static <T> String joined(final Collection<T> things, final Function<T, String> name) {
        return things.stream().map(name).collect(Collectors.joining(","));
    }
}
