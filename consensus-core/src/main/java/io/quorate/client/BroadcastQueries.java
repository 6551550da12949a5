package io.quorate.client;

import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import org.agrona.collections.IntHashSet;

/**
 * Sends a query to every member, and collects the answers. It waits for a silent member for a
 * while, and then records silence. Further queries do not wait for that member while it counts as
 * dead, so that one dead host does not delay each of them.
 */
final class BroadcastQueries {
    private static final long MARK = 3L << 61;
    private static final long NUMBER_MASK = (1L << 29) - 1;
    private static final int WAIT = 2;                   // in response timeouts
    private static final Reply SILENCE = Reply.of(Outcome.INDETERMINATE, 0, 0, new byte[0]);

    private final ClientRequest request;
    private final Channel channel;
    private final MemberTable members;
    private final long responseNs;
    private final Deque<Call> calls = new ArrayDeque<>();        // only the first is under way
    private final IntHashSet asked = new IntHashSet();
    private long number;
    private long beganNs;
    private boolean hasBegun;

    BroadcastQueries(final ClientRequest request, final Channel channel, final MemberTable members,
            final long responseNs) {
        this.members = members;
        this.request = request;
        this.channel = channel;
        this.responseNs = responseNs;
    }

    static boolean ownsCorrelation(final long correlation) {
        return (correlation & MARK) == MARK;
    }

    private long correlationOf(final int member) {
        return MARK | (number & NUMBER_MASK) << Integer.SIZE | member;
    }

    /** Queues a call that has a map for its {@link Call#answers}. */
    void add(final Call call) {
        calls.add(call);
    }

    boolean isEmpty() {
        return calls.isEmpty();
    }

    /** Asks the members that are not asked yet, and ends the call if none is left to wait for. */
    int doWork(final int target) {
        final long nowNs = members.nowNs;
        final Set<Integer> ids = members.addresses().keySet();
        final Call call = calls.element();
        beganNs = hasBegun ? beganNs : nowNs;
        hasBegun = true;
        final boolean isOverdue = nowNs - beganNs > Math.min(WAIT * responseNs,
                (call.deadlineNs - beganNs) / 4);        // commands need the rest of their time
        boolean isWaiting = !isOverdue && !channel.learnMembers(target);
        for (final int member : ids) {
            // The channel reports an end only once, and that of the target is for other calls.
            if (call.answers.containsKey(member) || member != target && channel.isGone(member)) {
                continue;
            }
            ask(member, call);
            if (isOverdue) {
                members.onFailure(member);
            }
            isWaiting |= !members.isDead(member);
        }
        if (isWaiting) {
            return 0;
        }
        ids.forEach(member -> call.answers.putIfAbsent(member, SILENCE));
        number++;
        hasBegun = false;
        asked.clear();
        calls.remove().done(Outcome.ANSWERED);
        return 1;
    }

    private void ask(final int member, final Call call) {
        if (!asked.contains(member) && channel.connect(member)) {
            request.kind(call.kind.code, call.level).correlation(correlationOf(member)).session(0)
                    .seq(0, 0).body(call.body, 0, call.length);
            if (channel.send(member, request, call.body, 0, call.length)) {
                asked.add(member);
            }
        }
    }

    void onReply(final Outcome outcome, final ClientReply reply) {
        final int member = (int) reply.correlation();
        members.onAlive(member);
        if (!calls.isEmpty() && reply.correlation() == correlationOf(member)) {
            final byte[] bytes = new byte[reply.bodyLength()];
            reply.buffer().getBytes(ClientReply.bodyOffset(), bytes);
            calls.element().answers.put(member,
                    Reply.wrap(outcome, reply.index(), reply.leaderId(), bytes));
        }
    }

    /** Fails all calls, as the client is closed. */
    void close() {
        while (!calls.isEmpty()) {
            calls.remove().giveUp(Outcome.STOPPED);
        }
    }
}
