package io.quorate.internal.raft;

import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.VoteRefusal;
import io.quorate.internal.messages.VoteReply;
import io.quorate.port.Outbound;
import io.quorate.port.Transport;
import io.quorate.wire.Message;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Asks the other members whether one of them can restore this member, before it cuts anything off
 * its damaged data. It needs only the hard state, and changes nothing on any member. See
 * {@link Repair} for what follows. For one thread.
 *
 * <p>A starting member asks for up to twenty election timeouts, and then refuses its directory.
 */
public final class RepairInquiry implements Transport.FrameHandler {
    private final long clusterId;
    private final List<Integer> others;
    private final RequestVote inquiry = RequestVote.allocated();
    private final VoteReply reply = new VoteReply();
    private int restorer;
    private int history;

    /**
     * Prepares the inquiry of the storage with that identity and term.
     *
     * @param number random and more than 0, so that no answer to an earlier process counts
     */
    public RepairInquiry(final RaftConfig config, final List<Integer> others, final long identity,
            final long term, final int number) {
        clusterId = config.clusterId();
        this.others = List.copyOf(others);
        inquiry.speaker(clusterId, config.self(), number);
        inquiry.term(term + 1).preVote(true).inquiry(true).forRepair(true).identity(identity)
                .electionNumber(number);
    }

    /** Asks all the others once. Repeat it once a heartbeat. */
    public void ask(final Outbound outbound) {
        others.forEach(id -> outbound.send(id, inquiry));
    }

    @Override
    public void onFrame(final DirectBuffer frame, final int offset, final int length) {
        if (Message.validate(frame, offset, length, clusterId) == Message.Validity.SOUND
                && Message.typeOf(frame, offset) == MessageType.VOTE_REPLY) {
            reply.wrap(frame, offset, length);
            if (reply.electionNumber() == inquiry.electionNumber()
                    && reply.refusal() == VoteRefusal.CAN_RESTORE) {
                restorer = reply.from();
                history = reply.history().recoveries();
            }
        }
    }

    /** The member that can restore this one; 0 while none has said so. */
    public int restorer() {
        return restorer;
    }

    /** The count of recoveries in that member's log. */
    public int history() {
        return history;
    }
}
