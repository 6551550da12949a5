package io.quorate.results;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.HdrHistogram.AbstractHistogram;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.HdrHistogram.HistogramLogWriter;

/**
 * Latency histograms on disk: {@code .hlog}, HdrHistogram's log of tagged intervals in nanoseconds,
 * and {@code .hgrm}, the percentiles of all of them in microseconds, for any HdrHistogram plotter.
 */
public final class HistogramFiles {
    private static final double NANOS_PER_MILLI = 1e6;     // the unit of a log's column for people
    private static final double NANOS_PER_MICRO = 1e3;
    private static final int TICKS_PER_HALF_DISTANCE = 5;

    private static final int NAME_LENGTH_MAX = 255 - ".hgrm.next".length();
    private static final String FORK = "#[Fork: ";     // other readers take it for a comment

    private HistogramFiles() {
    }

    /**
     * Returns the file name of the log with that name. A name that is too long for a file system is
     * cut and ends with its hash; {@code noise.csv} has all of it.
     */
    public static String fileName(final String name) {
        final String hash = "~" + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        return (name.length() <= NAME_LENGTH_MAX ? name
                : name.substring(0, NAME_LENGTH_MAX - hash.length()) + hash) + ".hlog";
    }
    /**
     * Appends one interval to a log, and makes the log when there is none.
     *
     * @param tag      sets series of one log apart; no comma, no blank; empty for none.
     * @param interval values in nanoseconds; takes the tag.
     */
    public static void append(final Path hlog, final String tag, final Histogram interval) {
        if (tag.matches(".*[,\\s].*")) {
            throw new IllegalArgumentException(
                    "a tag must not contain a comma or a space: '" + tag + "'");
        }
        interval.setTag(tag.isEmpty() ? null : tag);
        append(hlog, interval);
    }

    private static void append(final Path hlog, final EncodableHistogram interval) {
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        final HistogramLogWriter log = new HistogramLogWriter(text);
        if (isWithoutHeader(hlog)) {
            log.outputLogFormatVersion();
            log.outputLegend();
        }
        log.outputIntervalHistogram(
                interval.getStartTimeStamp() / 1000.0,
                interval.getEndTimeStamp() / 1000.0,
                interval,
                NANOS_PER_MILLI);
        log.close();
        AtomicFileWriter.append(hlog, text.toString(StandardCharsets.UTF_8));
    }

    private static boolean isWithoutHeader(final Path hlog) {
        return hlog.toFile().length() <= FORK.length() + "0]\n".length();
    }

    /**
     * Returns the sum of a log's intervals for each tag; untagged intervals are under the empty
     * tag.
     */
    public static Map<String, Histogram> read(final Path hlog) {
        final Map<String, Histogram> sums = new TreeMap<>();
        for (final EncodableHistogram interval : intervals(hlog)) {
            sums.computeIfAbsent(tag(interval), tag -> new Histogram(3))
                    .add((AbstractHistogram) interval);
        }
        return sums;
    }

    /** Writes the percentiles of a histogram of nanoseconds, in microseconds. */
    public static void writePercentiles(final Path hgrm, final Histogram histogram) {
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        final PrintStream out = new PrintStream(text, false, StandardCharsets.UTF_8);
        histogram.outputPercentileDistribution(out, TICKS_PER_HALF_DISTANCE, NANOS_PER_MICRO);
        out.flush();
        AtomicFileWriter.replace(hgrm, text.toString(StandardCharsets.UTF_8));
    }

    /**
     * Merges the histogram logs of several forks into {@code hlog}, and writes the overall
     * percentiles beside it. A comment line marks each fork, because HdrHistogram's tools skip
     * tagged intervals.
     */
    public static void merge(final Map<Path, Integer> forks, final Path hlog) throws IOException {
        Files.deleteIfExists(hlog);
        final Histogram all = new Histogram(3);
        forks.forEach((log, fork) -> {
            AtomicFileWriter.append(hlog, FORK + fork + "]\n");
            intervals(log).forEach(interval -> {
                append(hlog, interval);
                all.add((AbstractHistogram) interval);
            });
        });
        writePercentiles(
                hlog.resolveSibling(hlog.getFileName().toString().replace(".hlog", ".hgrm")), all);
    }

    /**
     * Reads a log's intervals, ignoring an unfinished last line from a killed writer. In a run's
     * merged log, {@code fork<k>} is appended to each interval's tag.
     */
    public static List<EncodableHistogram> intervals(final Path hlog) {
        final List<EncodableHistogram> intervals = new ArrayList<>();
        try {
            final String text = Files.readString(hlog, StandardCharsets.ISO_8859_1);
            final String[] forks = text.substring(0, text.lastIndexOf('\n') + 1)
                    .split(Pattern.quote(FORK), -1);
            read(forks[0], "", intervals);
            for (int i = 1; i < forks.length; i++) {
                final int end = forks[i].indexOf(']');
                read(forks[i].substring(end + 1), "fork" + forks[i].substring(0, end), intervals);
            }
            return intervals;
        } catch (final IOException e) {
            throw Json.unreadable(hlog, e);
        } catch (final RuntimeException e) { // whatever the library stumbles over
            throw new ResultsException(hlog + " is not a histogram log; " + Json.REMEDY, e);
        }
    }

    private static void read(final String text, final String fork,
            final List<EncodableHistogram> intervals) {
        try (HistogramLogReader reader = new HistogramLogReader(
                new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)))) {
            while (reader.hasNext()) {
                final EncodableHistogram interval = reader.nextIntervalHistogram();
                if (interval != null) {
                    final String tag = tag(interval);
                    interval.setTag(fork.isEmpty() ? interval.getTag()
                            : tag.isEmpty() ? fork : tag + "." + fork);
                    intervals.add(interval);
                }
            }
        }
    }

    private static String tag(final EncodableHistogram interval) {
        return interval.getTag() == null ? "" : interval.getTag();
    }
}
