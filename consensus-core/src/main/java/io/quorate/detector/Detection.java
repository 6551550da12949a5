package io.quorate.detector;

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
}
