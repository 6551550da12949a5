package io.quorate.results.compare;

import io.quorate.results.Links;
import io.quorate.results.run.Series;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the floor of a series: what the machine did in the same set-up without any protocol. */
public final class Floors {
    private static final Set<String> TITLES = Set.of("Floor.floor", "floor");
    /** The floor's parameters, with the values that the name of a latency log leaves out. */
    private static final Map<String, String> PARAMS = Map.of("transport", "", "payload", "",
            "window", "", Links.KEY, Links.LOOPBACK.label(), "driver", "auto", "dir", "");

    private Floors() {
    }

    static boolean isFloor(final String title) {
        return TITLES.contains(title);
    }

    /** Returns the floor among {@code all} that has the metric and the set-up of a series. */
    public static Optional<Series> of(final Series series, final List<Series> all) {
        return all.stream().filter(floor -> isFloor(floor.title())
                && floor.metric().name().equals(series.metric().name())
                && setUp(floor).equals(setUp(series))).findFirst();
    }

    /** Returns all parameters that the floor of a series has. */
    static Map<String, String> setUp(final Series series) {
        final Map<String, String> setUp = new TreeMap<>(PARAMS);
        setUp.put("legs", "network".equals(series.params().get("client")) ? "4" : "2");
        setUp.putAll(series.params(setUp.keySet()));
        return setUp;
    }
}
