package io.quorate.port;

import io.quorate.Internal;
import io.quorate.wire.Message;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * A client's connections to the members, like {@link Transport} for a member. Owned by one thread.
 */
public interface ClientTransport extends Wakeable, AutoCloseable {
    /**
     * Sends a message to a member. The bytes are copied before this returns. A message that cannot
     * arrive is accepted and lost.
     *
     * @return false if there is no room now, or the connection to the member is still being opened
     */
    boolean send(int member, Message message, DirectBuffer body, int offset, int length);

    /**
     * Returns whether there is a connection to the member in both directions. If not, it begins or
     * continues to open one, without waiting.
     */
    default boolean connect(final int member) {
        return true;
    }

    /**
     * Counts the connections to a member that have ended after they were open. What was sent on
     * them may be lost, so the client repeats it. That is no sign that the member has failed.
     */
    default int breaksOf(final int member) {
        return 0;
    }

    /** Whether the last attempt to connect to a member has failed at once: no process listens. */
    @Internal
    default boolean isRefusedBy(final int member) {
        return false;
    }

    /**
     * Returns how long the bytes of an incomplete message of that member have been arriving, from
     * the first to the newest; 0 if there is none. A client keeps waiting while this grows.
     */
    default long arrivingNs(final int member) {
        return 0;
    }

    /**
     * Returns, once, a member that has answered in place of another and is not among the
     * {@link #members}; else 0.
     */
    default int unlistedMember() {
        return 0;
    }

    /**
     * Describes where the requests for a member of that address really go, for error messages;
     * empty if they go to the address itself. Any thread may call it.
     */
    @Internal
    default String routeTo(final String address) {
        return "";
    }

    /** The longest message with its body that travels as one frame, in bytes. */
    int frameCapacity();

    /**
     * Passes the frames received from members to the handler, without validating them.
     *
     * @param limit the maximum number of frames
     * @return the amount of work done; 0 if there was none, and the caller may idle
     */
    int poll(Transport.FrameHandler handler, int limit);

    /**
     * Sends the messages accepted since the last {@link #poll} now. Without this call, some
     * transports send them only with the next poll. A transport may do nothing here if waiting is
     * cheaper.
     */
    default void flush() {
    }

    /** Whether {@link #members} works. If not, a client stays with the members it was given. */
    default boolean canChangeMembers() {
        return false;
    }

    /**
     * Sets the members to connect to, in place of the earlier ones. Connections to members whose
     * address stays are left alone.
     */
    default void members(final List<TransportFactory.Peer> members) {
        // see canChangeMembers
    }

    /**
     * Whether this transport authenticates and encrypts as the keyring of its settings demands. If
     * it does not, a client with keys refuses to connect.
     */
    default boolean isSealing() {
        return false;
    }

    /** Closes all connections. Idempotent. */
    @Override
    void close();
}
