package io.quorate.results.peers;

import io.quorate.results.Json;
import io.quorate.results.Links;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.run.JmhJson;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The systems of one run of {@code quorate peers}, and what it has recorded about each.
 *
 * @param failed the parameters of each case in which a fork has failed. Such a case has no figure,
 *               because its other forks could be only the luckier ones
 */
public record ComparedSystems(RecordedRun run, List<Map<String, String>> failed,
        List<JmhJson.Secondary> secondaries) {
    /** The folder of a run with the complete settings of each system. */
    public static final String SETTINGS = "settings";
    /** Begins the line of a system's settings that names its version. */
    public static final String VERSION = "version = ";

    /** Quorate's name in a run. */
    public static final String OURS = "quorate-deployed";
    /** The name of the one server that shows what a load costs without replication. */
    public static final String FLOOR = "redis";

    /** The run's setting that lists the timeouts which the user has replaced. */
    public static final String REPLACED = "replaced";

    static final String PEER = "peer";
    static final String ERROR = "ERROR";

    /** Reads the run's secondary metrics. */
    public ComparedSystems(final RecordedRun run, final List<Map<String, String>> failed) {
        this(run, failed, JmhJson.secondaries(run.path()));
    }

    /** The systems of a finished run, in which nothing has failed. */
    public ComparedSystems(final RecordedRun run) {
        this(run, List.of());
    }

    /** Returns the name by which readers know a system. */
    public static String title(final String peer) {
        return switch (peer) {
            case "quorate-deployed" -> "Quorate";
            case "aeron-cluster-deployed" -> "Aeron Cluster";
            case "zookeeper-deployed" -> "ZooKeeper";
            case FLOOR -> "Redis";
            case "ratis-deployed" -> "Apache Ratis";
            case "sofajraft-deployed" -> "SOFAJRaft";
            default -> peer.replaceFirst("^" + OURS + "-(.+)", "Quorate ($1)");
        };
    }

    /** Says in a sentence when a write counts as done. */
    public static String describe(final String durability) {
        return durability.equals("fsync") ? "Every system syncs a write to disk before it answers."
                : "No write waits for the disk: it is answered once a majority has it in the page"
                        + " cache.";
    }

    /** Formats a system's figure divided by Quorate's; a dash if either is missing. */
    public static String relative(final Optional<Figure> figure, final Optional<Figure> ours) {
        return figure.equals(ours) && ours.isPresent() ? "1"
                : figure.flatMap(theirs -> ours.map(theirs::over)).map(FigureFormat::of)
                        .orElse("-");
    }

    /**
     * Returns whether the run can stand for its systems: on hosts with sound links, with the same
     * timing for all, and with a real disk if they sync.
     */
    public boolean isFair() {
        return NetworkSetup.statedLinks(run).stream()
                .anyMatch(List.of(Links.HOSTS, Links.SSH)::contains)
                && run.syncWarning().isEmpty() && setting(REPLACED).isEmpty();
    }

    /** Names the systems that were measured while they compiled, if any were. */
    public Optional<String> compilersNote() {
        final Map<String, double[]> shares = new LinkedHashMap<>();
        peers().forEach(peer -> shares.put(title(peer),
                scores(PeerSeries.COMPILERS, Map.of(PEER, peer)).toArray()));
        return PeerSeries.compilersNote(shares);
    }

    /** Returns the systems' names on the command line. */
    public List<String> peers() {
        return listed("peers");
    }

    /** Returns one of the run's settings; empty if it has none of that name. */
    public String setting(final String name) {
        return run.info().settings().getOrDefault(name, "");
    }

    /** Returns a setting that is a list. */
    List<String> listed(final String name) {
        return Stream.of(setting(name).split(",")).filter(item -> !item.isEmpty()).toList();
    }

    /** Returns the version that a system has reported; empty if it has not. */
    public Optional<String> version(final String peer) {
        final Path folder = run.path().resolve(SETTINGS);
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            final Optional<Path> file = files
                    .filter(each -> each.getFileName().toString().startsWith(peer + "."))
                    .sorted().findFirst();
            return file.isEmpty() ? Optional.empty() : Files.readAllLines(file.get()).stream()
                    .filter(line -> line.startsWith(VERSION))
                    .map(line -> line.substring(VERSION.length())).findFirst();
        } catch (final IOException e) {
            throw Json.unreadable(folder, e);
        }
    }

    /** Returns whether a fork with these parameters has failed. */
    public boolean hasFailed(final Map<String, String> params) {
        return failed.stream().anyMatch(each -> each.entrySet().containsAll(params.entrySet()));
    }

    /** Finds the series of a benchmark that has these parameters, among others. */
    public Optional<Series> series(final String benchmark, final Map<String, String> params) {
        return run.series().stream().filter(series -> series.benchmark().equals(benchmark)
                && series.params().entrySet().containsAll(params.entrySet())).findFirst();
    }

    /** Returns a secondary metric of JMH, from each fork that has these parameters. */
    public DoubleStream scores(final String metric, final Map<String, String> params) {
        return secondaries.stream().filter(each -> each.name().equals(metric)
                && each.params().entrySet().containsAll(params.entrySet()))
                .mapToDouble(JmhJson.Secondary::score);
    }

    /** Returns the milliseconds after which the systems of a failover suspect their leader. */
    public long timeoutMs() {
        return (long) Quantity.millis(setting(Parameters.TIMEOUT));
    }
}
