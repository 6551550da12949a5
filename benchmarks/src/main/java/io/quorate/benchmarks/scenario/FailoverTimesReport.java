package io.quorate.benchmarks.scenario;

import io.quorate.results.TextTable;
import io.quorate.results.run.Measure;
import io.quorate.results.stats.Quantiles;
import io.quorate.results.stats.Quantiles.Quantile;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Prints the failover times of one run of a scenario, or of several. Where members receive the end
 * of a dead process's stream, detection has two parts: until the kernel closes the stream, which
 * waits for the process's memory to be freed, and from there to the first suspicion.
 */
public final class FailoverTimesReport {
    /** One line of the table; {@code of} returns null for a run without that time. */
    private record Line(String title, Function<Map<Measure, Long>, Long> of) {
        Line(final Measure measure) {
            this(measure.title(), times -> times.get(measure));
        }
    }

    private static final List<Line> LINES = List.of(
            new Line(Measure.FAILOVER_NS), new Line(Measure.DETECT_NS),
            new Line("  of which: until the link closed",
                    times -> times.get(Measure.STREAM_END_NS)),
            new Line("  of which: from then to suspicion",
                    times -> times.containsKey(Measure.STREAM_END_NS)
                            ? times.get(Measure.DETECT_NS) - times.get(Measure.STREAM_END_NS)
                            : null),
            new Line(Measure.STAND_NS), new Line(Measure.VOTE_NS), new Line(Measure.ANNOUNCE_NS),
            new Line(Measure.ESTABLISH_NS), new Line(Measure.CLIENT_NS));

    private FailoverTimesReport() {
    }

    /** Formats the phases of one failover as lines of text. */
    static List<String> course(final Map<Measure, Long> times) {
        return LINES.stream().filter(line -> line.of.apply(times) != null)
                .map(line -> String.format(Locale.ROOT, "%-36s %8s", line.title,
                        ClientImpact.text(line.of.apply(times))))
                .toList();
    }

    /** A table with quantiles of the failover time and of each phase. */
    public static String table(final List<ScenarioOutcome> outcomes) {
        final long untimed = outcomes.stream().filter(each -> each.times().isEmpty()).count();
        if (untimed > 0) {
            return "no summary: " + untimed + " of " + outcomes.size() + " runs have no failover"
                    + " time, and they might be the slowest. A run is timed only if it meets its"
                    + " expectations, and if its election finishes before the next step and before"
                    + " the scenario ends";
        }
        final TextTable table = new TextTable().left("").right("p50").right("p90").right("p99")
                .right("max").right("n");
        for (final Line line : LINES) {
            final long[] sample = outcomes.stream().map(ScenarioOutcome::times).map(line.of)
                    .filter(Objects::nonNull).mapToLong(Long::longValue).sorted().toArray();
            if (sample.length > 0) {
                table.row(line.title, quantile(sample, 0.5), quantile(sample, 0.9),
                        quantile(sample, 0.99), ClientImpact.text(sample[sample.length - 1]),
                        sample.length);
            }
        }
        return table.toString();
    }

    /** A quantile if the sample is large enough for it; else a dash. */
    private static String quantile(final long[] sample, final double q) {
        final Quantile quantile = Quantiles.of(sample).at(q);
        return quantile.isSupported() ? ClientImpact.text((long) quantile.value().getAsDouble())
                : "-";
    }
}
