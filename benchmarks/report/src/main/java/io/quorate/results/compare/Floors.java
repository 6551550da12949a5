package io.quorate.results.compare;

import io.quorate.results.Links;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the floor of a series: what the machine did in the same set-up without any protocol. */
public final class Floors {
    private static final Set<String> PARAMS =
            Set.of("transport", "payload", "window", Links.KEY, "dir");

    private Floors() {
    }

    static boolean isFloor(final String title) {
        return title.equals("Floor.floor");
    }

    /** Returns the floor among {@code all} that has the metric and the set-up of a series. */
    public static Optional<Series> of(final Series series, final List<Series> all) {
        return all.stream().filter(floor -> isFloor(floor.title())
                && floor.metric().name().equals(series.metric().name())
                && setUp(floor).equals(setUp(series))).findFirst();
    }

    /** Says for each series that has a floor among them how much of that it reaches. */
    public static List<String> sentences(final List<Series> all) {
        return all.stream().filter(each -> !isFloor(each.title()) && each.metric().isAverage())
                .flatMap(each -> of(each, all).stream().map(floor -> (each.title() + " "
                        + Parameters.text(each.params(Series.varying(each.benchmark(), all))))
                        .strip() + " reaches "
                        + FigureFormat.of(each.relativeTo(floor, 0.5).interval().dividedBy(0.01))
                        + " % of the floor.")).toList();
    }

    /** Returns all parameters that the floor of a series has. */
    static Map<String, String> setUp(final Series series) {
        final Map<String, String> setUp = series.params(PARAMS);
        setUp.put("driver", "shared".equals(series.params().get("transport.aeron.threading"))
                ? "own-thread" : "auto");
        setUp.put("legs", "network".equals(series.params().get("client")) ? "4" : "2");
        setUp.putAll(series.params(setUp.keySet()));
        return setUp;
    }
}
