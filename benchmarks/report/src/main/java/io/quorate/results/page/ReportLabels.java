package io.quorate.results.page;

import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunInfo;
import io.quorate.results.run.Series;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Words and figures that several parts of a report share. */
final class ReportLabels {
    private ReportLabels() {
    }

    /**
     * Formats the parameters whose values differ between the run's results for {@code benchmark},
     * such as {@code heartbeatMs=10}; empty if there are none.
     */
    static String varying(
            final RecordedRun run, final String benchmark, final Map<String, String> params) {
        final Map<String, String> some = new TreeMap<>(params);
        some.keySet().retainAll(Series.varying(benchmark, run.series()));
        return Series.text(some);
    }

    /**
     * Returns a label that identifies a series among all {@code runs}, leaving out the parameter
     * {@code without}.
     */
    static String label(final List<RecordedRun> runs, final RecordedRun run, final Series series,
            final String without) {
        final Map<String, String> params = new TreeMap<>(series.params());
        params.remove(without);
        final String title = series.title().replaceFirst("^(.*)open$", "$1commit")
                + (params.containsKey("peer") ? " peer=" + params.remove("peer") : "");
        return (name(runs, run) + title + " " + varying(run, series.benchmark(), params)).strip();
    }

    /**
     * Returns a label that tells {@code run} from the other runs, followed by a space; empty if it
     * is the only run.
     */
    static String name(final List<RecordedRun> runs, final RecordedRun run) {
        final boolean isUnique = runs.stream()
                .filter(other -> other.info().name().equals(run.info().name())).count() == 1;
        return runs.size() == 1 ? ""
                : run.info().name() + (isUnique ? " " : " " + (runs.indexOf(run) + 1) + " ");
    }

    /** The commands of these runs, quoted for a shell. */
    static String commands(final List<RecordedRun> runs) {
        return runs.stream().map(run -> RunInfo.shellCommand(run.info().commandLine())).distinct()
                .collect(Collectors.joining("\n"));
    }

    /** Rounds to four digits. */
    static double round(final double value) {
        if (value == 0 || !Double.isFinite(value)) {
            return 0;
        }
        final double scale = Math.pow(10, 4 - Math.ceil(Math.log10(Math.abs(value))));
        return Math.round(value * scale) / scale;
    }
}
