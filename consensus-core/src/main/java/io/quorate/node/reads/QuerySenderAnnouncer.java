package io.quorate.node.reads;

import io.quorate.node.replies.RequesterIds;
import io.quorate.port.SenderListener;
import io.quorate.port.StateMachine;
import io.quorate.port.Transport;
import io.quorate.security.TrustedKey;

/**
 * Tells a state machine who sent a query. It asks the transport when the query is answered, so a
 * query that waits needs no room for a name.
 */
record QuerySenderAnnouncer(SenderListener listener, Transport transport) {
    /**
     * Creates the part that names the senders of queries; null if the state machine does not ask
     * for them.
     */
    static QuerySenderAnnouncer of(final StateMachine machine, final Transport transport) {
        final SenderListener listener = machine.ability(SenderListener.class);
        return listener == null ? null : new QuerySenderAnnouncer(listener, transport);
    }

    /** Tells the state machine who sent the next query. Call it before the query runs. */
    void announce(final long requester) {
        if (RequesterIds.isSubmitter(requester)) {
            listener.onSender(SenderListener.MEMBER);
        } else {
            final TrustedKey key = transport.clientKey(requester);
            listener.onSender(key == null ? SenderListener.UNKNOWN : key.name());
        }
    }
}
