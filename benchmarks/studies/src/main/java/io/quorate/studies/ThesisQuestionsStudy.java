package io.quorate.studies;

import io.quorate.benchmarks.cli.JmhStage;
import io.quorate.benchmarks.cli.MeasurementPlan;
import io.quorate.benchmarks.cli.PlanRunner;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.results.TextTable;
import io.quorate.results.compare.SummaryTable;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.stats.FigureFormat;
import io.quorate.server.cli.BadInputException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** {@code quorate paper thesis-open}: questions that the Raft thesis leaves open, one by one. */
final class ThesisQuestionsStudy {
    private static final int REAL_TRIALS = 20;
    private static final double REAL_SECONDS = 0.7;
    private static final int REAL_SECONDS_WITH_STATE = 2;    // a snapshot of 256 MiB

    private final List<ThesisQuestion> questions;

    /** Of those labels; all of them if there are none. */
    ThesisQuestionsStudy(final List<String> labels) {
        questions = labels.isEmpty() ? List.of(ThesisQuestion.values())
                : labels.stream().map(ThesisQuestionsStudy::question).distinct().toList();
    }

    private static ThesisQuestion question(final String label) {
        return ThesisQuestion.ofLabel(label).orElseThrow(() -> new BadInputException(
                "the thesis has no open question " + label + "; did you mean "
                        + TypoSuggestion.to(label, Arrays.stream(ThesisQuestion.values())
                                .map(ThesisQuestion::label).collect(Collectors.toSet())) + "?"));
    }

    /** Answers each question in virtual time, with a table and a sentence. */
    void answer(final int elections, final PrintWriter out) {
        final ThesisQuestionExperiments answers = new ThesisQuestionExperiments(elections);
        for (final ThesisQuestion question : questions) {
            out.println(question.label() + " (thesis, section " + question.section() + "): "
                    + question.text());
            out.println();
            out.flush();
            final ThesisQuestionExperiments.Reply reply = answers.reply(question);
            out.println(table(reply.rows()));
            out.println(reply.reading());
            out.println();
        }
        out.flush();
    }

    private static TextTable table(final List<PaperReproductions.Row> rows) {
        final TextTable table = new TextTable().left("setting").right("n").right("median ms")
                .right("p90").right("p99").right("max").right("one round");
        rows.forEach(row -> table.row(row.name(), row.found().n(),
                FigureFormat.of(row.found().median()), FigureFormat.of(row.found().p90()),
                FigureFormat.of(row.found().p99()), FigureFormat.of(row.found().max()),
                Double.isNaN(row.found().firstRound()) ? "-"
                        : FigureFormat.percent(row.found().firstRound())));
        return table;
    }

    /** Runs the real-time benchmarks of those questions that have one, as one recorded run. */
    Path run(final List<String> commandLine, final PrintWriter out) {
        final List<JmhStage> stages = stages();
        final List<String> virtual = questions.stream()
                .filter(question -> question.benchmarks().isEmpty())
                .map(ThesisQuestion::label).toList();
        if (stages.isEmpty()) {
            throw new BadInputException("only virtual time can answer " + String.join(", ",
                    virtual) + "; run it without --real");
        }
        final MeasurementPlan plan = MeasurementPlan.of("thesis-open", commandLine, stages);
        out.println("Running on this machine for about " + plan.seconds() + " s."
                + (virtual.isEmpty() ? "" : " Skipped, because they need virtual time: "
                        + String.join(", ", virtual) + "."));
        out.flush();
        final Path folder = PlanRunner.record(plan, false).get(0);
        out.println();
        out.println(SummaryTable.render(RecordedRun.open(folder).series()));
        out.println("recorded in " + folder);
        out.flush();
        return folder;
    }

    private List<JmhStage> stages() {
        final List<JmhStage> stages = new ArrayList<>();
        for (final ThesisQuestion question : questions) {
            for (final String benchmark : question.benchmarks()) {
                if (stages.stream().noneMatch(stage -> stage.benchmark().equals(benchmark))) {
                    stages.add(stage(question, benchmark));
                }
            }
        }
        return stages;
    }

    private static JmhStage stage(final ThesisQuestion question, final String benchmark) {
        final boolean isCompaction = question == ThesisQuestion.COMPACTION;
        return new JmhStage(question.label() + ": " + benchmark, benchmark,
                question == ThesisQuestion.RESTART ? Map.of("cause", List.of("cold-start"))
                        : Map.of(),
                1, isCompaction ? 1 : 0, isCompaction ? REAL_TRIALS / 2 : REAL_TRIALS,
                isCompaction ? REAL_SECONDS_WITH_STATE : REAL_SECONDS);
    }
}
