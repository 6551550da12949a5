package io.quorate.results.run;

import io.quorate.results.HistogramFiles;
import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/**
 * Merges what each JVM of a run wrote into the files of the run, and numbers the forks: the
 * k-th JVM, by its start, that ran a benchmark with these parameters is its fork k.
 */
final class ForkOutputMerger {
    private final Path run;
    private final Path parts;

    ForkOutputMerger(final Path run) {
        this.run = run;
        this.parts = run.resolve(RunPart.PARTS);
    }

    /** Merges the files of all forks without deleting them. Skips incomplete last lines. */
    void merge() throws IOException {
        if (!Files.exists(parts)) {
            return;
        }
        final List<Path> byStart = children(parts);
        mergeTrials(byStart);
        mergeNoise(byStart);
        mergeHistograms(byStart);
        ParameterColumns.addTo(run.resolve(RunPart.TRIALS));
        ParameterColumns.addTo(run.resolve(IterationNoise.FILE));
    }

    /** Deletes the parts, whose contents are in the merged files; of a plan, only the timelines. */
    void clear() {
        if (!Files.exists(run.resolve(RunFolder.PLAN))) {
            deleteTree(parts);
            return;
        }
        try {
            children(parts).forEach(part -> deleteTree(part.resolve(Timeline.PART)));
        } catch (final IOException e) {
            throw Json.unreadable(parts, e);
        }
    }

    private void mergeTrials(final List<Path> byStart) throws IOException {
        final Path merged = run.resolve(RunPart.TRIALS);
        Files.deleteIfExists(merged);     // of a finish that failed half-way
        final Map<String, Integer> forks = new HashMap<>();
        final List<Timeline> timelines = new ArrayList<>();
        for (final Path part : byStart) {
            final Path file = part.resolve(RunPart.TRIALS);
            if (Files.exists(file)) {
                Timeline.read(part.resolve(Timeline.PART)).forEach(of -> timelines.add(
                        of.ofFork(forks.getOrDefault(of.benchmark() + of.params(), 0))));
                appendAsForks(TrialsCsvFile.readWhileWritten(file), merged, forks);
            }
        }
        if (!timelines.isEmpty()) {
            TrialTimelineSelector.keep(run, timelines, TrialsCsvFile.read(merged));
        }
    }

    private static void appendAsForks(
            final List<Trial> trials, final Path merged, final Map<String, Integer> forks) {
        final Set<String> ran = new HashSet<>();
        try (TrialsCsvFile.Writer writer = TrialsCsvFile.append(merged)) {
            for (final Trial trial : trials) {
                final String what = trial.benchmark() + trial.params();
                writer.write(trial.ofFork(forks.getOrDefault(what, 0)));
                ran.add(what);
            }
        }
        ran.forEach(what -> forks.merge(what, 1, Integer::sum));
    }

    private void mergeNoise(final List<Path> byStart) throws IOException {
        final Path merged = run.resolve(IterationNoise.FILE);
        Files.deleteIfExists(merged);
        final Map<String, Integer> forks = new HashMap<>();
        for (final Path part : byStart) {
            final Set<String> ran = new HashSet<>();
            for (final IterationNoise row : IterationNoise.read(
                    part.resolve(IterationNoise.FILE))) {
                final String what = row.benchmark() + row.params();
                IterationNoise.append(merged, row.ofFork(forks.getOrDefault(what, 0)));
                ran.add(what);
            }
            ran.forEach(what -> forks.merge(what, 1, Integer::sum));
        }
    }

    private void mergeHistograms(final List<Path> byStart) throws IOException {
        final Map<String, Map<Path, Integer>> logs = new TreeMap<>();
        for (final Path part : byStart) {
            for (final Path log : children(part.resolve(RunPart.HIST))) {
                final Map<Path, Integer> forks = logs.computeIfAbsent(
                        log.getFileName().toString(), name -> new LinkedHashMap<>());
                forks.put(log, forks.size());
            }
        }
        for (final Map.Entry<String, Map<Path, Integer>> log : logs.entrySet()) {
            final Path hist = Files.createDirectories(run.resolve(RunPart.HIST));
            HistogramFiles.merge(log.getValue(), hist.resolve(log.getKey()));
        }
    }

    /** Lists a directory's entries, sorted by name; none if the directory is missing. */
    static List<Path> children(final Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(directory)) {
            return children.sorted().toList();
        }
    }

    /** Deletes a directory with all that is in it, if it is there. */
    static void deleteTree(final Path top) {
        try {
            if (Files.exists(top)) {
                PathUtils.delete(top);
            }
        } catch (final IOException e) {
            throw new ResultsException("cannot delete " + top + ": " + Json.reason(e)
                    + "; it is no longer needed, so delete it by hand", e);
        }
    }
}
