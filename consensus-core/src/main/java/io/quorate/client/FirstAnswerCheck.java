package io.quorate.client;

import io.quorate.node.Outcome;
import io.quorate.port.ClientTransport;
import io.quorate.raft.Configuration;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a new client from trusting a lone member of another cluster, or members that a recovery has
 * left out. The first request to a member follows a request for its members, so that costs no round
 * trip. Unless they include all those that the client was given, and all of them follow a
 * leader, the client is <i>in doubt</i>: it asks all the others, and sends and believes nothing
 * else. The doubt ends when all have answered or refused the connection, when one has a better list
 * of members, or after a short wait.
 */
final class FirstAnswerCheck {
    static final long CORRELATION = Long.MIN_VALUE + 4;
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final ClientTransport transport;
    private final ClientSettings settings;
    private final ClientRequest request = ClientRequest.allocated();
    private final IntHashSet asked = new IntHashSet();
    private boolean isOver;
    private boolean isInDoubt;
    private boolean isPoor;                      // the list of the client's present cluster
    private long untilNs;

    FirstAnswerCheck(final ClientTransport transport, final ClientSettings settings) {
        this.transport = transport;
        this.settings = settings;
        isOver = settings.members().size() < 2;
        request.speaker(settings.clusterId(), 0, 0);
        request.kind(ClientRequest.MEMBERS, 0).correlation(CORRELATION).body(NOTHING, 0, 0);
    }

    /** Whether a request may be sent now. One that is not safe to repeat waits for the check. */
    boolean allows(final int member, final boolean isRepeatable) {
        if (isOver || isInDoubt) {
            return isOver;
        }
        return ask(member) && isRepeatable;
    }

    /** Asks that member unless it was asked; returns false if that is not possible yet. */
    boolean ask(final int member) {
        if (!asked.contains(member) && transport.connect(member)
                && transport.send(member, request, NOTHING, 0, 0)) {
            asked.add(member);
        }
        return asked.contains(member);
    }

    /** Lets a member be asked again, as its answer may be lost. */
    void forget(final int member) {
        asked.remove(member);
    }

    /** Looks at each reply of any cluster; returns whether that one is to replace the doubted. */
    boolean onReply(final ClientReply reply, final long nowNs) {
        if (isOver) {
            return false;
        }
        final Configuration list =
                reply.correlation() == CORRELATION && reply.outcome() == Outcome.ANSWERED.code()
                        ? MemberListPoller.configurationIn(reply) : null;
        if (isInDoubt) {
            final boolean isBetter = isPoor && list != null && !lacksMostMembers(list);
            untilNs = isBetter ? nowNs : untilNs;
            return isBetter;
        }
        isPoor = list != null && lacksMostMembers(list);
        isInDoubt = isPoor || list != null && (!list.isComplete()
                || settings.members().keySet().stream().anyMatch(id -> list.member(id) == null));
        isOver = !isInDoubt;
        untilNs = nowNs + Math.min(settings.responseNs() / 2, settings.callNs() / 3);
        return false;
    }

    private boolean lacksMostMembers(final Configuration its) {
        return 2 * settings.members().keySet().stream().filter(id -> its.member(id) != null).count()
                < settings.members().size();
    }

    /** Whether the cluster that has answered lacks most of the client's members. */
    boolean isPoor() {
        return isPoor;
    }

    boolean isInDoubt() {
        return isInDoubt;
    }

    /** Call it while in doubt; returns whether that has ended. */
    boolean endsDoubt(final boolean areAllHeard, final long nowNs) {
        isOver = areAllHeard || nowNs - untilNs >= 0;
        isInDoubt = !isOver;
        return isOver;
    }
}
