package io.quorate.internal.detector;

import io.quorate.detector.Detection;
import io.quorate.detector.DetectorKind;
import io.quorate.detector.DetectorSettings;
import io.quorate.detector.ElectionSettings;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Creates the failure detectors and the schedules of elections that settings describe. */
public final class Detectors {
    private Detectors() {
    }

    /** Throws an {@link IllegalArgumentException} if the user's own detector cannot be used. */
    public static void requireLoadable(final DetectorSettings settings) {
        if (!settings.customClass().isEmpty()) {
            var _ = LoadedDetector.create(settings.customClass());
        }
    }

    /** Creates a leader's check of one follower. */
    public static FollowerCheck followerCheck(final DetectorSettings settings, final long nowNs) {
        return new FollowerCheck(settings.checkIntervalNs(), settings.checkTimeoutNs(),
                settings.checkRetries(), nowNs);
    }

    /**
     * Creates a follower's detector. Members that take turns need no random timeout.
     *
     * @param heartbeatNs  the longest interval between two messages of the leader
     * @param timeoutNsMin the shortest election timeout
     * @param timeoutNsMax the longest election timeout
     * @param nowNs        when watching starts
     */
    public static FailureDetector detector(final Detection detection, final long heartbeatNs,
            final long timeoutNsMin, final long timeoutNsMax, final SplittableRandom random,
            final long nowNs) {
        final DetectorSettings settings = detection.detector();
        final boolean isRanked = detection.election().kind() == ElectionSettings.Kind.RANKED;
        final List<DetectorKind> kinds = settings.kinds();
        final Stream<FailureDetector> builtIn = kinds.stream().map(kind -> switch (kind) {
            case ELECTION_TIMEOUT -> new ElectionTimeout(timeoutNsMin,
                    isRanked ? timeoutNsMin : timeoutNsMax, random, nowNs);
            case LEADER_CHECK -> new LeaderCheck(settings.checkIntervalNs(),
                    settings.checkTimeoutNs(), settings.checkRetries(), nowNs);
            case PHI ->
                new PhiAccrual(heartbeatNs, settings.phiPauseNs(), settings.phiThreshold(), nowNs);
            case RTT -> new RttAdaptive(heartbeatNs, settings.rttLosses(),
                    settings.checkIntervalNs(), Math.min(settings.checkTimeoutNs(), timeoutNsMax),
                    nowNs);
        });
        final Stream<FailureDetector> custom = Stream.of(settings.customClass())
                .filter(name -> !name.isEmpty())
                .map(name -> new LoadedDetector(name, heartbeatNs, timeoutNsMin, nowNs));
        final FailureDetector[] all =
                Stream.concat(builtIn, custom).toArray(FailureDetector[]::new);
        return all.length == 1 ? all[0] : new AnyOf(nowNs, all);
    }

    /**
     * Creates the schedule of elections. If the detector does not suspect at random times, members
     * also wait for a random part of the heartbeat interval, so that they do not split the vote.
     */
    public static ElectionSchedule schedule(final Detection detection, final long heartbeatNs,
            final long timeoutNsMin, final long timeoutNsMax, final SplittableRandom random) {
        return detection.election().kind() == ElectionSettings.Kind.BACK_OFF
                ? new LinearBackOffSchedule(detection.election(), random)
                : new RandomTimeoutSchedule(timeoutNsMin, timeoutNsMax,
                        detection.detector().isRandom() ? 0 : heartbeatNs, random);
    }
}
