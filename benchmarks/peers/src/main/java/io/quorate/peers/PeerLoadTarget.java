package io.quorate.peers;

import io.quorate.Idle;
import io.quorate.benchmarks.load.LoadTarget;
import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.peers.adapter.PeerCluster;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

/** A peer as a loop drives it. Answers that are out of order are a broken promise. */
final class PeerLoadTarget implements LoadTarget {
    private final PeerCluster peer;
    private final LongConsumer onAnswer = this::onAnswer;
    private IdleStrategy shortSleeps;                    // null for a closed loop
    private boolean isRefused;
    private long offered;
    private long completed;

    PeerLoadTarget(final PeerCluster peer) {
        this.peer = peer;
    }

    /**
     * Creates a target for an open loop. It idles in sleeps of microseconds, as the peer's own wait
     * could delay the next command by a millisecond.
     */
    static PeerLoadTarget ofOpenLoop(final PeerCluster peer) {
        final PeerLoadTarget target = new PeerLoadTarget(peer);
        target.shortSleeps = Idle.BACKOFF.strategy();
        return target;
    }

    @Override
    public boolean offer(final DirectBuffer command, final int offset, final int length) {
        final boolean isTaken = peer.send(command, offset, length);
        offered += isTaken ? 1 : 0;
        isRefused = !isTaken;
        return isTaken;
    }

    @Override
    public void turn() {
        if (shortSleeps == null) {
            peer.poll(onAnswer);
        } else if (completed < offered || isRefused) {
            shortSleeps.reset();
            peer.poll(onAnswer);
        } else {
            shortSleeps.idle();
        }
    }

    private void onAnswer(final long number) {
        if (number != completed && peer.isOrdered()) {
            throw new SafetyViolation("command " + number + " was answered out of order; expected "
                    + completed);
        }
        completed++;
    }

    @Override
    public long completed() {
        return completed;
    }

    @Override
    public String toString() {
        return "member " + peer.leader() + " leads";
    }
}
