package io.quorate.detector;

import io.quorate.Internal;
import java.util.SplittableRandom;

/**
 * How a member comes to start an election: what makes it suspect the leader, and how long it then
 * waits.
 *
 * @param detector the failure detector
 * @param election the schedule of elections
 */
public record Detection(DetectorSettings detector, ElectionSettings election) {
    /** Raft as in the paper: random election timeouts and nothing else. */
    public static final Detection OF_THE_PAPER =
            new Detection(DetectorSettings.ELECTION_TIMEOUT, ElectionSettings.RANDOM);

    /** Creates the failure detector. Members that take turns need no random timeout. */
    @Internal
    public FailureDetector detector(final long heartbeatNs, final long timeoutNsMin,
            final long timeoutNsMax, final SplittableRandom random, final long nowNs) {
        return detector.detector(heartbeatNs, timeoutNsMin, timeoutNsMax,
                election.kind() != ElectionSettings.Kind.RANKED, random, nowNs);
    }

    /**
     * Creates the schedule of elections. If the detector does not suspect at random times, members
     * also wait for a random part of the heartbeat interval, so that they do not split the vote.
     */
    @Internal
    public ElectionSchedule schedule(final long heartbeatNs, final long timeoutNsMin,
            final long timeoutNsMax, final SplittableRandom random) {
        return election.schedule(timeoutNsMin, timeoutNsMax,
                detector.isRandom() ? 0 : heartbeatNs, random);
    }
}
