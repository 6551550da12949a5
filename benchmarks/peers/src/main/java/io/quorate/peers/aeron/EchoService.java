package io.quorate.peers.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

/** A service that counts commands, and answers each with its number. */
final class EchoService implements ClusteredService {
    private final RoleAwareIdleStrategy idle;
    private final ServiceStatusCounters state;
    private Cluster cluster;

    /** A service that counts in {@code state}, those replayed from the log included. */
    EchoService(final RoleAwareIdleStrategy idle, final ServiceStatusCounters state) {
        this.idle = idle;
        this.state = state;
    }

    @Override
    public void onStart(final Cluster cluster, final Image snapshot) {
        this.cluster = cluster;
        onRoleChange(cluster.role());
    }

    @Override
    public void onSessionMessage(final ClientSession session, final long timestamp,
            final DirectBuffer buffer, final int offset, final int length, final Header header) {
        state.onApplied();
        long result;
        do {
            result = session.offer(buffer, offset, Long.BYTES);
            if (result < 0) {
                cluster.idleStrategy().idle();
            }
        } while (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION);
    }

    @Override
    public void onRoleChange(final Cluster.Role role) {
        idle.onRole(role);
        state.leads(role == Cluster.Role.LEADER);
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        // nothing is kept for a session
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp,
            final CloseReason reason) {
        // nothing is kept for a session
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        // no timers
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshot) {
        // nobody asks for one
    }

    @Override
    public void onTerminate(final Cluster cluster) {
        // closed by its peer
    }
}
