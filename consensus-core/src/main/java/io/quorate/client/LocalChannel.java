package io.quorate.client;

import io.quorate.internal.calls.LocalLeaderNotices;
import io.quorate.internal.calls.LocalReply;
import io.quorate.internal.node.member.Destination;
import io.quorate.internal.node.member.MemberThread;
import io.quorate.internal.node.replies.LocalSubmitters.Busy;
import io.quorate.node.AnswerHandler;
import io.quorate.node.MembershipView;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.Submitter;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.LongArrayList;

/**
 * Connects a client to members of its own process, by a {@link Submitter} for each. Queries may
 * wait for long, so beyond half its window they get a second one, and leave room for commands.
 */
final class LocalChannel extends InMemoryChannel {
    private static final int LIMIT = 256;
    private static final int QUERY_WINDOW = 1024;

    private final Int2ObjectHashMap<RaftNode> nodes = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<Submitter> submitters = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<Submitter> forQueries = new Int2ObjectHashMap<>();
    private final LocalLeaderNotices notices = new LocalLeaderNotices();
    private final Int2ObjectHashMap<Busy> busy = new Int2ObjectHashMap<>();      // as last seen
    private final Int2IntHashMap answered = new Int2IntHashMap(0);       // by member
    private final List<MemberThread> threads;
    private final int[] ids;
    private final int window;
    private final LongArrayList tooLarge = new LongArrayList();
    private final LocalReply reply = new LocalReply();
    private final ClientReply refusal =
            ClientReply.allocated().outcome(Outcome.TOO_LARGE.code(), 0);
    private ReplyHandler handler;
    private final AnswerHandler onAnswer = answer -> handler.onReply(reply.keep(answer));

    LocalChannel(final Map<Integer, RaftNode> members, final int window) {
        this.window = window;
        threads = members.values().stream().map(RaftNode::thread).toList();
        ids = members.keySet().stream().mapToInt(Integer::intValue).toArray();
        members.forEach((id, node) -> {
            nodes.put(id.intValue(), node);
            submitters.put(id.intValue(), node.submitter(window));
        });
    }

    @Override
    public boolean send(final int member, final ClientRequest request, final DirectBuffer body,
            final int offset, final int length) {
        final Outcome outcome = submitterOf(member, request).submit(request, body, offset, length);
        if (outcome == Outcome.TOO_LARGE) {
            tooLarge.addLong(request.correlation());    // reported by the next poll, not in here
        }
        return outcome != Outcome.BACK_PRESSURED;
    }

    private Submitter submitterOf(final int member, final ClientRequest request) {
        final Submitter usual = submitters.get(member);
        if (request.kind() != ClientRequest.READ || usual.unanswered() < window / 2) {
            return usual;
        }
        if (!forQueries.containsKey(member)) {
            forQueries.put(member, nodes.get(member).submitter(QUERY_WINDOW));
        }
        return forQueries.get(member);
    }

    @Override
    public int poll(final ReplyHandler replyHandler) {
        handler = replyHandler;
        int answers = tooLarge.size();
        for (int i = 0; i < tooLarge.size(); i++) {
            handler.onReply(refusal.correlation(tooLarge.getLong(i)));
        }
        tooLarge.clear();
        for (final int id : ids) {
            final int count = submitters.get(id).poll(onAnswer, LIMIT)
                    + (forQueries.containsKey(id) ? forQueries.get(id).poll(onAnswer, LIMIT) : 0);
            if (count > 0) {
                answered.put(id, answered.get(id) + count);
                answers += count;
            }
            final ClientReply elected = notices.poll(id, nodes.get(id).counters());
            if (elected != null) {
                handler.onReply(elected);
            }
            pollBusy(id);
        }
        return answers;
    }

    @SuppressWarnings("ReferenceEquality")
    private void pollBusy(final int id) {
        final Busy notice = submitters.get(id).busy();
        if (notice != null && busy.put(id, notice) != notice) {
            final long query = submitters.get(id).runningIn(notice)
                    + (forQueries.containsKey(id) ? forQueries.get(id).runningIn(notice) : 0);
            handler.onReply(reply.keepBusy(notice.isLeader() ? id : 0, query));
        }
    }

    /** Any thread: the members to which calls can go. */
    Destination destination() {
        return Destination.of(threads);
    }

    @Override
    public int voterCount() {
        return Arrays.stream(ids).mapToObj(id -> nodes.get(id).membership())
                .max(Comparator.comparingLong(MembershipView::index))
                .map(view -> MemberListPoller.votersOf(view.configuration())).orElse(0);
    }

    @Override
    public boolean isGone(final int member) {
        return !nodes.get(member).isRunning();
    }

    @Override
    public long messagesFrom(final int member) {
        return answered.get(member);
    }

    @Override
    public void close() {
        submitters.values().forEach(Submitter::close);
        forQueries.values().forEach(Submitter::close);
    }
}
