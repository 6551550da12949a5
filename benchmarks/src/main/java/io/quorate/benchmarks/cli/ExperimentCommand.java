package io.quorate.benchmarks.cli;

import static java.util.Objects.requireNonNullElse;

import io.quorate.results.compare.RunNotes;
import io.quorate.results.page.HtmlReport;
import io.quorate.results.page.Plot;
import io.quorate.results.page.RunPlotBuilder;
import io.quorate.results.run.RecordedRun;
import io.quorate.server.BadInputException;
import io.quorate.server.ExitCode;
import io.quorate.server.Verb;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate experiment}: elections, failovers and commits by heartbeat, as one picture. */
@Command(name = "experiment",
        header = "Measures what heartbeat and leader checks cost and buy, and draws it.",
        synopsisHeading = "%nUsage: ",
        description = """
        For each heartbeat and each interval of checks: elections of an idle cluster, elections
        and failovers under load, and commits a second. Without checks the election timeout is 5
        to 10 heartbeats; with them a leader is suspected after 3 checks, each given up after one
        interval. All cells take turns, a fork at a time. It ends with a table, a picture with
        intervals (heartbeat.svg) and a report, in a folder of results/runs/.
        """,
        footer = """
        Examples:
          quorate experiment --short
          quorate experiment --heartbeats 10,50,200 --checks 0,20 -p storage=mapped""")
final class ExperimentCommand extends Verb {
    private static final String RESUME = "--resume";

    @Option(names = "--short", description = "A small grid with few trials, in five minutes:"
            + " heartbeats 5,15,40, checks 0,10, 3 forks of 5 trials, storage=mapped.")
    private boolean isShort;

    @Option(names = "--heartbeats", paramLabel = "MS", split = ",",
            description = "Heartbeat intervals; 5,10,25,50,100 unless told.")
    private List<Integer> heartbeatsMs;

    @Option(names = "--checks", paramLabel = "MS", split = ",",
            description = "Intervals of leader checks, 0 for none; 0,10,50 unless told.")
    private List<Integer> checksMs;

    @Option(names = {"--forks", "-f"}, paramLabel = "N",
            description =
                    "JVMs for each point; 5 unless told. The more, the tighter the intervals.")
    private Integer forks;

    @Option(names = "--trials", paramLabel = "N", description =
            "Crashes in a fork; 15 unless told.")
    private Integer trials;

    @Option(names = "-p", paramLabel = "KEY=VALUE",
            description = "Another parameter, such as nodes, storage, rate (1000) or window (64).")
    private List<String> params = List.of();

    @Option(names = RESUME, description = "Goes on with the interrupted run of the same words.")
    private boolean isResumed;

    @Override
    public Integer call() {
        final List<String> notes = new ArrayList<>();
        final List<BenchmarkCase> cases = cases(notes::add);
        notes.forEach(note -> out().println("note: " + note));
        final MeasurementPlan plan = MeasurementPlan.of(
                typed().stream().filter(word -> !word.equals(RESUME)).toList(),
                new MeasurementPlan.Side(RunPlotBuilder.EXPERIMENT, cases, new JmhFork()))
                .withNotes(notes);
        out().println(plan.turns().size() + " forks in turns, about " + plan.seconds() + " s.");
        out().flush();
        final Path folder = PlanRunner.record(plan, isResumed).get(0);
        final HtmlReport report = HtmlReport.of(List.of(folder));
        report.write(report.place());
        for (final Plot plot : report.plots()) {
            out().println("\nMedians, with 95 % intervals by the forks:\n" + plot.table());
            out().println("picture " + plot.writeSvg(folder));
        }
        RunNotes.of(RecordedRun.open(folder)).forEach(note -> out().println("note: " + note));
        out().println("report  " + report.place());
        out().flush();
        return ExitCode.OK;
    }

    /** Returns what is to run, and notes what has no effect in it. */
    List<BenchmarkCase> cases(final Consumer<String> notes) {
        final List<BenchmarkCase> cases =
                FailoverDelay.fitted(JmhStage.cases(stages()), params, notes);
        ParameterEffects.replaced(params).forEach(notes);
        ParameterEffects.notes(cases, BenchmarkCatalogue.parse(params)).forEach(notes);
        final List<BenchmarkCase> checked = cases.stream().filter(each -> ParameterEffects
                .hasChecks(each.params().getOrDefault(ParameterEffects.DETECTOR, ""))).toList();
        ParameterEffects.notes(checked, Map.of(ParameterEffects.CHECK_INTERVAL, List.of()))
                .forEach(note -> notes.accept("--checks: " + note));
        return cases;
    }

    /** Returns a stage for each benchmark in each cell. */
    List<JmhStage> stages() {
        final int rounds = requireNonNullElse(forks, isShort ? 3 : 5);
        if (rounds < 1) {
            throw new BadInputException("--forks must be 1 or more; intervals need 2");
        }
        final Map<String, List<String>> typed = BenchmarkCatalogue.parse(params);
        if (isShort) {
            typed.putIfAbsent("storage", List.of("mapped"));     // its forks start sooner
        }
        return new ExperimentGrid(
                requireNonNullElse(heartbeatsMs,
                        isShort ? List.of(5, 15, 40) : List.of(5, 10, 25, 50, 100)),
                requireNonNullElse(checksMs, isShort ? List.of(0, 10) : List.of(0, 10, 50)),
                requireNonNullElse(trials, isShort ? 5 : 15), isShort ? 1 : 3, typed)
                .stages(rounds);
    }
}
