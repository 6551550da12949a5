package io.quorate.results.page;

import io.quorate.results.election.ElectionModel;
import io.quorate.results.election.PublishedElectionTimes;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Timeline;
import io.quorate.results.run.Trial;
import io.quorate.results.run.TrialTimelineSelector;
import io.quorate.results.stats.Quantiles;
import io.quorate.results.stats.Quantiles.Quantile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The figures of elections and failovers: distribution, phases, one trial's course, order. */
final class TrialCharts {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final List<Measure> PHASES = List.of(
            Measure.DETECT_NS, Measure.STAND_NS, Measure.VOTE_NS, Measure.ANNOUNCE_NS,
            Measure.ESTABLISH_NS, Measure.CLIENT_NS, Measure.DRAIN_NS);
    private static final double LEAD_IN_MS = 10;
    private static final Map<String, String> STATES = Map.of("leads", "leader", "elected", "leader",
            "established", "leader", "follows", "follower", "hears-leader", "follower", "suspects",
            "suspects", "stands", "candidate", "waits", "no leader", "crashes", "down");

    private final List<Cell> cells = new ArrayList<>();
    private final List<Measure> parts;             // those phases that any trial has, and drain

    /** All measured trials of one benchmark with one set of parameters in one run. */
    private record Cell(String label, RecordedRun run, List<Trial> trials, Measure measure) {
        double ms(final int rank) {
            return trials.get(rank).measures().get(measure) / NANOS_PER_MILLI;
        }

        Trial at(final double q) {
            return trials.get(q == 1 ? trials.size() - 1 : Quantiles.rank(q, trials.size()));
        }

        boolean speaksOf(final double q) {
            return trials.size() >= Quantile.needed(q);
        }
    }

    TrialCharts(final List<RecordedRun> runs) {
        for (final RecordedRun run : runs) {
            final Map<String, List<Trial>> groups = new LinkedHashMap<>();
            run.trials().stream().filter(Trial::isMeasured).forEach(trial -> groups
                    .computeIfAbsent(trial.benchmark() + trial.params(), k -> new ArrayList<>())
                    .add(trial));
            groups.values().forEach(group -> addCell(run, ReportLabels.name(runs, run), group));
        }
        parts = PHASES.stream().filter(phase -> cells.stream()
                .flatMap(cell -> cell.trials().stream())
                .anyMatch(trial -> trial.measures().containsKey(phase))).toList();
    }

    private void addCell(final RecordedRun run, final String runName, final List<Trial> group) {
        final Trial first = group.get(0);
        final Measure measure = first.measures().containsKey(Measure.FAILOVER_NS)
                ? Measure.FAILOVER_NS : Measure.ELECTION_NS;
        group.removeIf(trial -> !trial.measures().containsKey(measure));
        if (group.isEmpty()) {
            return;
        }
        final String label = runName + measure.title() + " "
                + ReportLabels.varying(run, first.benchmark(), first.params());
        group.sort(Comparator.comparingLong(trial -> trial.measures().get(measure)));
        cells.add(new Cell(label.strip(), run, group, measure));
    }

    List<ReportChart> all() {
        if (cells.isEmpty()) {
            return List.of();
        }
        final List<ReportChart> figures = new ArrayList<>(distribution().split("curves"));
        if (withPhases().anyMatch(cell -> cell.speaksOf(0.5))) {
            figures.add(phases());
        }
        if (withPhases().findAny().isPresent() || !lanes().isEmpty()) {
            figures.add(course());
        }
        figures.addAll(order().split("lines"));
        return List.copyOf(figures);
    }

    /**
     * Returns the cells whose phases add up to their time. Trials of other systems have only a
     * total time, and those on ssh hosts have only the phases within the new leader.
     */
    private Stream<Cell> withPhases() {
        return cells.stream()
                .filter(cell -> cell.at(0.5).measures().containsKey(Measure.DETECT_NS));
    }

    private String command() {
        return ReportLabels.commands(cells.stream().map(Cell::run).distinct().toList());
    }

    private ReportChart distribution() {
        final List<Map<String, Object>> curves = new ArrayList<>();
        for (final Cell cell : cells) {
            final Map<String, Object> curve = new LinkedHashMap<>();
            curve.put("name", cell.label());
            final List<double[]> points = new ArrayList<>();
            for (int i = 0; i < cell.trials().size(); i++) {
                points.add(new double[] {cell.ms(i),
                    cell.trials().get(i).measures().getOrDefault(Measure.ROUNDS, 1L)});
            }
            curve.put("points", points);
            final Map<String, String> params = cell.trials().get(0).params();
            curve.put("model", model(params));
            curve.put("published", PublishedElectionTimes.of(params.get("electionTimeoutMinMs"),
                    params.get("electionTimeoutMaxMs")).map(PublishedElectionTimes::points)
                    .orElse(List.of()));
            curves.add(curve);
        }
        return new ReportChart("distribution", "distribution",
                "Failover and election: distribution",
                "One point for each trial, larger where more than one round of votes was needed."
                        + ifDrawn(curves, "model", " Dashed: the Raft thesis' model of an election"
                                + " on an ideal machine with " + ElectionModel.LOOPBACK_MS
                                + " ms between members, plus any network delay.")
                        + ifDrawn(curves, "published", " Grey: figure 16 of the Raft paper (five"
                                + " servers, broadcast time 15 ms), if it covers these timeouts."),
                command(), Map.of("curves", curves));
    }

    private static String ifDrawn(final List<Map<String, Object>> curves, final String reference,
            final String legend) {
        return curves.stream().allMatch(curve -> List.of().equals(curve.get(reference))) ? ""
                : legend;
    }

    /**
     * Returns the election times that the model predicts, as points of a quantile curve. Empty if
     * the model does not apply to {@code params}.
     */
    private static List<double[]> model(final Map<String, String> params) {
        final Optional<ElectionModel> model = ElectionModel.of(params);
        if (model.isEmpty()) {
            return List.of();
        }
        final double[] sample = model.get().sample();
        final List<double[]> quantiles = new ArrayList<>();
        for (double left = 1; left > 0.0005; left = Math.max(left - 0.01, left * 0.8)) {
            quantiles.add(new double[] {ReportLabels.round(1 - left), ReportLabels.round(
                    sample[Quantiles.rank(1 - left, sample.length)])});
        }
        return List.copyOf(quantiles);
    }

    private ReportChart phases() {
        final List<Object> bars = new ArrayList<>();
        for (final Cell cell : withPhases().toList()) {
            for (final double q : new double[] {0.5, 0.9, 0.99}) {
                if (cell.speaksOf(q)) {
                    bars.add(bar(cell.label() + " " + Quantile.label(q), cell.at(q)));
                }
            }
        }
        return new ReportChart("phases", "phases", "Where the time goes",
                "Each bar is the single trial at that quantile, so its phases add up exactly to its"
                        + " total time. Drain, if it was measured, comes after that total: it lasts"
                        + " until latency is back to normal.",
                command(), Map.of("phases", parts.stream().map(Measure::title).toList(),
                        "bars", bars));
    }

    private Map<String, Object> bar(final String name, final Trial trial) {
        final Map<String, Object> bar = new LinkedHashMap<>();
        bar.put("name", name);
        bar.put("values", parts.stream().map(trial.measures()::get).map(phase ->
                phase == null ? null : ReportLabels.round(phase / NANOS_PER_MILLI)).toList());
        bar.put("fork", trial.fork());
        bar.put("trial", trial.trial());
        return bar;
    }

    private ReportChart course() {
        final List<Object> lanes = lanes();
        return lanes.isEmpty() ? moments() : new ReportChart("course", "lanes",
                "The outage in one trial",
                "Each member has a lane, coloured by its state. Marks are events, and dashed lines"
                        + " are the ends of the phases. The lower chart shows when each client"
                        + " request was due and how long it waited.",
                command(), Map.of("trials", lanes));
    }

    /** The lanes of the trials whose timeline was kept. */
    private List<Object> lanes() {
        final List<Object> lanes = new ArrayList<>();
        for (final Cell cell : cells) {
            addLanes(cell, "median", cell.at(0.5), lanes);
            if (cell.speaksOf(0.99)) {
                addLanes(cell, "p99", cell.at(0.99), lanes);
            }
            addLanes(cell, "worst", cell.at(1), lanes);
        }
        return lanes;
    }

    private void addLanes(final Cell cell, final String which, final Trial trial,
            final List<Object> lanes) {
        TrialTimelineSelector.of(cell.run().path(), trial).ifPresent(timeline -> {
            final Map<String, Object> one = course(cell, which, trial);
            one.putAll(timelineData(timeline,
                    (trial.measures().get(cell.measure())
                            + trial.measures().getOrDefault(Measure.DRAIN_NS, 0L))
                            / NANOS_PER_MILLI));
            lanes.add(one);
        });
    }

    private ReportChart moments() {
        final List<Object> trials = new ArrayList<>();
        for (final Cell cell : withPhases().toList()) {
            trials.add(course(cell, "median", cell.at(0.5)));
            if (cell.speaksOf(0.99)) {
                trials.add(course(cell, "p99", cell.at(0.99)));
            }
            trials.add(course(cell, "worst", cell.at(1)));
        }
        return new ReportChart("course", "course", "Timeline of one trial",
                "The marks show, relative to the fault, when the winner last heard from the old"
                        + " leader (if recorded), the leader was suspected, the winner became a"
                        + " candidate, it won a majority, another member heard from it, its first"
                        + " entry was committed, a client got an answer, and latency was back to"
                        + " normal.",
                command(), Map.of("trials", trials));
    }

    private Map<String, Object> course(
            final Cell cell, final String which, final Trial trial) {
        final Map<String, Object> course = bar(cell.label() + " " + which, trial);
        course.put("rounds", trial.measures().getOrDefault(Measure.ROUNDS, 1L));
        course.put("phases", parts.stream().map(Measure::title).toList());
        final Long heard = trial.measures().get(Measure.LAST_HEARD_NS);
        course.put("last_heard", heard == null ? null : heard / NANOS_PER_MILLI);
        return course;
    }

    private ReportChart order() {
        final List<Object> lines = new ArrayList<>();
        for (final Cell cell : cells) {
            final List<Trial> inOrder = new ArrayList<>(cell.trials());
            inOrder.sort(Comparator.comparingInt(Trial::fork).thenComparingInt(Trial::trial));
            final Map<Integer, List<double[]>> forks = new LinkedHashMap<>();
            inOrder.forEach(trial -> forks.computeIfAbsent(trial.fork(), f -> new ArrayList<>())
                    .add(new double[] {trial.trial(), ReportLabels.round(
                            trial.measures().get(cell.measure()) / NANOS_PER_MILLI)}));
            if (inOrder.size() > forks.size()) {
                lines.add(Map.of("name", cell.label(), "forks", List.copyOf(forks.values())));
            }
        }
        return new ReportChart("order", "lines", "Results by trial",
                "Each line is one JVM. A slope suggests that the warm-up was too short, and a step"
                        + " that the machine's speed changed. In both cases, the distribution of"
                        + " all trials mixes different conditions.",
                command(), Map.of("lines", lines, "x", "trial", "y", "ms"));
    }

    /**
     * Converts a trial's timeline to chart data: the members' states, the phases and the requests.
     *
     * @param endMs the end of the measured time; the chart extends a little beyond it
     */
    static Map<String, Object> timelineData(final Timeline timeline, final double endMs) {
        final double end = 1.15 * endMs;
        final Map<Integer, List<Timeline.Moment>> members = new TreeMap<>();
        final List<double[]> requests = new ArrayList<>();
        final List<double[]> unanswered = new ArrayList<>();
        for (final Timeline.Moment moment : timeline.moments()) {
            if (moment.event().equals("request")) {
                requests.add(new double[] {ms(moment.atNs()), ms(moment.latencyNs())});
            } else if (moment.event().equals("unanswered")) {
                unanswered.add(new double[] {ms(moment.atNs()), end - ms(moment.atNs())});
            } else {
                members.computeIfAbsent(moment.member(), none -> new ArrayList<>()).add(moment);
            }
        }
        final List<Object> spans = new ArrayList<>();
        final List<Object> marks = new ArrayList<>();
        final List<String> names = new ArrayList<>();
        members.forEach((member, moments) -> {
            moments.sort(Comparator.comparingLong(Timeline.Moment::atNs));
            addLane(names.size(), moments, end, spans, marks);
            names.add("member " + member);
        });
        final Map<String, Object> lanes = new LinkedHashMap<>();
        lanes.put("members", names);
        lanes.put("spans", spans);
        lanes.put("marks", marks);
        lanes.put("requests", requests);
        lanes.put("unanswered", unanswered);
        lanes.put("from", -LEAD_IN_MS);
        lanes.put("to", ReportLabels.round(end));
        return lanes;
    }

    private static void addLane(final int lane, final List<Timeline.Moment> moments,
            final double end, final List<Object> spans, final List<Object> marks) {
        double from = -LEAD_IN_MS;
        String state = null;
        for (final Timeline.Moment moment : moments) {
            final boolean isBefore =
                    moment.event().equals("leads") || moment.event().equals("follows");
            final double at = isBefore ? -LEAD_IN_MS : Math.max(-LEAD_IN_MS, ms(moment.atNs()));
            final String next = STATES.get(moment.event());
            if (next != null && !next.equals(state)) {
                if (state != null && at > from) {
                    spans.add(List.of(lane, from, Math.min(at, end), state));
                }
                from = at;
                state = next;
            }
            if (!isBefore && at <= end) {
                marks.add(List.of(at, lane, moment.event().replace('-', ' ')
                        + (moment.term() > 0 ? ", term " + moment.term() : "")));
            }
        }
        if (state != null && end > from) {
            spans.add(List.of(lane, from, end, state));
        }
    }

    private static double ms(final long nanos) {
        return ReportLabels.round(nanos / NANOS_PER_MILLI);
    }
}
