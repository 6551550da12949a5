package io.quorate.benchmarks.cli;

import io.quorate.results.Links;
import io.quorate.results.TextTable;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.host.Environment;
import io.quorate.results.page.RunPlotBuilder;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.peers.FailoverTable;
import io.quorate.results.peers.Headline;
import io.quorate.results.peers.WorkloadTables.Workload;
import io.quorate.results.peers.WorkloadTables;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunInfo;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes {@code docs/RESULTS.md} from the recorded runs. Each section shows the newest full run of
 * its kind, and is left out if there is none.
 */
final class ResultsPage {
    private final List<RecordedRun> newestFirst;
    private final Set<RecordedRun> shown = new LinkedHashSet<>();
    private final StringBuilder page = new StringBuilder();

    private ResultsPage(final List<RecordedRun> newestFirst) {
        this.newestFirst = newestFirst;
    }

    /** Returns the whole page. */
    static String of(final List<RecordedRun> newestFirst) {
        final ResultsPage results = new ResultsPage(newestFirst);
        results.summary();
        results.newest(WorkloadTables.RUN).ifPresent(results::workloads);
        results.newest(FailoverTable.RUN).ifPresent(results::failovers);
        results.heartbeats();
        results.commits();
        results.origins();
        return results.page.toString().strip() + "\n";
    }

    /** Returns the table that sums the page up, for a page in the folder {@code toHome}. */
    static String summary(final List<RecordedRun> newestFirst, final String toHome) {
        final List<ComparedSystems> sources = Headline.SUMMARY.stream()
                .flatMap(each -> each.source(newestFirst).stream()).toList();
        return Headline.table(Headline.SUMMARY, newestFirst, run -> link(toHome, run)).markdown()
                + "\nBrackets hold 95 % intervals. The systems of a row were measured in one run,"
                + " on " + sources.stream().map(each -> place(each.run())).distinct()
                        .collect(Collectors.joining(" or on "))
                + ". " + ComparedSystems.describe("page-cache") + sources.stream()
                        .filter(each -> each.run().info().name().equals(WorkloadTables.RUN))
                        .findFirst().map(each -> " " + new WorkloadTables(each).guarantees())
                        .orElse("")
                + (sources.stream().allMatch(each -> each.compilerNotes().isEmpty()) ? ""
                        : " JIT compilers were still at work in some measurements, which the linked"
                                + " runs count for each system.")
                + "\n";
    }

    private static String place(final RecordedRun run) {
        return run.environment().hosts().isEmpty()
                ? "one machine with " + run.environment().fact("cpu", "logical_count")
                        + " processors, with a network namespace for each process"
                : run.environment().sharedKernelWarning().isPresent()
                        ? "three hosts that are not separate machines" : "three servers";
    }

    private static String link(final String toHome, final RecordedRun run) {
        return toHome + PublishCommand.RECORDED + run.path().getFileName();
    }

    /** Prefers a run without fsync, because the summary is taken from such a run. */
    private Optional<ComparedSystems> newest(final String name) {
        return ComparedSystems.standard(name, newestFirst).stream()
                .min(Comparator.comparing(each -> each.setting("durability").equals("fsync")));
    }

    private void summary() {
        add("# Results");
        add("<!-- Written by \"quorate publish\" from results/recorded. Do not edit it. -->");
        add("This page compares Quorate with other systems, each with three members as processes."
                + " The last section lists the machines, and the command that repeats each run."
                + " [PEERS](PEERS.md) explains the method and how each system is set up."
                + " \"p50\" is the median, and \"p99\" the time that 99 % of the operations stay"
                + " below. \"Outstanding\" counts the operations that are under way at once.");
        add(summary(newestFirst, "../"));
        Headline.SUMMARY.forEach(each -> each.source(newestFirst).ifPresent(this::show));
    }

    private void show(final ComparedSystems systems) {
        shown.add(systems.run());
    }

    private void workloads(final ComparedSystems systems) {
        final WorkloadTables tables = new WorkloadTables(systems);
        add("## Latency against load");
        add(systems.setting("clients") + " clients read and update " + systems.setting("records")
                + " records of 1,000 random bytes, in the mixes of YCSB. The table shows the"
                + " operations a second with " + WorkloadTables.OUTSTANDING + " outstanding (higher"
                + " is better). A linearizable read sees every write that was answered before it"
                + " began, which costs a round of messages. "
                + ComparedSystems.describe(systems.setting("durability")));
        add(tables.peaks().markdown());
        tables.notes().forEach(this::add);
        for (final Workload workload : tables.workloads()) {
            picture(systems.run(), tables.plot(workload).id(), tables.plot(workload).title());
        }
        add("[The run](" + link("../", systems.run()) + ") has these figures as tables."
                + " [PERFORMANCE](PERFORMANCE.md#many-clients-on-few-processors) explains why the"
                + " rates are lower than those of one client's commits.");
        shown.add(systems.run());
    }

    private void failovers(final ComparedSystems systems) {
        final FailoverTable table = new FailoverTable(systems);
        add("## Failover");
        add("How long is a client unable to write after the leader fails? The table shows"
                + " the median in ms (lower is better), from " + table.trials() + " trials in each"
                + " cell. Every system has a heartbeat of " + systems.setting("heartbeatMs")
                + " ms, and suspects its leader after " + systems.setting("electionTimeoutMs")
                + " ms or more. Short timeouts always win here, so the last column counts the"
                + " elections that a system held under full load without any fault. "
                + ComparedSystems.describe(systems.setting("durability")));
        add(table.medians().markdown());
        add("After `kill -9`, the kernel closes the leader's connections, so a system can react"
                + " before its timeout. A paused leader is stopped by SIGSTOP. One that is cut off"
                + " exchanges no messages with the other members, and one that cannot receive"
                + " still sends to them.");
        table.notes().forEach(this::add);
        add("The longest failover of each cell, in ms:");
        add(table.longest().markdown());
        add("<details><summary>All timeouts</summary>");
        add(table.timeouts().markdown());
        add("</details>");
        shown.add(systems.run());
    }

    private void heartbeats() {
        final Set<String> networks = new HashSet<>();
        final List<RecordedRun> runs = newestFirst.stream()
                .filter(run -> run.info().name().equals(RunPlotBuilder.EXPERIMENT))
                .filter(run -> run.syncWarning().isEmpty())
                .sorted(Comparator.comparing(ResultsPage::hasOtherSettings)
                        .thenComparingInt(run -> -forksInAll(run)))
                .filter(run -> networks.add(network(run))).toList();
        if (!runs.isEmpty()) {
            add("## Effect of the heartbeat interval");
            add("This is Quorate alone, in a laboratory set-up with all members in one JVM."
                    + " [TUNING](TUNING.md) explains how to choose a heartbeat.");
        }
        for (final RecordedRun run : runs) {
            add(network(run).isEmpty() ? "The links between the members have no delay here."
                    : "On the network `" + network(run) + "`:");
            picture(run, "heartbeat", "Elections, failovers and commits by heartbeat");
            shown.add(run);
        }
    }

    private static boolean hasOtherSettings(final RecordedRun run) {
        return !run.info().settings().entrySet()
                .containsAll(Map.of("durability", "page-cache", "nodes", "3").entrySet());
    }

    /** Measures how full an experiment is, so that a small one does not replace the picture. */
    private static int forksInAll(final RecordedRun run) {
        return run.series().stream().mapToInt(series ->
                Math.min(ComparedSystems.ENOUGH_FORKS, series.observations().forks())).sum();
    }

    private static String network(final RecordedRun run) {
        final String roundTrip = run.info().settings().getOrDefault("roundTripMs", "0");
        final String named = run.info().settings().getOrDefault("network", "");
        return !named.isEmpty() && !named.equals("none") ? named.replaceFirst(":.*", "")
                : roundTrip.equals("0") ? "" : "roundTripMs=" + roundTrip;
    }

    private void commits() {
        final List<Headline> rows = new ArrayList<>();
        for (final String durability : List.of("page-cache", "fsync")) {
            for (final int payload : List.of(32, 1024)) {
                rows.add(Headline.commits(durability, payload, 1, Statistic.P50));
                rows.add(Headline.commits(durability, payload, 1, Statistic.P99));
                rows.add(Headline.commits(durability, payload, 1024, Statistic.THROUGHPUT));
            }
        }
        final TextTable table = Headline.table(rows, newestFirst, run -> link("../", run));
        if (!table.isEmpty()) {
            add("## Commits");
            add("One client sends commands as fast as they are answered. The command of each run"
                    + " below names the systems that took part. Rows with different links come from"
                    + " different runs, so do not compare them with each other. Unless a row says"
                    + " \"fsync\", a command is answered once a majority has it in the page cache."
                    + " [PERFORMANCE](PERFORMANCE.md) explains what these figures depend on.");
            add(table.markdown());
            rows.forEach(row -> row.source(newestFirst).ifPresent(this::show));
        }
    }

    private void origins() {
        add("## What was measured on what");
        add("Test hosts are network namespaces of one machine. They share its processors and its"
                + " disk, and their links have no delay. So they show what an operation costs the"
                + " processors, not how long it takes on your network. To measure on three servers"
                + " of your own, add `--hosts a,b,c` to a `peers` command ([HOSTS](HOSTS.md)).");
        for (final RecordedRun run : shown) {
            final ComparedSystems systems = new ComparedSystems(run);
            final List<Environment> hosts = run.environment().hosts();
            add("[" + run.info().name() + ", " + run.info().startedUtc().replaceFirst("T.*", "")
                    + "](" + link("../", run) + ") ran on " + machine(run.environment())
                    + (hosts.isEmpty() ? "" : ", with its members on " + hosts.stream()
                            .map(ResultsPage::machine).distinct()
                            .collect(Collectors.joining(" and ")))
                    + NetworkSetup.statedLinks(run).stream().map(Links::description)
                            .map(links -> ". Links: " + links).collect(Collectors.joining())
                    + "." + systems.peers().stream().flatMap(peer -> systems.version(peer)
                            .map(version -> " " + ComparedSystems.title(peer) + " " + version + ".")
                            .stream()).collect(Collectors.joining()));
            add("```\n" + RunInfo.shellCommand(run.info().commandLine()) + "\n```");
        }
    }

    private static String machine(final Environment of) {
        return of.fact("cpu", "logical_count") + " processors (" + of.fact("cpu", "model")
                + ") with JDK " + of.fact("jvm", "version");
    }

    private void picture(final RecordedRun run, final String id, final String title) {
        if (Files.exists(run.path().resolve(id + ".svg"))) {
            add("![" + title + "](" + link("../", run) + "/" + id + ".svg)");
        }
    }

    private void add(final String paragraph) {
        page.append(paragraph.strip()).append("\n\n");
    }
}
