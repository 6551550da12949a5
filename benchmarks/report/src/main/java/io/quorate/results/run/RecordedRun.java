package io.quorate.results.run;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import io.quorate.results.host.Environment;
import io.quorate.results.network.Network;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A finished run, read from its folder; a folder that is not whole is refused with one sentence.
 *
 * @param path        the folder.
 * @param info        what was run.
 * @param environment where it was run.
 * @param series      everything it observed, in a fixed order.
 */
public record RecordedRun(Path path, RunInfo info, Environment environment, List<Series> series) {
    /** The file with the tables that {@code quorate peers} has printed. */
    public static final String PEER_TABLES = "peers.txt";

    private static final int NAME_MAX = 1000;
    private static final int BUSY_PERCENT = 30;
    private static final int STOLEN_PERCENT = 5;

    /**
     * Reads a run.
     *
     * @param path its folder, a file such as {@code results/runs/latest} that holds its name, or a
     *             JSON file of plain JMH.
     */
    public static RecordedRun open(final Path path) {
        final Path run = locate(path);
        if (Files.isRegularFile(run)) {
            return ofJmh(run);
        }
        if (!Files.isRegularFile(run.resolve(RunInfo.FILE))) {
            throw new ResultsException(run + " is not a run folder: it has no " + RunInfo.FILE
                    + "; name a folder in results/runs");
        }
        if (Files.exists(run.resolve(RunFolder.INCOMPLETE))) {
            throw new ResultsException(run + " is INCOMPLETE: the run was interrupted or is still"
                    + " under way; name one that has finished");
        }
        Checksums.verify(run);
        return new RecordedRun(
                run, RunInfo.read(run), Environment.read(run), SeriesReader.read(run));
    }

    /** Reads a run as {@link #open} does; of an unfinished one, the forks that have ended. */
    public static RecordedRun openSoFar(final Path path) {
        final Path run = locate(path);
        if (!Files.exists(run.resolve(RunFolder.INCOMPLETE))) {
            return open(run);
        }
        final Path copy = run.resolve(RunFolder.SO_FAR);     // the run may still be writing
        ForkOutputMerger.deleteTree(copy);
        try {
            for (final Path file : ForkOutputMerger.children(run)) {
                if (file.getFileName().toString().matches(".*\\.json|INCOMPLETE")) {
                    Files.copy(file, Files.createDirectories(copy).resolve(file.getFileName()));
                }
            }
            Files.createDirectory(copy.resolve("jmh"));
        } catch (final IOException e) {
            throw AtomicFileWriter.unwritable(copy, e);
        }
        ForkLedger.takeOver(run, ForkLedger.read(run).forks(), copy);
        return RunFolder.reopened(copy, RunInfo.read(copy)).soFar();
    }

    /** Returns whether the run has all the forks that it was to have. */
    public boolean isFinished() {
        return !Files.exists(path.resolve(RunFolder.INCOMPLETE));
    }

    /** Returns the folder in which the run's report belongs. */
    public Path folder() {
        return isOfPlainJmh() || path.endsWith(RunFolder.SO_FAR) ? path.resolveSibling("") : path;
    }

    /** Returns what no caption may leave out, without full stops. */
    public List<String> caveats() {
        return Stream.of(Stream.of("the run is INCOMPLETE, so cells may lack forks or be missing")
                .filter(_ -> !isFinished()), ForkLedger.read(path).notes().stream(),
                coldForks().stream(), stolenTime().stream()).flatMap(each -> each).toList();
    }

    private Optional<String> stolenTime() {
        final double percent = IterationNoise.read(path.resolve(IterationNoise.FILE)).stream()
                .filter(IterationNoise::isMeasured)
                .mapToDouble(row -> row.disturbance().host().getOrDefault("steal_percent", 0.0))
                .average().orElse(0);
        return percent < STOLEN_PERCENT ? Optional.empty() : Optional.of("other virtual machines"
                + " took " + Math.round(percent) + " % of the processors' time");
    }

    /** Says in how many forks of a rate the JIT compiler was at work for half of the time. */
    public Optional<String> coldForks() {
        final Map<String, Long> spareNs = IterationNoise.read(path.resolve(IterationNoise.FILE))
                .stream().filter(row -> row.isMeasured() && isOfRate(row)
                        && !Network.isAskedFor(row.params()))    // which would set the rate
                .collect(Collectors.toMap(row -> row.benchmark() + row.params() + row.fork(),
                        row -> row.disturbance().durationNs() / 2 - row.disturbance().jitNs(),
                        Long::sum));
        final long cold = spareNs.values().stream().filter(ns -> ns <= 0).count();
        return cold == 0 ? Optional.empty() : Optional.of("the warm-up was too short in " + cold
                + " of " + spareNs.size() + " forks, where the JIT compiler still worked for half"
                + " of the time, so their throughput is probably too low");
    }

    /**
     * Says how much other work took from the iterations of a rate, if that was much. It holds only
     * for members on one thread, as others compete for the processors themselves.
     */
    public Optional<String> busyForks() {
        final double percent = IterationNoise.read(path.resolve(IterationNoise.FILE)).stream()
                .filter(row -> row.isMeasured() && isOfRate(row))
                .mapToDouble(row -> Stream.of("steal_percent", "cpu_pressure_percent")
                        .mapToDouble(name -> row.disturbance().host().getOrDefault(name, 0.0))
                        .sum())
                .average().orElse(0);
        return percent < BUSY_PERCENT ? Optional.empty() : Optional.of("the machine was too busy,"
                + " as tasks waited for a processor " + Math.round(percent) + " % of the time");
    }

    private boolean isOfRate(final IterationNoise row) {
        return series.stream().anyMatch(
                each -> each.benchmark().equals(row.benchmark()) && each.metric().isAverage());
    }

    /** Such a file tells the scores and the JVM, but nothing of the machine. */
    private static RecordedRun ofJmh(final Path file) {
        final List<Series> series = SeriesReader.readJmh(file);
        if (series.isEmpty()) {
            throw new ResultsException(file + " has no results; run JMH again with -rf json");
        }
        final JsonNode first = Json.tree(file).path(0);
        final String written =
                Instant.ofEpochSecond(file.toFile().lastModified() / 1000).toString();
        final RunInfo info = new RunInfo(RunInfo.SCHEMA, file.getFileName().toString(), written,
                written, Environment.UNKNOWN, List.of("report", file.toString()), new TreeMap<>(),
                0, Git.NONE,
                first.path("jvmArgs").valueStream().map(flag -> flag.asString("")).toList(),
                Map.of());
        return new RecordedRun(file, info, new Environment(Map.of("jvm",
                Map.of("version", first.path("jdkVersion").asString(Environment.UNKNOWN)))),
                series);
    }

    /** Returns whether this is a single file of JMH, and not a folder that the suite recorded. */
    public boolean isOfPlainJmh() {
        return Files.isRegularFile(path);
    }

    /** Returns the tables that compare Quorate with other systems; empty if there are none. */
    public String peerTables() {
        final Path file = path().resolve(PEER_TABLES);
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (final IOException e) {
            throw Json.unreadable(file, e);
        }
    }

    /** Returns this run without its disturbed samples; empty if no sample was disturbed. */
    public Optional<RecordedRun> withoutDisturbed() {
        final DisturbedSamples quiet = new DisturbedSamples(path);
        return quiet.flagged() == 0 ? Optional.empty() : Optional.of(new RecordedRun(path, info,
                environment, SeriesReader.read(path, quiet)));
    }

    /**
     * How many samples were disturbed, and by what; empty for a run without {@code noise.csv}.
     *
     * @see Disturbance
     */
    public String noiseSentence() {
        final DisturbedSamples quiet = new DisturbedSamples(path);
        return quiet.wasWatched() ? quiet.sentence() : "";
    }

    /** Returns the ways in which the set-up was not what it seems, without full stops. */
    public List<String> warnings() {
        final Optional<String> plain = Optional.of("a JSON file of JMH does not say on which"
                + " machine it was measured").filter(warning -> isOfPlainJmh());
        final Optional<String> unread = plain.map(_ -> JmhJson.unreadMetrics(path))
                .filter(names -> !names.isEmpty())
                .map(names -> "secondary metrics are left out: " + String.join(", ", names));
        return Stream.of(syncWarning(), environment.sharedKernelWarning(), plain, unread)
                .flatMap(Optional::stream).toList();
    }

    /** Returns a warning, without a full stop, if members synced a log that was only in memory. */
    public Optional<String> syncWarning() {
        final boolean hasSynced = Stream.concat(Stream.of(info.settings()),
                series.stream().map(Series::params))
                .anyMatch(keys -> "fsync".equals(keys.get("durability")));
        final boolean isHere = environment.hosts().isEmpty();
        return (isHere ? Stream.of(environment) : environment.hosts().stream())
                .map(host -> host.fact("log_directory", "file_system"))
                .filter(type -> hasSynced && type.matches("tmpfs|ramfs")).findFirst()
                .map(type -> "the log was on " + type + ", which is memory, so these figures do not"
                        + " show what a sync costs; name a folder on a disk with "
                        + (isHere ? "JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIR" : "--hosts-dir"));
    }

    /** Every trial, those of the warm-up and failed ones too; none if the run recorded none. */
    public List<Trial> trials() {
        final Path file = path.resolve(RunPart.TRIALS);
        return Files.exists(file) ? TrialsCsvFile.read(file) : List.of();
    }

    /** Follows a file that holds the name of a run, such as {@code latest}. */
    public static Path locate(final Path path) {
        try {
            final String name = !Files.isRegularFile(path) || Files.size(path) > NAME_MAX ? ""
                    : Files.readString(path, StandardCharsets.ISO_8859_1).strip();
            return name.matches("[\\w./:-]+") ? path.resolveSibling(name) : path;
        } catch (final IOException e) {
            throw Json.unreadable(path, e);
        }
    }

    /**
     * Reads a run's JMH files in the order in which they were written: {@code 100.json} after
     * {@code 99.json}.
     */
    static <T> List<T> readJmhFiles(final Path run, final Function<Path, T> reader) {
        return RawForks.read(run, "jmh", files -> files
                .filter(file -> file.toString().endsWith(".json"))
                .sorted(Comparator.comparingInt(file -> file.toString().length()))
                .map(reader).toList());
    }
}
