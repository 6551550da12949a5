package io.quorate.benchmarks.scenario;

import io.quorate.results.Measure;
import io.quorate.results.TextTable;
import io.quorate.results.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Prints the failover times of one run of a scenario, or of several. Where members receive the end
 * of a dead process's stream, detection has two parts: until the kernel closes the stream, which
 * waits for the process's memory to be freed, and from there to the first suspicion.
 */
public final class FailoverTimesReport {
    /** One line of the table, with the measure that it shows. */
    private record Line(String title, Function<Trial, OptionalLong> of) {
        Line(final Measure measure) {
            this(measure.title(), trial -> trial.get(measure));
        }
    }

    private static final List<Line> LINES = Stream.of(Stream.of(
            new Line(Measure.FAILOVER_NS),
            new Line(Measure.DETECT_NS),
            new Line("  of which: to the end of the stream",
                    trial -> trial.get(Measure.STREAM_END_NS)),
            new Line("  of which: to suspicion", FailoverTimesReport::suspicionNs)),
            Stream.of(Measure.STAND_NS, Measure.VOTE_NS, Measure.ANNOUNCE_NS,
                    Measure.ESTABLISH_NS, Measure.CLIENT_NS).map(Line::new))
            .flatMap(lines -> lines).toList();

    private FailoverTimesReport() {
    }

    private static OptionalLong suspicionNs(final Trial trial) {
        final OptionalLong streamEndNs = trial.get(Measure.STREAM_END_NS);
        return streamEndNs.isEmpty() ? streamEndNs : OptionalLong.of(
                trial.get(Measure.DETECT_NS).getAsLong() - streamEndNs.getAsLong());
    }

    private static Trial trial(final ScenarioOutcome outcome) {
        return outcome.addTo(Trial.of("", Map.of(), 0, 0));
    }

    /** Formats the phases of one failover as lines of text. */
    static List<String> course(final ScenarioOutcome outcome) {
        final Trial trial = trial(outcome);
        final List<String> lines = new ArrayList<>();
        for (final Line line : LINES) {
            line.of.apply(trial).ifPresent(ns -> lines.add(
                    String.format(Locale.ROOT, "%-36s %8s", line.title, ClientImpact.text(ns))));
        }
        return lines;
    }

    /** A table with quantiles of the failover time and of each phase. */
    public static String table(final List<ScenarioOutcome> outcomes) {
        final TextTable table = new TextTable().left("").right("p50").right("p90").right("p99")
                .right("max").right("n");
        for (final Line line : LINES) {
            final long[] sample = outcomes.stream().map(FailoverTimesReport::trial)
                    .filter(Trial::isMeasured).map(line.of).filter(OptionalLong::isPresent)
                    .mapToLong(OptionalLong::getAsLong).sorted().toArray();
            if (sample.length > 0) {
                table.row(line.title, ClientImpact.quantile(sample, 0.5),
                        ClientImpact.quantile(sample, 0.9), ClientImpact.quantile(sample, 0.99),
                        ClientImpact.text(sample[sample.length - 1]), sample.length);
            }
        }
        return table.toString();
    }
}
