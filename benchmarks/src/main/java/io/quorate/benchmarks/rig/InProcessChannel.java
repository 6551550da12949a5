package io.quorate.benchmarks.rig;

import io.quorate.client.Channel;
import io.quorate.client.LocalLeaderNotices;
import io.quorate.client.LocalReply;
import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Outcome;
import io.quorate.node.Submitter;
import io.quorate.wire.ClientRequest;
import org.agrona.DirectBuffer;

/**
 * Connects a client to members of this JVM as if it ran elsewhere: a crashed member is silent, and
 * requests to it are never answered.
 */
final class InProcessChannel implements Channel {
    private static final int WINDOW = 1 << 11;

    private final ClusterRig rig;
    private final Submitter[] submitters;
    private final LocalLeaderNotices notices = new LocalLeaderNotices();
    private final LocalReply reply = new LocalReply();
    private final AnswerHandler onAnswer = this::onAnswer;
    private ReplyHandler handler;

    InProcessChannel(final ClusterRig rig) {
        this.rig = rig;
        submitters = new Submitter[rig.members().size()];
    }

    @Override
    public boolean send(final int member, final ClientRequest request, final DirectBuffer body,
            final int offset, final int length) {
        final Member to = rig.members().get(member - 1);
        if (!to.isAlive()) {
            return true;                                 // taken, and lost
        }
        if (submitters[member - 1] == null) {
            submitters[member - 1] = to.node().submitter(WINDOW);
        }
        return submitters[member - 1].submit(request, body, offset, length)
                != Outcome.BACK_PRESSURED;
    }

    @Override
    public int poll(final ReplyHandler to) {
        handler = to;
        int answers = 0;
        for (int place = 0; place < submitters.length; place++) {
            final Member member = rig.members().get(place);
            if (member.isAlive()) {
                answers += submitters[place] == null ? 0 : submitters[place].poll(onAnswer, WINDOW);
                notices.poll(place + 1, member.counters(), to);
            }
        }
        return answers;
    }

    private void onAnswer(final Answer answer) {
        reply.keep(answer).tell(handler);
    }

    /** Drops the connection to a crashed member and all its answers. */
    void forget(final int member) {
        submitters[member - 1] = null;
    }

    @Override
    public void close() {
        for (final Submitter submitter : submitters) {
            if (submitter != null) {
                submitter.close();
            }
        }
    }
}
