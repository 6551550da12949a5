package io.quorate.detector;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of all failure detectors. Times are nanoseconds. Each detector uses only its own.
 *
 * @param kinds           the detector, or several of which any may suspect
 * @param checkIntervalNs from the end of one check to the next; more than 0
 * @param checkTimeoutNs  how long the reply to a check may take; more than 0
 * @param checkRetries    failed checks in a row that lead to suspicion; 1 or more
 * @param phiThreshold    suspicion level: silence with a probability of 10^-threshold; 1 to 16
 * @param phiPauseNs      silence tolerated beyond the measured intervals; 0 or more
 * @param rttLosses       heartbeats in a row that may be lost; 0 or more
 * @param customClass     the name of a {@link CustomDetector} that may suspect too; empty for none
 */
public record DetectorSettings(List<DetectorKind> kinds, long checkIntervalNs, long checkTimeoutNs,
        int checkRetries, double phiThreshold, long phiPauseNs, int rttLosses,
        String customClass) {
    private static final long MS = 1_000_000;
    private static final String CLASS_NAME = "[\\p{L}_$][\\p{L}\\d_$]*(\\.[\\p{L}\\d_$]+)+";

    /** Raft's own detector. */
    public static final DetectorSettings ELECTION_TIMEOUT = new DetectorSettings(
            List.of(DetectorKind.ELECTION_TIMEOUT), 1000 * MS, 10_000 * MS, 3, 8, 0, 3, "");

    /** Keeps a copy of the kinds, and checks the ranges. */
    public DetectorSettings {
        kinds = List.copyOf(kinds);
        require(!kinds.isEmpty() || !customClass.isEmpty(), "at least one detector must be named");
        require(checkIntervalNs > 0, "the check interval must be more than 0");
        require(checkTimeoutNs > 0, "the check timeout must be more than 0");
        require(checkRetries >= 1, "the check retries must be 1 or more");
        require(phiThreshold >= 1 && phiThreshold <= 16, "the phi threshold must be 1 to 16");
        require(phiPauseNs >= 0, "the phi pause must be 0 or more");
        require(rttLosses >= 0, "the number of heartbeats that may be lost must be 0 or more");
    }

    /**
     * Returns a copy with the detectors that a value of the setting {@code detector} names. It
     * loads no class.
     *
     * @throws IllegalArgumentException whose message continues a sentence that starts with the text
     * @hidden
     */
    public DetectorSettings named(final String text) {
        final boolean isAny = text.startsWith("any(") && text.endsWith(")");
        final Map<Boolean, List<String>> names = (isAny
                ? Stream.of(text.substring(4, text.length() - 1).split("[,+]", -1))
                : Stream.of(text)).map(String::trim)
                .collect(Collectors.partitioningBy(name -> name.matches(CLASS_NAME)));
        final List<String> classes = names.get(true);
        require(classes.size() < 2, "must not name more than one class");
        return new DetectorSettings(classes.isEmpty() ? DetectorKind.parse(text)
                : names.get(false).isEmpty() ? List.of()
                : DetectorKind.parse("any(" + String.join(",", names.get(false)) + ")"),
                checkIntervalNs, checkTimeoutNs, checkRetries, phiThreshold, phiPauseNs, rttLosses,
                String.join("", classes));
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /**
     * Whether the detector suspects at random times, so that members rarely suspect simultaneously.
     */
    public boolean isRandom() {
        return kinds.equals(ELECTION_TIMEOUT.kinds) && customClass.isEmpty();
    }

    /** Whether a leader checks its followers, too. */
    public boolean hasFollowerChecks() {
        return kinds.contains(DetectorKind.LEADER_CHECK);
    }

    @Override
    public String toString() {
        return customClass.isEmpty() ? DetectorKind.label(kinds)
                : kinds.isEmpty() ? customClass
                : kinds.stream().map(DetectorKind::label)
                        .collect(Collectors.joining(",", "any(", "," + customClass + ")"));
    }
}
