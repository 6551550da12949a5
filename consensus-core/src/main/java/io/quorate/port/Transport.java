package io.quorate.port;

import io.quorate.security.ClearText;
import io.quorate.security.TrustedKey;
import io.quorate.wire.Message;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Exchanges messages between one member and the others, and with clients. The transport {@linkplain
 * io.quorate.wire.Message#seal seals} messages as it sends them. It passes received frames on
 * unchecked. Owned by one thread. If it fails permanently, for example because its media driver has
 * died, {@link #poll} throws a {@link TransportException} with the reason, and the node stops.
 */
public interface Transport extends Outbound, Wakeable, AutoCloseable {
    /** Receives frames from other members. The arguments are valid only during the call. */
    @FunctionalInterface
    interface FrameHandler {
        /** Called for each received frame. The frame has not been validated. */
        void onFrame(DirectBuffer buffer, int offset, int length);
    }

    /**
     * Passes on the frames that have arrived, those of the control stream first. Each stream keeps
     * the order in which one process has sent. The last frames of a member's earlier process may
     * come behind those of its next: only the node can tell them from the frames of a clone.
     *
     * @param limit the maximum number of frames, over all streams
     * @return the amount of work done; 0 if there was none, and the caller may idle
     */
    int poll(FrameHandler handler, int limit);

    /**
     * Returns a count that changes whenever a piece of a long message arrives from a member on the
     * bulk stream, other than its last piece. It tells a slow link from one that drops long
     * messages. If it never changes, a leader gives way when one message takes eight election
     * timeouts.
     */
    long piecesFrom(int memberId);

    /**
     * Passes on frames from clients. A transport without clients has none.
     *
     * @param limit the maximum number of frames
     * @return the amount of work done
     */
    int pollClients(ClientHandler handler, int limit);

    /**
     * Replies to a client. The bytes are copied before this returns. A reply that cannot arrive is
     * accepted and lost.
     *
     * @param client the number from {@link ClientHandler#onFrame}
     * @return false if there is no room now
     */
    boolean reply(long client, Message message, DirectBuffer body, int offset, int length);

    /**
     * Stops or resumes reading a client's requests, because its replies are piling up. Each pause
     * is ended by a call of its own, as the shards of a member share their clients.
     *
     * @return false if this transport cannot do that; the member then refuses the requests
     */
    boolean pauseClient(long client, boolean isPaused);

    /**
     * Ends a client's connection behind the replies that were accepted, because one of its requests
     * will get none. If it cannot, the client asks again only after its timeout.
     */
    void disconnectClient(long client);

    /**
     * Sends the messages accepted since the last {@link #poll} now. Without this call, some
     * transports send them only with the next poll. A transport may do nothing here if waiting is
     * cheaper.
     */
    void flush();

    /**
     * Sets the members to connect to. Opens connections to new and moved members, closes those to
     * members that are no longer named, and leaves the others alone. Messages to unknown or
     * unreachable members are accepted and lost.
     *
     * @param peers the other members; one without an address keeps the address it had
     */
    void peers(List<TransportFactory.Peer> peers);

    /**
     * Whether this transport authenticates and encrypts as the keyring of its settings demands. If
     * it does not, a member with keys refuses to start.
     */
    boolean isSealing();

    /**
     * The key that a client has proved to hold; null if it sends clear text or is gone. Called for
     * each frame of a client while security is on, so it allocates nothing.
     *
     * @param client the number from {@link ClientHandler#onFrame}, which no later client gets
     */
    TrustedKey clientKey(long client);

    /** The address of a client, for the log; empty if it is not known. */
    String clientAddress(long client);

    /** The key that a member has last proved to hold; null if it has proved none. */
    TrustedKey memberKey(int memberId);

    /** Whether messages pass to and from a member now; true if this transport cannot tell. */
    boolean isReachable(int memberId);

    /** The members and clients that are connected in clear text although security is on. */
    List<ClearText> clearText();

    /** Counts of lost and refused frames. Any thread may read them. */
    TransportCounters counters();

    /** Closes all connections. Idempotent. */
    @Override
    void close();
}
