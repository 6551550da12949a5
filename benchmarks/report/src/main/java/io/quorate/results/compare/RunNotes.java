package io.quorate.results.compare;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import io.quorate.results.run.EarlierRuns;
import io.quorate.results.run.Measure;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunJournal;
import io.quorate.results.run.Series;
import io.quorate.results.run.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Collects what limits the figures of a finished run, for every text that gives its answer. */
public final class RunNotes {
    private RunNotes() {
    }

    /** Returns sentences without a full stop; none if the run measured just what was typed. */
    public static List<String> of(final RecordedRun run) {
        final RunJournal journal = RunJournal.read(run.path());
        final List<String> notes = new ArrayList<>(journal.notes());
        if (run.isFinished()) {
            journal.failures().forEach(failure -> notes.add(failure.note()));
        } else {
            journal.failures().forEach(failure -> notes.add(
                    "a fork of " + failure.title() + " failed (" + failure.reason() + ")"));
        }
        final List<String> missed = run.series().stream().filter(Series::missedItsRate)
                .map(series -> load(series, run)).toList();
        if (!missed.isEmpty()) {
            notes.add("the offered rate was not reached at " + String.join(", ", missed)
                    + ", so those latencies include the wait in a growing queue");
        }
        run.trials().stream().flatMap(trial -> EarlierRuns.formerMethod(trial).stream())
                .forEach(notes::add);
        notes.addAll(run.caveats());
        untimed(run).ifPresent(notes::add);
        final List<Trial> trials = run.trials().stream()
                .filter(trial -> !trial.flags().contains(Trial.WARMUP)).toList();
        missedTrials(trials).ifPresent(notes::add);
        trials.stream().collect(groupingBy(Trial::benchmark, TreeMap::new, toList())).values()
                .forEach(ofBenchmark -> notes.addAll(missingFigures(ofBenchmark)));
        notes.addAll(run.warnings());
        return notes.stream().distinct().toList();
    }

    /** Returns a warning if only some repeats of a scenario have a failover time. */
    public static Optional<String> untimed(final RecordedRun run) {
        final List<Trial> repeats = run.trials().stream()
                .filter(trial -> trial.benchmark().startsWith("scenario.")).toList();
        final long untimed =
                repeats.stream().filter(trial -> trial.get(Measure.FAILOVER_NS).isEmpty()).count();
        return untimed == 0 || untimed == repeats.size() ? Optional.empty()
                : Optional.of(untimed + " of " + repeats.size() + " repeats have no failover time;"
                        + " they may be the slowest, so the figures are probably too low");
    }

    private static Optional<String> missedTrials(final List<Trial> trials) {
        final long missed =
                trials.stream().filter(trial -> trial.flags().contains(Trial.MISSED)).count();
        return missed == 0 ? Optional.empty()
                : Optional.of("in " + missed + " of " + trials.size() + " trials an election had"
                        + " begun before the fault, or was cut short by another; these figures"
                        + " leave them out, but JMH's own score and jmh.json count them");
    }

    /** Names the settings of one benchmark that no table shows, as their trials were missed. */
    private static List<String> missingFigures(final List<Trial> trials) {
        final Set<String> varying =
                Parameters.varying(trials.stream().map(Trial::params).distinct().toList());
        final Set<Map<String, String>> measured =
                trials.stream().filter(Trial::isMeasured).map(Trial::params).collect(toSet());
        return trials.stream().filter(trial -> trial.flags().contains(Trial.MISSED)
                && !measured.contains(trial.params()))
                .map(trial -> missingFigure(trial, varying)).toList();
    }

    private static String missingFigure(final Trial trial, final Set<String> varying) {
        final Map<String, String> setting = new TreeMap<>(trial.params());
        setting.keySet().retainAll(varying);
        return Series.titleOf(trial.benchmark()) + " has no figure"
                + (setting.isEmpty() ? "" : " for " + Parameters.text(setting))
                + ", because all of its trials were left out; use a longer election timeout or a"
                + " quieter host";
    }

    private static String load(final Series series, final RecordedRun run) {
        final Set<String> names = Series.varying(series.benchmark(), run.series());
        names.add("rate");
        return Parameters.text(series.params(names));
    }
}
