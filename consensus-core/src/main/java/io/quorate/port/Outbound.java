package io.quorate.port;

import io.quorate.wire.Message;
import org.agrona.DirectBuffer;

/**
 * Sends messages to other members. If a message cannot be accepted now, {@link #send} returns false
 * and the caller offers it again in a later cycle. Nothing is queued, so the caller may reuse a
 * message as soon as the call returns.
 *
 * <p>True does not prove that the message arrives. A message to a member that is not reachable is
 * accepted and lost, as on any network, so a dead peer never keeps its sender busy.
 */
public interface Outbound {
    /**
     * Sends a message without a body on the control stream, which never waits behind entries and
     * snapshots.
     *
     * @param to the member's id
     * @return false if the message must be offered again
     */
    boolean send(int to, Message message);

    /**
     * Sends a message with a body on the bulk stream. The body is copied before this returns.
     *
     * @param to the member's id
     * @return false if the message must be offered again
     */
    boolean send(int to, Message message, DirectBuffer body, int offset, int length);

    /**
     * The length in bytes up to which entries are joined into one message, header included. It need
     * not be that of a datagram. Longer messages are accepted too.
     */
    int frameCapacity();
}
