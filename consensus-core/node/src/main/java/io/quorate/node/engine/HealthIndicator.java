package io.quorate.node.engine;

/**
 * One measurement that can make a node unhealthy. Exceeding the limit once does not; exceeding it
 * again after a while does. The node is healthy again after a quiet time without such an event.
 * <pre>
 *   over the limit   █          ███  █ █                        █
 *                    ├─ delay ──┤      ├──────── quiet ────────┤
 *   unhealthy                   ███████████████████████████████
 * </pre>
 */
final class HealthIndicator {
    private final long boundNs;
    private final long delayNs;
    private final long quietNs;
    private boolean isExceeded;
    private boolean isUnhealthy;
    private long firstNs;
    private long lastNs;

    /** Creates an indicator; it is always healthy if the limit is 0. */
    HealthIndicator(final long boundNs, final long delayNs, final long quietNs) {
        this.boundNs = boundNs;
        this.delayNs = delayNs;
        this.quietNs = quietNs;
    }

    /** Reports the newest measurement; returns whether the node is unhealthy. */
    boolean report(final long nowNs, final long tookNs) {
        if (boundNs > 0 && tookNs > boundNs) {
            firstNs = isExceeded ? firstNs : nowNs;
            lastNs = nowNs;
            isExceeded = true;
            isUnhealthy |= nowNs - firstNs >= delayNs;
        } else if (isExceeded && nowNs - lastNs >= quietNs) {
            isExceeded = false;
            isUnhealthy = false;
        }
        return isUnhealthy;
    }
}
