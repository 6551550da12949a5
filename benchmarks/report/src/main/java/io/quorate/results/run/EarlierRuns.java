package io.quorate.results.run;

import io.quorate.results.Csv;
import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import io.quorate.results.stats.Interval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Reads what earlier releases have recorded in today's words. No other class knows their names.
 * Today's parameters pass through it unchanged.
 */
public final class EarlierRuns {
    private static final String PEER_FAILOVER = "io.quorate.peers.Failover";
    private static final Map<String, String> BENCHMARKS = Map.of(
            "io.quorate.peers.Commits", PeerSeries.COMMITS, PEER_FAILOVER, PeerSeries.FAILOVER);
    private static final Map<String, String> MILLISECONDS = Map.of("heartbeatMs", "heartbeat",
            "electionTimeoutMs", "election-timeout", "checkIntervalMs", "check.interval",
            "checkTimeoutMs", "check.timeout", "roundTripMs", "round-trip", "calmMs", "calm");
    private static final Map<String, String> RENAMED = Map.of("checkRetries", "check.retries",
            "phiThreshold", "phi.threshold", "rttLosses", "rtt.losses");
    /** Parameters that repeated a setting, and that setting; empty for a member's default. */
    private static final Map<String, String> REPLACED = Map.of(
            "evidence=timeout", "detector.link=none", "evidence=connection", "detector.link=tcp",
            "driver=own-thread", "transport.aeron.threading=shared", "driver=auto", "",
            "clientTransport=tcp", "transport.client=tcp", "clientTransport=same", "",
            "breakers=off", "");

    private EarlierRuns() {
    }

    /** Returns the parameters of a benchmark as they are spelt today. */
    static SortedMap<String, String> params(final String benchmark,
            final Map<String, String> recorded) {
        final SortedMap<String, String> params = new TreeMap<>(recorded);
        if (!Series.isOurs(benchmark)) {
            return params;
        }
        final boolean isOld = params.containsKey("heartbeatMs") || params.containsKey("settings");
        respell(params);
        if (!benchmark.matches(".*\\.FloorBenchmark\\..*|floor")) {      // it has no members
            REPLACED.forEach((former, setting) -> {
                if (params.remove(former.split("=", 2)[0], former.split("=", 2)[1])) {
                    Parameters.parse(setting)
                            .forEach((key, value) -> params.putIfAbsent(key, value));
                }
            });
        }
        params.putAll(Parameters.parse(Objects.requireNonNullElse(params.remove("settings"), "")));
        if (!params.containsKey("peer") && (isOld || params.containsKey("heartbeat"))) {
            dropIdleDetectors(params);
        }
        return params;
    }

    /** Returns the settings of a whole run as they are spelt today. */
    static SortedMap<String, String> settings(final Map<String, String> recorded) {
        final SortedMap<String, String> settings = new TreeMap<>(recorded);
        respell(settings);
        settings.remove("settings", "");
        return settings;
    }

    private static void respell(final Map<String, String> params) {
        RENAMED.forEach((former, name) -> Optional.ofNullable(params.remove(former))
                .ifPresent(value -> params.put(name, value)));
        MILLISECONDS.forEach((former, name) -> Optional.ofNullable(params.remove(former))
                .ifPresent(millis -> params.put(name, duration(millis))));
        final String min = params.remove("electionTimeoutMinMs");
        final String max = params.remove("electionTimeoutMaxMs");
        if (min != null && max != null) {
            params.put("election-timeout", duration(min) + ".." + duration(max));
        }
    }

    private static String duration(final String millis) {
        return Quantity.of(millis + "ms").map(Quantity::toString).orElse(millis);
    }

    /** Those runs named the settings of all detectors, also of those that did not run. */
    private static void dropIdleDetectors(final Map<String, String> params) {
        final boolean hasInterval = !params.getOrDefault("check.interval", "0").matches("0|off");
        params.putIfAbsent("detector", hasInterval ? "leader-check" : "election-timeout");
        if (!hasInterval && params.containsKey("check.interval")) {
            params.replace("detector", "leader-check", "election-timeout");
        }
        final String detector = params.get("detector");
        if (!detector.matches(".*(leader-check|rtt).*")) {
            params.put("check.interval", "off");
            params.remove("check.timeout");
        }
        Map.of("check.retries", "leader-check", "phi.threshold", "phi", "rtt.losses", "rtt")
                .forEach((name, reader) -> params.computeIfPresent(name,
                        (_, value) -> detector.contains(reader) ? value : null));
    }

    /** Gives a series of another system its present name. Only several layouts are named. */
    static Series ofPeer(final Series series) {
        final String benchmark = BENCHMARKS.getOrDefault(series.benchmark(), series.benchmark());
        final SortedMap<String, String> params = new TreeMap<>(series.params());
        if (Series.isOurs(benchmark)) {
            params.remove("layout", PeerSeries.ONLY_LAYOUT);
        }
        if (benchmark.equals(PeerSeries.FAILOVER)) {
            params.putIfAbsent("fault", "kill9");
        }
        return new Series(benchmark, params, series.metric(), series.observations());
    }

    /** Says how an earlier method limits a trial, known by its name or by its run's own seed. */
    public static Optional<String> formerMethod(final Trial trial) {
        if (trial.benchmark().equals(PEER_FAILOVER)) {
            return Optional.of("an earlier version of the suite killed these leaders while the JIT"
                    + " compilers were still running, which makes a failover longer");
        }
        return Optional.of("an earlier version of the suite timed these trials: all its forks used"
                + " the same random numbers, its faults were in step with the leader checks, and"
                + " its detect phase ended later")
                .filter(_ -> trial.benchmark().startsWith("io.quorate.benchmarks.")
                        && Long.toString(trial.seed()).equals(trial.params().get("seed")));
    }

    /** Returns whether that is the folder of a sweep, which has estimates but no samples. */
    public static boolean isSweep(final Path folder) {
        return Files.isRegularFile(folder.resolve("cells.csv"));
    }

    /** Reads the estimates of a sweep. Of several lines for one cell, the last one counts. */
    public static List<Figure> sweep(final Path folder) {
        final Path file = folder.resolve("cells.csv");
        final Map<Map<String, String>, Map<String, String>> cells = new LinkedHashMap<>();
        try {
            final String text = Files.readString(file);
            Csv.read(text.substring(0, text.lastIndexOf('\n') + 1))
                    .forEach(row -> cells.put(paramsOfCell(row), row));
            return cells.values().stream().flatMap(EarlierRuns::figuresOfCell).toList();
        } catch (final IOException e) {
            throw Json.unreadable(file, e);
        } catch (final IllegalArgumentException e) {
            throw new ResultsException(file + " is not a sweep's file: " + e.getMessage() + "; "
                    + Json.REMEDY, e);
        }
    }

    private static SortedMap<String, String> paramsOfCell(final Map<String, String> row) {
        final SortedMap<String, String> params = new TreeMap<>(Parameters.parse(
                ("members=" + row.getOrDefault("mode", "")).replace(';', ' ')));
        Map.of("nodes", "nodes", "heartbeat_ms", "heartbeatMs", "timeout_min_ms",
                "electionTimeoutMinMs", "timeout_max_ms", "electionTimeoutMaxMs",
                "check_interval_ms", "checkIntervalMs", "check_timeout_ms", "checkTimeoutMs",
                "check_retries", "checkRetries")
                .forEach((column, name) -> params.put(name, row.getOrDefault(column, "")));
        params.values().removeIf(String::isEmpty);
        return params("sweep", params);
    }

    private static Stream<Figure> figuresOfCell(final Map<String, String> row) {
        final ToDoubleFunction<String> number = column -> row.getOrDefault(column, "").isEmpty()
                ? Double.NaN : Double.parseDouble(row.get(column));
        return Stream.concat(Stream.of("p50", "p99").map(q -> new Figure("Sweep",
                paramsOfCell(row), "election", q, BenchmarkMetric.Unit.NANOS,
                new Interval(number.applyAsDouble(q + "_ms"), number.applyAsDouble(q + "_low_ms"),
                        number.applyAsDouble(q + "_high_ms")).dividedBy(1e-6),
                (int) number.applyAsDouble("forks"), (long) number.applyAsDouble("n"))),
                Stream.of(new Figure("Sweep", paramsOfCell(row), "needless elections", "at most",
                        BenchmarkMetric.Unit.PER_MINUTE,
                        Interval.unbounded(number.applyAsDouble("most_per_hour") / 60), 0, 0)))
                .filter(figure -> !Double.isNaN(figure.value().estimate()));
    }
}
