package io.quorate.port;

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
    boolean connect(int member);

    /**
     * Counts the connections to a member that have ended after they were open. What was sent on
     * them may be lost, so the client repeats it. That is no sign that the member has failed.
     */
    int breaksOf(int member);

    /** Whether the last attempt to connect to a member has failed at once: no process listens. */
    boolean isRefusedBy(int member);

    /**
     * Returns how long the bytes of an incomplete message of that member have been arriving, from
     * the first to the newest; 0 if there is none. A client keeps waiting while this grows.
     */
    long arrivingNs(int member);

    /**
     * Returns, once, a member that has answered in place of another and is not among the
     * {@link #members}; else 0.
     */
    int unlistedMember();

    /**
     * Describes where the requests for a member of that address really go, for error messages;
     * empty if they go to the address itself. Any thread may call it.
     */
    String routeTo(String address);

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
    void flush();

    /** Whether {@link #members} works. If not, a client stays with the members it was given. */
    boolean canChangeMembers();

    /**
     * Sets the members to connect to, in place of the earlier ones. Connections to members whose
     * address stays are left alone.
     */
    void members(List<TransportFactory.Peer> members);

    /**
     * Whether this transport authenticates and encrypts as the keyring of its settings demands. If
     * it does not, a client with keys refuses to connect.
     */
    boolean isSealing();

    /** Closes all connections. Idempotent. */
    @Override
    void close();
}
