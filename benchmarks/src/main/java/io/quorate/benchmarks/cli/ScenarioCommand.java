package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.remote.ExternalFaultInjector;
import io.quorate.benchmarks.scenario.FailoverTimesReport;
import io.quorate.benchmarks.scenario.MemberJvmOptions;
import io.quorate.benchmarks.scenario.Scenario;
import io.quorate.benchmarks.scenario.ScenarioClusterFactory;
import io.quorate.benchmarks.scenario.ScenarioFinder;
import io.quorate.benchmarks.scenario.ScenarioOutcome;
import io.quorate.benchmarks.scenario.ScenarioRun;
import io.quorate.results.Links;
import io.quorate.results.network.Network;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunInfo;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.Trial;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import io.quorate.server.client.RemoteCluster;
import io.quorate.sim.SimulationFailure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code quorate scenario}: runs a scenario file and prints what happened to the cluster and its
 * clients.
 */
@Command(name = "scenario",
        header = "Injects the faults of a scenario, and shows their effect on cluster and clients.",
        synopsisHeading = "%nUsage: ",
        description = """

        A scenario is either built in or a TOML file. The output shows each event with its time,
        each change of health (GREEN, YELLOW, RED), the effect on clients, and a verdict.
        --processes supports all faults except disk-stall; clock-step needs libfaketime.
        A scenario with shards cannot run in one JVM, so it uses processes unless you give --sim.

        Exits with code 0 if the scenario's expectations are met and no acknowledged write is
        lost, and with code 1 if not. Exits with code 2, without running anything, if the scenario
        is invalid or cannot be run.

        With --cluster, the scenario uses the running members that FILE names, with their own
        settings. They can be on hosts, in containers or in network namespaces. The --injector
        COMMAND injects the faults. It reads one request per line, and answers each with one line:
          request                      answer
          faults                       done NAME NAME ... (the faults that it supports)
          strike FAULT MEMBER AMOUNT   done, or failed REASON (starts a fault)
          mend FAULT MEMBER            done, or failed REASON (ends a fault)
        AMOUNT is in nanoseconds for slow-node and clock-step, a fraction for lossy-link, and
        otherwise 0. When its input ends, the injector must end all faults and exit.
        """,
        footer = """

        Examples:
          quorate scenario --list
          quorate scenario leader-lost                  run the members in this JVM, in real time
          quorate scenario leader-lost --sim            simulate; a seed always gives the same run
          quorate scenario leader-lost --processes      run processes, and use kill -9
          quorate scenario leader-cut-off --processes   cut the leader off with a relay
          quorate scenario leader-lost --network three-regions --sim
          quorate scenario leader-killed --processes --repeat 30
          quorate scenario leader-lost --cluster server/deploy/namespaces.properties
              --injector 'server/deploy/namespaces injector'
          quorate scenario --show leader-lost > mine.toml
          quorate scenario mine.toml

        examples/scenario.toml describes the file format.""")
final class ScenarioCommand extends Verb {
    private static final int PROGRESS_SECONDS = 5;

    @Parameters(arity = "0..1", paramLabel = "SCENARIO",
            description = "The name of a built-in scenario, or a TOML file.")
    private String word;

    @ArgGroup
    private Where where = new Where();

    @Option(names = "--seed", paramLabel = "S", defaultValue = "42",
            description = "The seed for all random choices; default: 42.")
    private long seed;

    @Option(names = "--list", description = "Lists the built-in scenarios.")
    private boolean isList;

    @Option(names = "--show", description = "Prints the scenario's file, and runs nothing.")
    private boolean isShown;

    @Option(names = "--repeat", paramLabel = "N", defaultValue = "1",
            description = "Runs the scenario N times on one cluster, and prints the failover"
            + " times.")
    private int times;

    private static final class Where {
        @Option(names = "--sim", description = "Runs in the simulator, in virtual time; nothing is"
                + " recorded.")
        private boolean isVirtual;

        @Option(names = "--processes", description = "Runs each member as a process on this host.")
        private boolean isOnProcesses;

        @Option(names = "--cluster", paramLabel = "FILE",
                description = "Uses the running cluster that FILE describes.")
        private Path cluster;

        String label() {
            return cluster != null ? "cluster" : isOnProcesses ? "processes" : "in-process";
        }
    }

    @Option(names = "--injector", paramLabel = "COMMAND",
            description = "With --cluster: a program that injects faults into its members.")
    private String injector;

    @Mixin
    private NetworkOptions networkOptions = new NetworkOptions();

    private final long startNs = System.nanoTime();
    private final StringBuilder told = new StringBuilder();
    private RunPart part;                                // null where nothing is recorded

    @Override
    public Integer call() {
        if (isList) {
            IgnoredOptions.noteAllBut(spec, "with --list", "--list");
            list();
            return ExitCode.OK;
        }
        if (word == null) {
            throw new BadInputException("scenario needs a name or a file; \"quorate scenario"
                    + " --list\" lists the built-in scenarios");
        }
        final Scenario scenario = ScenarioFinder.of(word);
        if (isShown) {
            IgnoredOptions.noteAllBut(spec, "with --show", "--show", "SCENARIO");
            out().print(ScenarioFinder.text(word));
            out().flush();
            return ExitCode.OK;
        }
        where.isOnProcesses |= scenario.shards() > 1 && where.cluster == null && !where.isVirtual;
        return run(overNetwork(scenario));
    }

    private Scenario overNetwork(final Scenario scenario) {
        final Network network = networkOptions.network();
        if (network.isNone()) {
            return scenario;
        }
        if (where.cluster != null) {
            throw new BadInputException("the members of --cluster have their own network; leave"
                    + " out --network and --round-trip");
        }
        scenario.obstacleOn(network).ifPresent(why -> {
            throw new BadInputException(why);
        });
        say("network: " + network.describe());
        network.unusedPlaces(scenario.members()).ifPresent(note -> say("note: " + note));
        if (where.isOnProcesses) {
            say("note: " + PlannedNetwork.LABORATORY);
        } else if (!where.isVirtual && !network.client().isEmpty()) {
            say("note: the client's site has no effect without --sim or --processes, because the"
                    + " client then runs in the members' JVM and calls them directly");
        }
        return scenario.over(network);
    }

    private void list() {
        for (final String name : ScenarioFinder.NAMES) {
            out().println(String.format(Locale.ROOT, "%-34s %s", name, ScenarioFinder.of(name)
                    .title()));
        }
        out().flush();
    }

    private int run(final Scenario scenario) {
        if (times < 1) {
            throw new BadInputException("--repeat must be 1 or more, not " + times);
        }
        if (injector != null && where.cluster == null) {
            throw new BadInputException("--injector needs --cluster FILE; members that the scenario"
                    + " starts itself need no injector");
        }
        if (where.cluster != null && times == 1) {
            IgnoredOptions.note(spec, "with --cluster, unless you add --repeat", "--seed");
        }
        try (ClusterUnderTest target = target(scenario)) {
            return where.isVirtual ? run(scenario, target) : record(scenario, target);
        } catch (final SimulationFailure failure) {
            say(failure.getMessage());
            return ExitCode.FAILED;
        }
    }

    private ClusterUnderTest target(final Scenario scenario) {
        if (where.cluster != null) {
            final RemoteCluster cluster = RemoteCluster.of(where.cluster).withMembers();
            return ScenarioClusterFactory.remote(scenario, cluster,
                    injector == null ? null : new ExternalFaultInjector(injector));
        }
        return where.isVirtual
                ? ScenarioClusterFactory.virtual(scenario, seed, RunInfo.shellCommand(typed()))
                : where.isOnProcesses ? ScenarioClusterFactory.processes(scenario, seed)
                : ScenarioClusterFactory.inProcess(scenario, seed);
    }

    /** Records the runs in {@code results/runs/}, each as a trial, with the printed text. */
    private int record(final Scenario scenario, final ClusterUnderTest target) {
        final RunFolder folder = new JmhFork().newFolder("scenario-" + scenario.name(),
                typed(), List.of(params(scenario)));
        final RunRecorder recorder = new RunRecorder(folder);
        try (recorder) {
            System.setProperty(RunFolder.PROPERTY, folder.path().toString());
            try (RunPart part = RunPart.ofThisJvm()) {
                this.part = part;
                final int code = run(scenario, target);
                Files.writeString(folder.path().resolve("scenario.txt"), told.toString());
                folder.finish();
                say("recorded: " + folder.path());
                return code;
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot record the scenario", e);
        } finally {
            folder.discardIfEmpty();
        }
    }

    private Map<String, String> params(final Scenario scenario) {
        final Map<String, String> params = new TreeMap<>();
        if (where.cluster == null) {
            params.putAll(scenario.settings());
            params.putAll(network(scenario.settings()));
            params.putAll(scenario.network().params());
        } else {
            params.put("cluster", where.cluster.getFileName().toString());
        }
        params.put("nodes", Integer.toString(scenario.nodes()));
        params.put("observers", Integer.toString(scenario.observers()));
        params.put("rate", Integer.toString(scenario.load().perSecond()));
        if (where.isOnProcesses) {
            final MemberJvmOptions jvm = scenario.jvm();
            params.put("touched-heap", jvm.touchedBytes() / (1 << 20) + "MiB");
            params.put("jvm", String.join(" ", jvm.flags()));
        }
        params.put("ground", where.label());
        params.put("seed", Long.toString(seed));
        return params;
    }

    /** Names links and driver threading as benchmarks do, unless the file sets an MTU. */
    private Map<String, String> network(final Map<String, String> settings) {
        if (where.isVirtual || settings.containsKey("transport.aeron.mtu")) {
            return Map.of();
        }
        if ("tcp".equals(settings.get("transport"))) {
            return Map.of(Links.KEY, Links.LOOPBACK.label());
        }
        final boolean hasDriverThread = !where.isOnProcesses
                || settings.containsKey("transport.aeron.idle")
                || "shared".equals(settings.get("transport.aeron.threading"));
        return hasDriverThread
                ? Map.of(Links.KEY, Links.LOOPBACK.label(), MemberSettings.DRIVER, "shared")
                : Map.of(Links.KEY, Links.LOOPBACK.label());
    }

    private void requireHealth(final ScenarioRun run) {
        final String advice = "\"quorate status " + where.cluster + "\" shows which are unhealthy";
        if (!withProgress(run, () -> run.awaitHealth(
                () -> say("waiting up to 3 min for all members to be healthy; " + advice)))) {
            throw new BadInputException("nothing was done, because not all members of "
                    + where.cluster + " are healthy; " + advice);
        }
    }

    private int run(final Scenario scenario, final ClusterUnderTest target) {
        final List<ScenarioOutcome> all = new ArrayList<>();
        final SplittableRandom random = new SplittableRandom(seed);
        for (int time = 0; time < times; time++) {
            final ScenarioRun run = new ScenarioRun(scenario, target);
            if (where.cluster != null && time == 0) {
                requireHealth(run);
            }
            final ScenarioOutcome outcome = withProgress(run,
                    times == 1 ? run::run : () -> run.runAsTrial(random, where.cluster == null));
            all.add(outcome);
            if (times == 1 || !outcome.isGood()) {
                outcome.lines().forEach(this::say);
            } else {
                say(scenario.name() + ", run " + (time + 1) + " of " + times + ": as expected, "
                        + failoverOf(outcome));
            }
            if (part != null) {
                part.record(outcome.addTo(
                        Trial.of("scenario." + scenario.name(), params(scenario), time, seed)));
            }
        }
        if (times > 1 && all.stream().anyMatch(outcome -> !outcome.times().isEmpty())) {
            say(FailoverTimesReport.table(all));
        }
        return all.stream().allMatch(ScenarioOutcome::isGood) ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Prints from another thread, so that a slow terminal cannot delay the measured client. */
    private <T> T withProgress(final ScenarioRun run, final Supplier<T> work) {
        final ScheduledExecutorService progress = Executors.newSingleThreadScheduledExecutor();
        var _ = progress.scheduleWithFixedDelay(() -> {
            final PrintWriter err = spec.commandLine().getErr();
            err.println("after " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs)
                    + " s: " + run.activity());
            err.flush();
        }, PROGRESS_SECONDS, PROGRESS_SECONDS, TimeUnit.SECONDS);
        try {
            return work.get();
        } finally {
            progress.shutdown();
        }
    }

    private static String failoverOf(final ScenarioOutcome outcome) {
        if (outcome.failoverNs() >= 0) {
            return String.format(Locale.ROOT, "failover %.1f ms", outcome.failoverNs() / 1e6);
        }
        return outcome.elections() == 0 ? "no failover"
                : "failover not timed: timing needs exactly one step before the election, and an"
                        + " acknowledged write after it";
    }

    private void say(final String line) {
        told.append(line).append('\n');
        out().println(line);
        out().flush();
    }
}
