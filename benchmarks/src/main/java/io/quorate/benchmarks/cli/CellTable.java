package io.quorate.benchmarks.cli;

import io.quorate.results.TextTable;
import io.quorate.results.run.ForkLedger;
import io.quorate.results.run.Parameters;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * Describes the cells of a plan before they are measured.
 *
 * @param refused  the cells that cannot run, and why
 * @param measured the forks that an earlier run has already
 */
record CellTable(List<BenchmarkCase> cases, Map<BenchmarkCase, String> refused,
        List<ForkLedger.Fork> measured) {
    /** Returns a table for each benchmark, with a row for each of its cells. */
    String all() {
        final StringBuilder text = new StringBuilder();
        cases.stream().map(BenchmarkCase::benchmark).distinct().forEach(benchmark -> {
            final List<BenchmarkCase> own = Stream.concat(cases.stream(), refused.keySet().stream())
                    .filter(each -> each.benchmark().equals(benchmark)).toList();
            final Set<String> names = varying(own.stream().map(BenchmarkCase::shown).toList());
            final TextTable table = new TextTable();
            names.forEach(table::left);
            table.right("forks").right("to do").right("time");
            own.stream().map(each -> Stream.concat(names.stream().map(name ->
                    Parameters.brief(each.shown().getOrDefault(name, "-"))),
                    refused.containsKey(each) ? Stream.of("", "", "impossible") : Stream.of(
                            each.forks(), left(each), time(left(each) * each.seconds())))
                    .toList()).distinct().forEach(table::row);
            text.append(BenchmarkCatalogue.shortName(benchmark) + "\n" + table + "\n");
        });
        return text.toString();
    }

    /** Returns the cases with titles that tell those of one benchmark apart. */
    static List<BenchmarkCase> titled(final List<BenchmarkCase> cases) {
        final Map<BenchmarkListEntry, Set<String>> names = cases.stream()
                .collect(Collectors.groupingBy(BenchmarkCase::benchmark, Collectors.mapping(
                        BenchmarkCase::shown, Collectors.collectingAndThen(Collectors.toList(),
                                CellTable::varying))));
        return cases.stream()
                .map(each -> each.describedAs(each.title() + names.get(each.benchmark())
                        .stream().filter(each.shown()::containsKey)
                        .map(name -> " " + name + "=" + Parameters.brief(each.shown().get(name)))
                        .collect(Collectors.joining()), each.seconds())).toList();
    }

    /** Returns a sentence for each reason for which cells are left out. */
    List<String> impossible() {
        return refused.values().stream().distinct().map(why -> Collections
                .frequency(refused.values(), why) + " of the cells cannot run, because " + why)
                .toList();
    }

    /** Says how much there is to do. */
    String sum() {
        final List<BenchmarkCase> distinct = BenchmarkCase.distinct(cases);
        final int left = distinct.stream().mapToInt(this::left).sum();
        return distinct.size() + " cells" + (refused.isEmpty() ? "" : ", and " + refused.size()
                + " impossible") + ": " + left + " forks to measure, in about " + time(distinct
                        .stream().mapToDouble(each -> left(each) * each.seconds()).sum()) + "."
                + (measured.isEmpty() ? "" : " Another " + measured.size() + " come from an earlier"
                        + " run; --fresh measures them again.");
    }

    private int left(final BenchmarkCase each) {
        return each.forks() - (int) measured.stream()
                .filter(PlannedNetwork.resolve(List.of(each)).getFirst()::isMeasuredBy).count();
    }

    /** The detector and its own settings follow from the check interval, unless they vary too. */
    private static Set<String> varying(final List<Map<String, String>> all) {
        final Set<String> names = Parameters.varying(all);
        final long count = all.stream().distinct().count();
        for (final String name : List.of("check.retries", "phi.threshold", "rtt.losses",
                Parameters.CHECK_TIMEOUT, Parameters.DETECTOR)) {
            if (names.remove(name) && all.stream().map(params -> Parameters.only(names, params))
                    .distinct().count() < count) {
                names.add(name);
            }
        }
        return names;
    }

    private static String time(final double seconds) {
        return seconds < 120 ? Math.round(seconds) + " s" : seconds < 7200
                ? Math.round(seconds / 60) + " min" : Math.round(seconds / 3600) + " h";
    }
}
