package io.quorate.benchmarks.cluster;

/**
 * The strength of a fault, where it has one.
 *
 * @param byNs  by how much clocks jump, or duty cycles take longer
 * @param share of messages that are lost, from 0 to 1
 */
public record FaultStrength(long byNs, double share) {
    private static final long STEP_NS = 5_000_000_000L;
    private static final long SLOWNESS_NS = 20_000_000;
    private static final double CRIPPLING_SHARE = 0.98;
    private static final double SHARE = 0.3;

    /**
     * Returns a fault strength at which a leader cannot work. A slow node's duty cycles then take
     * four election timeouts, and a lossy link drops most messages.
     */
    public static FaultStrength crippling(final Fault fault, final long electionTimeoutNsMax) {
        return new FaultStrength(fault == Fault.SLOW_NODE ? 4 * electionTimeoutNsMax : STEP_NS,
                CRIPPLING_SHARE);
    }

    /** The default strength of a fault. */
    public static FaultStrength usual(final Fault fault) {
        return new FaultStrength(fault == Fault.CLOCK_STEP ? STEP_NS : SLOWNESS_NS, SHARE);
    }
}
