package io.quorate.detector;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The available failure detectors, with their names in files and on the command line. */
public enum DetectorKind {
    /** No message from the leader for the election timeout. */
    ELECTION_TIMEOUT("election-timeout"),
    /** Failed checks of the leader, which also checks its followers. */
    LEADER_CHECK("leader-check"),
    /** A silence that is too unlikely after the heartbeats so far. */
    PHI("phi"),
    /** A silence that is too long for the round trip. */
    RTT("rtt");

    private final String label;

    DetectorKind(final String label) {
        this.label = label;
    }

    /** The name in files and on the command line. */
    public String label() {
        return label;
    }

    /**
     * Parses one detector, such as {@code phi}, or a combination that suspects when any of its
     * parts does: {@code any(phi,rtt)}. Where a comma separates values, write {@code any(phi+rtt)}.
     *
     * @throws IllegalArgumentException whose message continues a sentence that starts with the text
     */
    public static List<DetectorKind> parse(final String text) {
        final boolean isAny = text.startsWith("any(") && text.endsWith(")");
        final String names = isAny ? text.substring(4, text.length() - 1) : text;
        final List<DetectorKind> kinds = new ArrayList<>();
        for (final String name : names.split("[,+]", -1)) {
            kinds.add(of(name.trim()));
        }
        if (kinds.size() != (isAny ? kinds.stream().distinct().count() : 1)) {
            throw new IllegalArgumentException("must name each detector once, as in any(phi,rtt)");
        }
        return List.copyOf(kinds);
    }

    private static DetectorKind of(final String name) {
        for (final DetectorKind kind : values()) {
            if (kind.label.equals(name)) {
                return kind;
            }
        }
        throw new IllegalArgumentException("must be election-timeout, leader-check, phi, rtt, a"
                + " class with its package, or several of them as any(phi,leader-check)");
    }

    /** The text that {@link #parse} reads as these detectors. */
    public static String label(final List<DetectorKind> kinds) {
        return kinds.size() == 1 ? kinds.get(0).label : kinds.stream().map(DetectorKind::label)
                .collect(Collectors.joining(",", "any(", ")"));
    }
}
