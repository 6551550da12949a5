package io.quorate.locks;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Whether members may have taken a living owner for dead. That happens when something between them
 * ends its liveness connections, such as the forwarder of a mapped port. From the end of the last
 * one, the session is in doubt until a later keep-alive is answered.
 */
final class SessionDoubt {
    /** Far longer than a keep-alive takes if the owner can reach the cluster. */
    static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final IntSupplier timesUnwatched;
    private final BooleanSupplier hasSeveralMembers;
    private int noticed;                         // these two are values of timesUnwatched
    private int confirmed;
    private long sinceNs;

    SessionDoubt(final IntSupplier timesUnwatched, final BooleanSupplier hasSeveralMembers) {
        this.timesUnwatched = timesUnwatched;
        this.hasSeveralMembers = hasSeveralMembers;
        noticed = timesUnwatched.getAsInt();
        confirmed = noticed;
    }

    /** For an owner that members do not watch. */
    static SessionDoubt never() {
        return new SessionDoubt(() -> 0, () -> false);
    }

    /** Returns the same for a session that is about to be opened. */
    SessionDoubt forNewSession() {
        return new SessionDoubt(timesUnwatched, hasSeveralMembers);
    }

    /** Looks at the connections; returns true if a keep-alive must be sent to confirm anew. */
    boolean arises(final long nowNs) {
        if (exists()) {
            return false;
        }
        noticed = timesUnwatched.getAsInt();
        sinceNs = nowNs;
        return exists();
    }

    void onConfirmed() {
        confirmed = noticed;
    }

    boolean exists() {
        return confirmed != noticed;
    }

    /** Whether leaders must stop. With only one member, its restart explains the silence. */
    boolean endsTerms(final long nowNs) {
        return exists() && nowNs - sinceNs >= PATIENCE_NS && hasSeveralMembers.getAsBoolean();
    }
}
