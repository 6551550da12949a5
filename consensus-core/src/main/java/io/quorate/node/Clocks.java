package io.quorate.node;

import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * The clocks of a node. All timeouts use the monotonic clock. The wall clock tells when the machine
 * was suspended, and the log's time slowly drifts towards it.
 *
 * @param monotonic nanoseconds from any origin
 * @param wall      milliseconds since the epoch
 */
public record Clocks(NanoClock monotonic, EpochClock wall) {
    /** The clocks of this machine. */
    public static Clocks system() {
        return new Clocks(SystemNanoClock.INSTANCE, SystemEpochClock.INSTANCE);
    }
}
