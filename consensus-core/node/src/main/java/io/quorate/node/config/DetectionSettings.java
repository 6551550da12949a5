package io.quorate.node.config;

import io.quorate.detector.Detection;
import io.quorate.detector.DetectorKind;
import io.quorate.detector.DetectorSettings;
import io.quorate.detector.ElectionSettings;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.Units;
import java.util.List;

/** The settings of failure detection and elections. */
public final class DetectionSettings {
    static final Setting<List<DetectorKind>> DETECTOR = new Setting<>("detector",
            "election-timeout or leader-check or phi or rtt, or any(a,b)", "election-timeout",
            "What makes a member suspect its leader: no message for the election timeout; failed"
                    + " checks, as in Elasticsearch; a silence that is too unlikely after the"
                    + " heartbeats so far; one that is too long for the round trip; or any of"
                    + " several.",
            DetectorKind::parse);
    public static final Setting<String> LINK = Setting.choice("detector.link",
            new String[] {NodeConfig.Wire.NO_LINK, "tcp"}, String::valueOf,
            NodeConfig.Wire.NO_LINK, "Whether members keep a TCP connection to each other, at the"
                    + " port of their address, to notice at once that a process has ended: its"
                    + " host closes the connection and refuses another. The detector still"
                    + " handles hangs and network failures. Clients that read this file do the"
                    + " same. For `quorate node`, its clients and `ClusterConfig` the default is"
                    + " `tcp`, if all members have addresses.");
    public static final Setting<Boolean> LINK_UNSHARE = Setting.choice("detector.link-unshare",
            new Boolean[] {false, true}, String::valueOf, "true", "Whether a thread with a file"
                    + " descriptor table of its own serves the connections by which others watch"
                    + " this process: after a kill they end within a millisecond, not once the"
                    + " process's memory is freed. Takes all JVM flags and Linux 5.9; elsewhere"
                    + " it changes nothing.");
    static final Setting<Long> CHECK_INTERVAL = Setting.duration("check.interval", "100us",
            "10min", "1s", "leader-check and rtt: from the end of one check to the next.");
    static final Setting<Long> CHECK_TIMEOUT = Setting.duration("check.timeout", "100us",
            "10min", "10s", "leader-check and rtt: how long an answer to a check may take.");
    static final Setting<Long> CHECK_RETRIES = Setting.number("check.retries", 1, 100, "3",
            "leader-check: consecutive failures after which the leader is suspected. That takes"
                    + " retries x (interval + timeout) at worst, because the leader may fail just"
                    + " after a check: by default 33 s, as in Elasticsearch.");
    static final Setting<Long> PHI_THRESHOLD = Setting.number("phi.threshold", 1, 16, "8",
            "phi: a silence is suspicious when its probability is 10^-threshold.");
    static final Setting<Long> PHI_PAUSE = Setting.duration("phi.pause", "0", "10min", "0",
            "phi: silence that is tolerated in addition to what the heartbeats so far suggest.");
    static final Setting<Long> RTT_LOSSES = Setting.number("rtt.losses", 0, 1000, "3",
            "rtt: consecutive heartbeats that may be lost.");
    static final Setting<ElectionSettings.Kind> ELECTION = Setting.choice("election",
            ElectionSettings.Kind.values(), ElectionSettings.Kind::label, "random",
            "When a member starts an election, and the next one: after a random time from the"
                    + " range of the election timeout, or after a random part of a limit that"
                    + " grows with each round without a leader, as in Elasticsearch.");
    static final Setting<Long> ELECTION_INITIAL = Setting.duration("election.initial", "1ms",
            "10min", "100ms", "back-off: the limit of the first round.");
    static final Setting<Long> ELECTION_BACK_OFF = Setting.duration("election.back-off", "0",
            "10min", "100ms", "back-off: how much the limit grows with each round, until a leader"
                    + " has committed an entry of its own term.");
    static final Setting<Long> ELECTION_MAX = Setting.duration("election.max", "1ms", "10min",
            "10s", "back-off: what the limit grows to at most.");
    static final Setting<Long> ELECTION_DURATION = Setting.duration("election.duration", "1ms",
            "10min", "500ms", "back-off: how long a round lasts at least.");

    /** In the order of the settings page. */
    static final List<Setting<?>> ALL = List.of(DETECTOR, LINK, LINK_UNSHARE, CHECK_INTERVAL,
            CHECK_TIMEOUT, CHECK_RETRIES, PHI_THRESHOLD, PHI_PAUSE, RTT_LOSSES, ELECTION,
            ELECTION_INITIAL, ELECTION_BACK_OFF, ELECTION_MAX, ELECTION_DURATION);

    private DetectionSettings() {
    }

    /** Reads the value of a setting. */
    public interface Values {
        <T> T get(Setting<T> setting);
    }

    public static Detection read(final Values values) {
        final long initialNs = values.get(ELECTION_INITIAL);
        final long maxNs = values.get(ELECTION_MAX);
        if (maxNs < initialNs) {
            throw new ConfigException("election.max = " + Units.duration(maxNs)
                    + " must not be below election.initial = " + Units.duration(initialNs));
        }
        return new Detection(
                new DetectorSettings(values.get(DETECTOR), values.get(CHECK_INTERVAL),
                        values.get(CHECK_TIMEOUT), values.get(CHECK_RETRIES).intValue(),
                        values.get(PHI_THRESHOLD), values.get(PHI_PAUSE),
                        values.get(RTT_LOSSES).intValue()),
                new ElectionSettings(values.get(ELECTION), initialNs,
                        values.get(ELECTION_BACK_OFF), maxNs, values.get(ELECTION_DURATION)));
    }
}
