package io.quorate.peers.adapter;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A system's timeouts, which follow from one {@link ElectionTiming} unless a user replaces them.
 *
 * @param system its short name, which is part of the system properties that reach a fork
 */
public record Timeouts(String system, Advice advice) {
    /** Derives a system's own settings, by their own names, from a timing. */
    public interface Advice {
        /** Returns the settings for a heartbeat and the silence that makes a leader suspect. */
        Map<String, String> timeouts(int heartbeatMs, int timeoutMs);
    }

    /** Returns the timeouts with which this fork starts the system. */
    public Map<String, String> of(final PeerSetup config) {
        final Map<String, String> timeouts = new LinkedHashMap<>(
                advice.timeouts(config.heartbeatMs(), config.electionTimeoutMs()));
        timeouts.replaceAll((key, value) -> System.getProperty(property(key), value));
        return timeouts;
    }

    /** Returns the JVM flag that replaces one of the timeouts in a fork. */
    public String flag(final String key, final String value) {
        return "-D" + property(key) + "=" + value;
    }

    private String property(final String key) {
        return "quorate.peers.timeout." + system + "." + key;
    }
}
