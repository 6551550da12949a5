package io.quorate.results.page;

import io.quorate.results.run.Timeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Data of the chart of one trial: a lane for each member, and the requests' times. */
final class TimelineChart {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double LEAD_IN_MS = 10;
    private static final Map<String, String> STATES = Map.of("leads", "leader", "elected", "leader",
            "established", "leader", "follows", "follower", "hears-leader", "follower", "suspects",
            "suspects", "stands", "candidate", "waits", "no leader", "crashes", "down");

    private TimelineChart() {
    }

    /**
     * Converts a trial's timeline to chart data: the members' states, the phases and the requests.
     *
     * @param endMs the end of the measured time; the chart extends a little beyond it
     */
    static Map<String, Object> of(final Timeline timeline, final double endMs) {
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
