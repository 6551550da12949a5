package io.quorate.results.page;

import io.quorate.results.Links;
import io.quorate.results.ResultsException;
import io.quorate.results.compare.Comparison;
import io.quorate.results.compare.ComparisonTable;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.compare.NoiseTable;
import io.quorate.results.compare.SummaryTable;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Trial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The parts of a report that are text: tables, verdicts, the machine, the caveats. */
final class ReportTextSections {
    private static final double NOISY_PERCENT = 1;
    private static final double PRESSED_PERCENT = 20;

    private ReportTextSections() {
    }

    /** Returns text tables of each run's figures and noise, and of each run against the first. */
    static List<Map<String, String>> tables(final List<RecordedRun> runs) {
        final List<Map<String, String>> tables = new ArrayList<>();
        for (final RecordedRun run : runs) {
            tables.add(table("All figures of " + run.info().name(),
                    SummaryTable.render(run.series()), ReportLabels.commands(List.of(run))));
            final String noise = NoiseTable.render(run);
            if (!noise.isEmpty()) {
                tables.add(table("What disturbed " + run.info().name(), noise,
                        ReportLabels.commands(List.of(run))));
            }
        }
        for (final RecordedRun other : runs.subList(1, runs.size())) {
            tables.add(table(other.info().name() + " against " + runs.get(0).info().name(),
                    comparison(runs.get(0), other),
                    "./quorate compare " + runs.get(0).path() + " " + other.path()));
        }
        return tables;
    }

    private static Map<String, String> table(final String title, final String text,
            final String command) {
        final Map<String, String> table = new LinkedHashMap<>();
        table.put("title", title);
        table.put("text", text);
        table.put("command", command);
        return table;
    }

    private static String comparison(final RecordedRun a, final RecordedRun b) {
        try {
            return ComparisonTable.render(Comparison.of(a, b, Comparison.Options.DEFAULT));
        } catch (final ResultsException e) {
            return "not compared: " + e.getMessage();
        }
    }

    /** A run's settings and machine. */
    static Map<String, Object> environment(final RecordedRun run) {
        final Map<String, Object> environment = new LinkedHashMap<>();
        environment.put("name", run.info().name());
        environment.put("folder", run.path().getFileName().toString());
        environment.put("commit", run.info().git().label());
        environment.put("started", run.info().startedUtc());
        environment.put("finished", run.info().finishedUtc());
        environment.put("command", ReportLabels.commands(List.of(run)));
        environment.put("settings", run.info().settings());
        environment.put("noise", run.info().noise());
        environment.put("sections", run.environment().sections());
        return environment;
    }

    /** The limits of these figures, a sentence each. */
    static Set<String> caveats(final List<RecordedRun> runs) {
        final Set<String> caveats = new LinkedHashSet<>();
        caveats.add("All members share one machine: no real network is in any figure.");
        for (final RecordedRun run : runs) {
            final String name = run.info().name();
            NetworkSetup.statedLinks(run).forEach(links ->
                    caveats.add(name + " used the links " + links.label() + ": "
                    + links.description() + "."));
            if (!run.info().settings().containsKey(Links.KEY)) {
                caveats.add(name + " does not state its links: anything that it sent over UDP used "
                        + Links.LOOPBACK_64K.description() + ".");
            }
            if (Boolean.TRUE.equals(run.info().git().dirty())) {
                caveats.add(name + " was built from a tree with changes that no commit has.");
            }
            over(run, "steal_percent", NOISY_PERCENT).ifPresent(percent -> caveats.add(name
                    + ": the hypervisor took " + percent + " % of the processors' time."));
            over(run, "cpu_pressure_percent", PRESSED_PERCENT).ifPresent(percent -> caveats.add(
                    name + ": for " + percent + " % of the time something waited for a"
                            + " processor."));
            if (!run.environment().fact("host", "hypervisor").equals("none seen")) {
                caveats.add(name + " ran on a virtual machine: neighbours share its processors.");
            }
            run.trials().stream().filter(trial -> trial.flags().contains(Trial.FAILED)).findFirst()
                    .ifPresent(trial -> caveats.add(name + " has failed trials; they have no time"
                            + " and are in no figure."));
        }
        return caveats;
    }

    private static Optional<Double> over(
            final RecordedRun run, final String noise, final double limit) {
        return Optional.ofNullable(run.info().noise().get(noise))
                .filter(percent -> percent > limit);
    }
}
