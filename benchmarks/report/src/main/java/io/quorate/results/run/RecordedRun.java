package io.quorate.results.run;

import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import io.quorate.results.host.Environment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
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

    /**
     * Reads a run.
     *
     * @param path its folder, a file such as {@code results/runs/latest} that holds its name, or a
     *             JSON file of plain JMH.
     */
    public static RecordedRun open(final Path path) {
        if (Files.isRegularFile(path)
                && path.toString().toLowerCase(Locale.ROOT).endsWith(".json")) {
            return ofJmh(path);
        }
        final Path run = Files.isRegularFile(path) ? pointedAt(path) : path;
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
        return Stream.of(syncWarning(), environment.sharedKernelWarning(), plain)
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

    private static Path pointedAt(final Path pointer) {
        try {
            final String name = Files.size(pointer) > NAME_MAX ? ""
                    : Files.readString(pointer, StandardCharsets.ISO_8859_1).strip();
            if (!name.matches("[\\w./:-]+")) {
                throw new ResultsException(pointer + " is a file, and does not contain the name of"
                        + " a recorded run; name a folder in results/runs");
            }
            return pointer.resolveSibling(name);
        } catch (final IOException e) {
            throw Json.unreadable(pointer, e);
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
