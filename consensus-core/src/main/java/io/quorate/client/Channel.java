package io.quorate.client;

import io.quorate.port.Wakeable;
import io.quorate.raft.Configuration;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Carries a client's requests to the members and their replies back. For one thread. Quorate
 * creates one by the transport's name; a simulation passes its own to
 * {@link ClientBuilder#connect(Channel, org.agrona.concurrent.NanoClock)}.
 */
public interface Channel extends Wakeable, AutoCloseable {
    /** Receives the members' replies. */
    @FunctionalInterface
    interface ReplyHandler {
        /** Handles a valid reply; its bytes may be read only during the call. */
        void onReply(ClientReply reply);
    }

    /**
     * Sends a request to a member; the bytes are copied before this returns. A request to a member
     * that cannot be reached is accepted and lost. An accepted request must not arrive twice, and
     * one that was not accepted must never arrive, because the client concludes from refusals that
     * a command was not executed.
     *
     * @return false if there is no room for it now, and it must be sent again
     */
    boolean send(int member, ClientRequest request, DirectBuffer body, int offset, int length);

    /**
     * Returns whether there is a connection to the member in both directions. If not, it begins or
     * continues to open one, without waiting.
     */
    boolean connect(int member);

    /** Sends accepted requests now, if that costs no more than sending them with the next poll. */
    void flush();

    /** Passes the replies that have arrived to the handler; returns the amount of work done. */
    int poll(ReplyHandler handler);

    /**
     * Returns the longest body, in bytes, of a request with several commands; 0 if each request
     * carries only one.
     */
    int runCapacity();

    /** Whether the member's process has certainly ended. */
    boolean isGone(int member);

    /**
     * Returns true once when the connection to the member has broken. No reply to an earlier
     * request can come any more.
     */
    boolean hasDisconnected(int member);

    /**
     * Tells the channel that the client has handled the member's restart, so {@link #isGone} and
     * {@link #hasDisconnected} need not report it.
     */
    void forgetRestart(int member);

    /**
     * Returns the members that can be asked now, with their addresses; an empty map means the
     * configured members. The same object is returned until they change. Any thread may call it.
     */
    Map<Integer, String> members();

    /**
     * Returns whether {@link #members} has what the cluster can add to it. If not, it asks that
     * member, without waiting.
     */
    boolean learnMembers(int from);

    /** Returns how many voters the cluster has; 0 if that is not known. Any thread may call it. */
    int voterCount();

    /**
     * Returns the members in the file of a member that has no log yet; null unless one has told
     * them to a client behind a tunnel or a balancer. Any thread may call it.
     */
    Configuration listOfEmptyMember();

    /** See {@link io.quorate.port.ClientTransport#routeTo}. */
    String routeTo(String address);

    /** See {@link io.quorate.port.ClientTransport#arrivingNs}. */
    long arrivingNs(int member);

    /** Returns how many messages have come from that member; 0 if they are not counted. */
    long messagesFrom(int member);

    @Override
    void close();
}
