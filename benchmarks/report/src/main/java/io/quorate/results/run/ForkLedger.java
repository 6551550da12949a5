package io.quorate.results.run;

import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import tools.jackson.core.type.TypeReference;

/**
 * {@code forks.json}: the forks of a run that have ended well. By it an interrupted run goes on,
 * and the run of an edited plan takes over what is still wanted.
 */
public record ForkLedger(List<Fork> forks) {
    private static final String FILE = "forks.json";

    /**
     * One fork.
     *
     * @param iterations how it warmed up and measured, in words
     * @param number     from 1; it names its file in {@code jmh/}, and gave it its seed
     * @param sitting    from 1. Only forks of one sitting were interleaved
     */
    public record Fork(String benchmark, SortedMap<String, String> params, String iterations,
            int number, int sitting, long beganMs, long endedMs) {
        /** Whether it has measured that series. */
        public boolean isOf(final Series series) {
            return benchmark.equals(series.benchmark()) && params.equals(series.params());
        }
    }

    /** Reads the forks in a run's folder, without one that was set aside after it was listed. */
    public static ForkLedger read(final Path run) {
        final Path file = run.resolve(FILE);
        return new ForkLedger(!Files.exists(file) ? List.of()
                : Json.read(file, new TypeReference<ForkLedger>() {}).forks.stream()
                        .filter(fork -> Files.exists(run.resolve(RawForks.FILE))
                                || Files.exists(RunFolder.jmhFile(run, fork.number)))
                        .toList());
    }

    /** Adds a fork to the ledger of a run. */
    public static void add(final Path run, final Fork fork) {
        Json.write(run.resolve(FILE), new ForkLedger(Stream.concat(read(run).forks.stream()
                .filter(other -> other.number != fork.number), Stream.of(fork)).toList()));
    }

    /** Returns the sitting of a run's own forks, which follows those of earlier runs. */
    public static int sitting(final Path run, final List<Fork> earlier) {
        final long startedMs = Instant.parse(RunInfo.read(run).startedUtc()).toEpochMilli();
        return 1 + earlier.stream().filter(fork -> fork.beganMs < startedMs)
                .mapToInt(Fork::sitting).max().orElse(0);
    }

    /** Copies what these forks have written from one run into another. */
    public static void takeOver(final Path from, final List<Fork> forks, final Path to) {
        try {
            for (final Fork fork : forks) {
                Files.copy(RunFolder.jmhFile(from, fork.number),
                        RunFolder.jmhFile(to, fork.number));
            }
            for (final Path part : ForkOutputMerger.children(from.resolve(RunPart.PARTS))) {
                final long startedMs = RunPart.startedMillis(part);
                if (forks.stream().anyMatch(
                        fork -> fork.beganMs <= startedMs && startedMs <= fork.endedMs)) {
                    PathUtils.copyDirectory(part, Files.createDirectories(
                            to.resolve(RunPart.PARTS).resolve(part.getFileName())));
                }
            }
        } catch (final IOException e) {
            throw new ResultsException("cannot copy the forks of " + from + " to " + to + ": "
                    + Json.reason(e), e);
        }
        Json.write(to.resolve(FILE), new ForkLedger(Stream.concat(read(to).forks.stream(),
                forks.stream()).sorted(Comparator.comparingInt(Fork::number)).toList()));
    }

    /** Returns the sittings in which a series was measured, such as {@code 1+2}. */
    public String sittingsOf(final Series series) {
        return forks.stream().filter(fork -> fork.isOf(series)).map(Fork::sitting).distinct()
                .sorted().map(String::valueOf).collect(Collectors.joining("+"));
    }

    /** Says which forks were not interleaved with the others, if there are any. */
    public List<String> notes() {
        return forks.stream().map(Fork::sitting).distinct().sorted().skip(1).map(sitting -> {
            final List<Fork> added = forks.stream().filter(f -> f.sitting == sitting).toList();
            final List<String> values = added.stream().flatMap(fork -> news(fork, forks.stream()
                    .filter(old -> old.sitting < sitting && old.benchmark.equals(fork.benchmark))
                    .toList())).distinct().toList();
            return added.size() + " of " + forks.size() + " forks were added later and were not"
                    + " interleaved with the earlier ones"
                    + (values.isEmpty() ? "" : ", among them all of " + String.join(", ", values))
                    + "; results.csv gives them the sitting " + sitting;
        }).toList();
    }

    /** Names what a fork has and none of its benchmark's earlier ones had. */
    private static Stream<String> news(final Fork fork, final List<Fork> earlier) {
        return earlier.isEmpty() ? Stream.of(Series.titleOf(fork.benchmark))
                : fork.params.entrySet().stream().filter(param -> earlier.stream()
                        .noneMatch(old -> old.params.entrySet().contains(param)))
                        .map(param -> param.getKey() + "=" + Parameters.brief(param.getValue()));
    }
}
