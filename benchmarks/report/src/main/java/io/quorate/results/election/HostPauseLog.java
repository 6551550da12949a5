package io.quorate.results.election;

import io.quorate.results.HistogramFiles;
import io.quorate.results.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;

/**
 * How often and how long the threads of a host stood still: a log of HdrHistogram, one interval a
 * minute, that grows while pauses are sampled.
 */
public final class HostPauseLog {
    /** Shorter pauses are not kept: no election timeout is that short. */
    public static final long SHORTEST_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final double NANOS_PER_MILLI = 1e6;

    /**
     * Pauses of about the same length.
     *
     * @param ms    the longest that they may have been, in milliseconds
     * @param count how many there were
     */
    public record Pauses(double ms, long count) {
    }

    /**
     * The pauses of one interval of the log, about a minute long.
     *
     * @param startMs when it began, in milliseconds
     * @param endMs   when it ended, by the same clock
     * @param pauses  one element for each length that occurred
     */
    public record Minute(long startMs, long endMs, List<Pauses> pauses) {
    }

    private final List<Minute> minutes = new ArrayList<>();
    private double watchedMs;
    private String id = "none";

    private HostPauseLog() {
    }

    /** Reads the pauses logged so far; returns an empty sample if the file is missing. */
    public static HostPauseLog read(final Path hlog) {
        final HostPauseLog sample = new HostPauseLog();
        if (!Files.exists(hlog)) {
            return sample;
        }
        HistogramFiles.intervals(hlog).forEach(sample::add);
        try {
            final CRC32 sum = new CRC32();
            sum.update(Files.readAllBytes(hlog));
            sample.id = String.format(Locale.ROOT, "%08x", sum.getValue());
            return sample;
        } catch (final IOException e) {
            throw Json.unreadable(hlog, e);
        }
    }

    /** Creates a sample from histograms of one minute each, in nanoseconds. */
    static HostPauseLog of(final List<? extends EncodableHistogram> intervals) {
        final HostPauseLog sample = new HostPauseLog();
        intervals.forEach(sample::add);
        return sample;
    }

    /** Creates a sample from these minutes, in order of time. */
    public static HostPauseLog ofMinutes(final List<Minute> minutes) {
        final HostPauseLog sample = new HostPauseLog();
        minutes.forEach(sample::add);
        return sample;
    }

    private void add(final EncodableHistogram interval) {
        final Histogram histogram = (Histogram) interval;
        final List<Pauses> pauses = new ArrayList<>();
        histogram.recordedValues().forEach(value -> pauses.add(new Pauses(
                histogram.highestEquivalentValue(value.getValueIteratedTo()) / NANOS_PER_MILLI,
                value.getCountAtValueIteratedTo())));
        add(new Minute(interval.getStartTimeStamp(), interval.getEndTimeStamp(), pauses));
    }

    private void add(final Minute minute) {
        watchedMs += minute.endMs() - minute.startMs();
        minutes.add(minute);
    }

    /** Returns the minutes of this sample that ended at or after {@code oldest}. */
    public HostPauseLog since(final Instant oldest) {
        final HostPauseLog part = ofMinutes(minutes.stream()
                .filter(minute -> minute.endMs() >= oldest.toEpochMilli()).toList());
        part.id = part.minutes.size() == minutes.size() ? id : id + "-" + part.minutes.size();
        return part;
    }

    /** The days on which it was taken, in UTC: {@code 2026-12-24 to 2026-12-25}. */
    public String days() {
        final List<String> days = minutes.stream().map(minute -> Instant
                .ofEpochMilli(minute.endMs()).atOffset(ZoneOffset.UTC).toLocalDate().toString())
                .distinct().sorted().toList();
        return days.size() < 2 ? String.join("", days)
                : days.get(0) + " to " + days.getLast();
    }

    /** Appends one interval, with its start and end set, in nanoseconds. */
    public static void append(final Path hlog, final Histogram interval) {
        HistogramFiles.append(hlog, "", interval);
    }

    /** Returns an id that tells this sample from others; the same sample always has the same id. */
    public String id() {
        return id;
    }

    /** How many hours were sampled. */
    public double hours() {
        return watchedMs / TimeUnit.HOURS.toMillis(1);
    }

    /** Returns the number of pauses. */
    public long count() {
        return all().stream().mapToLong(Pauses::count).sum();
    }

    /** Returns the longest pause in milliseconds; 0 if there was none. */
    public double longestMs() {
        return all().stream().mapToDouble(Pauses::ms).max().orElse(0);
    }

    /** The pauses of each interval. */
    List<Minute> minutes() {
        return minutes;
    }

    /** The pauses of all intervals. */
    List<Pauses> all() {
        return minutes.stream().flatMap(minute -> minute.pauses().stream()).toList();
    }
}
