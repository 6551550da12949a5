package io.quorate.peers;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The figures that one fork reported. A cluster that failed has none, whatever it reported before.
 */
final class ForkResult {
    private static final int KEPT = 30;

    private final List<CommitMeasurement> commits = new ArrayList<>();
    private final Map<ElectionTimingPreset, List<Long>> failoversNs =
            new EnumMap<>(ElectionTimingPreset.class);
    private final Map<ElectionTimingPreset, String> failoverErrors =
            new EnumMap<>(ElectionTimingPreset.class);
    private final List<Double> othersShares = new ArrayList<>();
    private final Map<String, List<Double>> idleShares = new TreeMap<>();    // by layout
    private final List<String> told = new ArrayList<>();
    private final List<String> talk = new ArrayList<>();
    private final Map<String, String> commitErrors = new TreeMap<>();    // by layout
    private String deathError = "";                      // why its JVM ended early

    /** Rebuilds the result of a successful fork from the lines that {@link #told} returned. */
    static ForkResult of(final List<String> told) {
        final ForkResult result = new ForkResult();
        told.forEach(result::onLine);
        return result;
    }

    /** Returns the lines of the fork's output that report results. */
    List<String> told() {
        return told;
    }

    /** Returns the share of the processors that other work used in each commit measurement. */
    List<Double> othersShares() {
        return othersShares;
    }

    /** Processor time that a node takes without load, as a share of one processor. */
    List<Double> idleShares(final String layout) {
        return idleShares.getOrDefault(layout, List.of());
    }

    /** Reads a line of the fork's output; returns whether it reports a finished step. */
    boolean onLine(final String line) {
        if (!line.startsWith(MeasurementForkMain.MARK)) {
            talk.add(line);
            if (talk.size() > KEPT) {
                talk.remove(0);
            }
            return false;
        }
        told.add(line);
        final String what = line.substring(MeasurementForkMain.MARK.length());
        if (what.startsWith(MeasurementForkMain.OTHERS)) {
            othersShares.add(Double.valueOf(what.substring(MeasurementForkMain.OTHERS.length())));
            return false;
        }
        if (what.startsWith(MeasurementForkMain.IDLE)) {
            final String[] words = what.split(" ", 3);
            idleShares.computeIfAbsent(words[1], layout -> new ArrayList<>())
                    .add(Double.valueOf(words[2]));
            return false;
        }
        if (what.startsWith(MeasurementForkMain.COMMITS)) {
            commits.add(CommitMeasurement.of(what.substring(MeasurementForkMain.COMMITS.length())));
        } else if (what.startsWith(MeasurementForkMain.FAILOVER)) {
            final String[] words = what.split(" ", 3);
            failoversNs.computeIfAbsent(ElectionTimingPreset.ofLabel(words[1]), setting ->
                    new ArrayList<>())
                    .add(Long.parseLong(words[2]));
        } else {
            onError(what.substring(MeasurementForkMain.ERROR.length()));
        }
        return true;
    }

    private void onError(final String what) {
        final String[] words = what.split(" ", 3);
        if (what.startsWith(MeasurementForkMain.COMMITS)) {
            commitErrors.put(words[1], words[2]);
        } else {
            failoverErrors.put(ElectionTimingPreset.ofLabel(words[1]), words[2]);
        }
    }

    /** Records that the fork has exited with that code. */
    void onExit(final int code) {
        if (code != 0 && !hasError()) {
            deathError = "its JVM ended with " + code + ": "
                    + (talk.isEmpty() ? "it said nothing" : talk.get(talk.size() - 1));
            for (final ElectionTimingPreset setting : ElectionTimingPreset.values()) {
                failoverErrors.put(setting, deathError);
            }
        }
    }

    /** Whether any measurement failed. */
    boolean hasError() {
        return !deathError.isEmpty() || !commitErrors.isEmpty() || !failoverErrors.isEmpty();
    }

    List<CommitMeasurement> commits() {
        return commits;
    }

    List<Long> failoversNs(final ElectionTimingPreset setting) {
        return failoversNs.getOrDefault(setting, List.of());
    }

    /** The error that ended the commit measurements of a thread layout; empty if there was none. */
    String commitError(final String layout) {
        return commitErrors.getOrDefault(layout, deathError);
    }

    /** The error that ended the failover runs with a timing preset; empty if there was none. */
    String failoverError(final ElectionTimingPreset setting) {
        return failoverErrors.getOrDefault(setting, "");
    }
}
