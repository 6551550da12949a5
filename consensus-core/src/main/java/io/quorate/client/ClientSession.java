package io.quorate.client;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The client's session: it asks for one when commands wait, sends them, and keeps it open. A
 * session that the cluster has ended executes no more commands; later replies still tell which ones
 * it had executed.
 *
 * <p>Commands whose replies are overdue may be lost, or may only wait in a long queue, which each
 * repetition would lengthen. So a <em>probe</em> goes first: a keep-alive, which is short and
 * passes through the same log. When its reply comes, the commands in front of it have had theirs,
 * and only the lost ones are left to repeat.
 */
final class ClientSession {
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    /** The index of the entry that opened it; 0 while there is no session. */
    long id;
    /** The round in which it was opened; earlier rounds belong to earlier sessions. */
    long round;
    /** Whether the cluster has ended it, at {@link #endedNs}. */
    boolean isEnded;
    long endedNs;
    /** Whether a request that opens the session or keeps it open is neither answered nor lost. */
    boolean awaitsReply;
    long requestedNs;

    private final ClientRequest request;
    private final Channel channel;
    private final CommandWindow window;
    private final CommandSender commands;
    private int unansweredMax;
    private long timeoutNs;
    private long lastSentNs;
    private boolean isProbing;

    ClientSession(final ClientRequest request, final Channel channel, final CommandWindow window,
            final CommandSender commands) {
        this.request = request;
        this.channel = channel;
        this.window = window;
        this.commands = commands;
    }

    /** Takes the id and the limits of a new session from the reply that opened it. */
    void open(final ClientReply reply, final int windowMax, final long nowNs) {
        final int at = ClientReply.bodyOffset();
        id = reply.index();
        round = window.round();
        timeoutNs = reply.buffer().getLong(at, LITTLE_ENDIAN) * 1_000_000;
        unansweredMax = Math.min(windowMax, reply.buffer().getInt(at + Long.BYTES, LITTLE_ENDIAN));
        isEnded = false;
        lastSentNs = nowNs;
        window.begin();
    }

    /** Records that the cluster has ended the session. */
    void end(final long nowNs) {
        if (!isEnded) {
            isEnded = true;
            endedNs = nowNs;
        }
    }

    /** Forgets the session. */
    void clear() {
        id = 0;
        isEnded = false;
        forgetRequests();
    }

    /** Stops waiting for the replies to earlier requests, a probe included. */
    void forgetRequests() {
        awaitsReply = false;
        isProbing = false;
    }

    /** Holds back all commands until a keep-alive is answered, or no command is left to repeat. */
    void beginProbe() {
        isProbing = true;
    }

    /** Lets commands go again. A late reply counts too, as all replies may be late. */
    void endProbe() {
        isProbing = false;
    }

    /** Whether a command, or the request for a session, waits to be sent. */
    boolean hasDue(final WaitingCalls waiting, final long nowNs) {
        if (id == 0) {
            return !awaitsReply && !waiting.isEmpty();
        }
        if (isProbing && window.size() > 0) {
            return !isEnded && !awaitsReply;
        }
        return !isEnded && (window.nextDue() != 0 || takesNext(waiting, nowNs));
    }

    private boolean takesNext(final WaitingCalls waiting, final long nowNs) {
        return window.size() < unansweredMax && window.allowsMore()
                && waiting.hasDue(window.size(), nowNs);
    }

    /** Moves waiting commands into the window, and sends what is due; returns how much. */
    int sendDue(final WaitingCalls waiting, final int target, final long nowNs) {
        if (isEnded) {
            return 0;
        }
        if (id == 0) {
            return awaitsReply || waiting.isEmpty() ? 0
                    : send(ClientRequest.OPEN_SESSION, target, nowNs);
        }
        isProbing &= window.size() > 0;
        if (isProbing) {
            return awaitsReply ? 0 : send(ClientRequest.KEEP_ALIVE, target, nowNs);
        }
        while (takesNext(waiting, nowNs)) {
            window.add(waiting.remove());
        }
        final int sent = commands.send(target, id, nowNs);
        if (sent > 0) {
            lastSentNs = nowNs;
            return sent;
        }
        return awaitsReply || nowNs - lastSentNs <= timeoutNs / 3 ? 0
                : send(ClientRequest.KEEP_ALIVE, target, nowNs);
    }

    /** Asks the cluster to end the session, if one is open. */
    void close(final int target, final long nowNs) {
        if (id != 0 && !isEnded) {
            send(ClientRequest.CLOSE_SESSION, target, nowNs);
        }
    }

    private int send(final int kind, final int target, final long nowNs) {
        request.kind(kind, 0).correlation(CommandSender.ofSession(window.round()))
                .session(id).seq(0, window.first()).body(NOTHING, 0, 0);
        if (!channel.send(target, request, NOTHING, 0, 0)) {
            return 0;
        }
        awaitsReply = true;
        requestedNs = nowNs;
        lastSentNs = nowNs;
        return 1;
    }
}
