package io.quorate.peers.quorate;

import io.quorate.benchmarks.rig.Member;
import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Outcome;
import io.quorate.node.Submitter;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.port.Durability;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Quorate with commands submitted in the leader's process: two network legs a command. In memory
 * the members reach each other without a network, as those of other systems do there. What the
 * leader has no room for is offered again, which the command's latency includes.
 */
public final class QuorateInProcess extends QuoratePeer {
    private final int window;
    private final AnswerHandler handler = this::onAnswer;
    private final RefusedCommandQueue refusals = new RefusedCommandQueue();
    private final LongPredicate offerAgain = this::offerAgain;
    private final UnsafeBuffer again;
    private Member leader;
    private Submitter submitter;
    private LongConsumer onAnswer;

    /** Starts the members, and waits for a leader. */
    public QuorateInProcess(final PeerSetup config) {
        super(config, config.durability() == Durability.MEMORY ? "loopback" : "aeron-udp");
        window = config.window();
        again = new UnsafeBuffer(ByteBuffer.allocateDirect(config.payload()));
        follow(rig.awaitLeader());
    }

    private void follow(final Member newest) {
        leader = newest;
        submitter = newest.node().submitter(window);
    }

    @Override
    public boolean send(final DirectBuffer command, final int offset, final int length) {
        return leader.isAlive() && refusals.areOffered() && submit(command, offset, length);
    }

    private boolean offerAgain(final long number) {
        again.putLong(0, number);
        return submit(again, 0, again.capacity());
    }

    private boolean submit(final DirectBuffer command, final int offset, final int length) {
        return submitter.submit(command.getLong(offset), command, offset, length)
                == Outcome.ACCEPTED;
    }

    @Override
    public void poll(final LongConsumer listener) {
        onAnswer = listener;
        rig.turn();
        rig.idle(submitter.poll(handler, window));
        final Member newest = rig.leader();
        if (newest != null && newest != leader) {
            submitter.close();
            refusals.forget();
            follow(newest);
        }
        refusals.offer(offerAgain);
    }

    private void onAnswer(final Answer answer) {
        if (answer.outcome() == Outcome.COMMITTED) {
            refusals.committed(answer.correlationId(), onAnswer);
        } else if (answer.outcome() == Outcome.BACK_PRESSURED) {
            refusals.refused(answer.correlationId());
        }
    }

    @Override
    public void close() {
        submitter.close();
        rig.close();
    }

    /**
     * Commands that the leader refused for lack of room, to be offered again before any other.
     * Answers to later commands wait for theirs, so that all are reported in order.
     */
    static final class RefusedCommandQueue {
        private final Deque<Long> toOffer = new ArrayDeque<>();
        private final TreeSet<Long> unanswered = new TreeSet<>();
        private final TreeSet<Long> held = new TreeSet<>();

        /** Queues a command that the leader refused for lack of room. */
        void refused(final long number) {
            toOffer.add(number);
            unanswered.add(number);
        }

        /**
         * Reports committed commands to the listener in order. A command is held while an earlier,
         * refused command is unanswered.
         */
        void committed(final long number, final LongConsumer listener) {
            if (unanswered.isEmpty()) {
                listener.accept(number);
                return;
            }
            unanswered.remove(number);
            held.add(number);
            while (!held.isEmpty() && (unanswered.isEmpty() || held.first() < unanswered.first())) {
                listener.accept(held.pollFirst());
            }
        }

        /** Offers the refused commands again, oldest first, until {@code submit} rejects one. */
        void offer(final LongPredicate submit) {
            while (!toOffer.isEmpty() && submit.test(toOffer.peek())) {
                toOffer.remove();
            }
        }

        /** Returns whether all refused commands have been offered again. */
        boolean areOffered() {
            return toOffer.isEmpty();
        }

        /** Drops all refused commands. */
        void forget() {
            toOffer.clear();
            unanswered.clear();
            held.clear();
        }
    }
}
