package io.quorate.internal.sim.cluster;

import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.wire.Message;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The wires between the nodes: each frame may be lost, doubled, delayed, overtaken or damaged, and
 * each direction between two nodes may be cut or refuse to take anything.
 */
public final class SimulatedNetwork {
    private static final int KEPT = 16;
    private static final int BITS_FLIPPED_MAX = 3;       // as many as a CRC32C finds for certain

    /** Adds to the time that frames take, for a script that places its members. */
    @FunctionalInterface
    public interface ExtraDelay {
        /** Stands for the client in place of a member's id. */
        int CLIENT = 0;

        /** Returns the nanoseconds to add for a frame of {@code length} bytes that is sent now. */
        long ns(int from, int to, int length);
    }

    /** Also applies to a script's client, and to the news that a process has ended. */
    public ExtraDelay extraDelay = (from, to, length) -> 0;

    /** Where members listen, and what their files say. */
    public final SimulatedAddresses addresses;
    private final IntHashSet hostsOfClones = new IntHashSet();
    private final SimulationContext sim;
    private final SeededRandom random;
    private final int[][] cuts;
    private final long[][] refusesUntilNs;
    private final double[][] losses;                     // beyond those of the weather
    private final int[] losesLong;                       // by sender; like cuts
    private final long[] burstNs;                        // by receiver; 0 for none
    private final long[][][] newestNs;                   // from, to, lane: the newest arrival
    private final byte[][][] keptAppends;                // by receiver: to be sent once more
    private final byte[][][] keptVotes;
    private final byte[][] newestReplies;                // by sender, to its leader
    private final Message any = new AppendReply();       // for what all messages begin with
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private RunParameters.Network now;

    SimulatedNetwork(final SimulationContext sim, final SeededRandom random) {
        this.sim = sim;
        this.random = random;
        now = sim.conditions.network();
        final int ids = sim.cluster.nodes() + 1;
        addresses = new SimulatedAddresses(sim.faults, ids - 1);
        cuts = new int[ids][ids];
        refusesUntilNs = new long[ids][ids];
        losesLong = new int[ids];
        burstNs = new long[ids];
        losses = new double[ids][ids];
        newestNs = new long[ids][ids][2];
        keptAppends = new byte[ids][KEPT][];
        keptVotes = new byte[ids][KEPT][];
        newestReplies = new byte[ids][];
    }

    public void isCalm(final boolean isCalm) {
        now = isCalm ? sim.conditions.network().calm() : sim.conditions.network();
    }

    /** Cuts the link in one direction. Each call needs its own {@link #mend}. */
    public void cut(final int from, final int to) {
        cuts[from][to]++;
    }

    public void mend(final int from, final int to) {
        cuts[from][to] = Math.max(0, cuts[from][to] - 1);
    }

    /** Sets the share of frames, from 0 to 1, that is lost in one direction. */
    public void lose(final int from, final int to, final double share) {
        losses[from][to] = share;
    }

    /** Begins or ends the loss of a member's messages with entries or parts of a snapshot. */
    public void loseLong(final int from, final boolean isLost) {
        losesLong[from] = Math.max(0, losesLong[from] + (isLost ? 1 : -1));
    }

    /** Delivers to a member only once in that period; 0 ends that, which {@link #heal} does not. */
    public void deliverInBursts(final int to, final long periodNs) {
        burstNs[to] = periodNs;
    }

    boolean isCut(final int from, final int to) {
        return cuts[from][to] > 0;
    }

    public void refuse(final int from, final int to, final long durationNs) {
        refusesUntilNs[from][to] = sim.time.nowNs() + durationNs;
    }

    /**
     * Ends all network faults. Messages in flight still arrive, but new ones no longer queue behind
     * those with a long delay.
     */
    public void heal() {
        final long blockedAfterNs = sim.time.nowNs() + sim.cluster.electionNsMax();
        isCalm(true);
        Arrays.fill(losesLong, 0);
        for (int from = 0; from < cuts.length; from++) {
            Arrays.fill(cuts[from], 0);
            Arrays.fill(refusesUntilNs[from], 0);
            Arrays.fill(losses[from], 0);
            for (final long[] lanes : newestNs[from]) {
                Arrays.setAll(lanes, lane -> lanes[lane] > blockedAfterNs ? 0 : lanes[lane]);
            }
        }
    }

    /** Forbids sending frames to {@code host}, at which a clone listens. */
    void forbid(final int host) {
        hostsOfClones.add(host);
    }

    boolean isRefusing(final int from, final int to) {
        return refusesUntilNs[from][to] > sim.time.nowNs() || random.chance(now.refusal());
    }

    /** Sends a frame, which may then be lost, duplicated, damaged or delayed. */
    void carry(final SimulatedNode from, final int to, final Message message, final byte[] frame,
            final boolean isBulk) {
        if (sim.exact != null) {
            carryExactly(from, to, message, frame, isBulk);
            return;
        }
        if (typeOf(frame) == MessageType.APPEND_REPLY) {
            newestReplies[from.id()] = frame;
        }
        if (cuts[from.id()][to] > 0) {
            lose(from, to);
            return;
        }
        if (losesLong[from.id()] > 0 && isBulk
                && frame.length > SimulatedTransport.FRAME_OFFSET + message.fixedLength()) {
            lose(from, to);
            return;
        }
        if (random.chance(now.loss()) || random.chance(losses[from.id()][to])) {
            sim.struck(Fault.LOSS, from);
            lose(from, to);
            return;
        }
        if (random.chance(now.replay())) {
            replay(to, frame, isBulk);
        }
        if (random.chance(now.duplication())) {
            sim.struck(Fault.DUPLICATION, from);
            dispatch(from.id(), to, frame, isBulk);
        }
        dispatch(from.id(), to, random.chance(now.corruption()) ? damaged(from, frame) : frame,
                isBulk);
        if (!isBulk && random.chance(now.corruption())) {
            sim.struck(Fault.FOREIGN_FRAME, from);
            dispatch(from.id(), to, foreign(frame), false);
        }
    }

    private void carryExactly(final SimulatedNode from, final int to, final Message message,
            final byte[] frame, final boolean isBulk) {
        final long delayNs = sim.exact.delayNs(from.id(), to, message,
                frame.length - SimulatedTransport.FRAME_OFFSET, isBulk);
        if (delayNs == ExactTiming.LOST) {
            lose(from, to);
        } else {
            sim.time.after(delayNs, () -> arrive(from.id(), to, frame, isBulk));
        }
    }

    /** The newest answer of a node to its leader; null before there is any. */
    public byte[] newestReply(final int from) {
        return newestReplies[from];
    }

    private void lose(final SimulatedNode from, final int to) {
        sim.note(Event.LOSE, from, to, 0);
    }

    /**
     * Delivers an old frame to node {@code to} a second time. Sometimes also saves {@code frame}
     * for a later replay.
     */
    private void replay(final int to, final byte[] frame, final boolean isBulk) {
        final boolean isAppend = isBulk || typeOf(frame) == MessageType.APPEND_ENTRIES
                || typeOf(frame) == MessageType.APPEND_REPLY;
        final byte[][] kept = isAppend ? keptAppends[to] : keptVotes[to];
        final int slot = random.below(KEPT);
        if (kept[slot] != null) {
            sim.struck(Fault.REPLAY, sim.node(to));
            view.wrap(kept[slot]);
            dispatch(Message.senderOf(view, SimulatedTransport.FRAME_OFFSET), to, kept[slot],
                    isBulk);
        }
        if (kept[slot] == null || random.chance(isAppend ? 0.05 : 0.5)) {
            kept[slot] = frame;              // so that some come back from terms ago
        }
    }

    private int typeOf(final byte[] frame) {
        view.wrap(frame);
        return Message.typeOf(view, SimulatedTransport.FRAME_OFFSET);
    }

    private byte[] damaged(final SimulatedNode from, final byte[] frame) {
        sim.struck(Fault.CORRUPTION, from);
        final byte[] damaged = frame.clone();
        for (int i = 1 + random.below(BITS_FLIPPED_MAX); i > 0; i--) {
            final int bit = random.below((frame.length - SimulatedTransport.FRAME_OFFSET) * 8);
            damaged[SimulatedTransport.FRAME_OFFSET + bit / 8] ^= (byte) (1 << bit % 8);
        }
        return damaged;
    }

    /** A valid copy of a frame without a body, with another cluster's id. */
    private byte[] foreign(final byte[] frame) {
        final byte[] copy = frame.clone();
        final int length = copy.length - SimulatedTransport.FRAME_OFFSET;
        final Message message = new Message(typeOf(copy), length) {};
        message.wrap(new UnsafeBuffer(copy), SimulatedTransport.FRAME_OFFSET, length);
        message.speaker(RunParameters.CLUSTER_ID + 1, message.from(), message.incarnation());
        message.seal(0);
        return copy;
    }

    private void dispatch(final int from, final int to, final byte[] frame,
            final boolean isBulk) {
        long delayNs = now.delayNs() + random.exponential(now.jitterNs())
                + extraDelay.ns(from, to, frame.length - SimulatedTransport.FRAME_OFFSET);
        if (random.chance(now.delayed())) {
            sim.struck(Fault.DELAY, sim.node(from));
            delayNs += random.between(0, 10 * sim.cluster.electionNsMax());
        }
        final int lane = isBulk ? 1 : 0;
        long arrivalNs = sim.time.nowNs() + delayNs;
        if (burstNs[to] > 0) {
            arrivalNs += burstNs[to] - arrivalNs % burstNs[to];
        }
        if (arrivalNs <= newestNs[from][to][lane]) {
            if (now.isOrdered()) {
                arrivalNs = newestNs[from][to][lane] + 1;
            } else {
                sim.struck(Fault.REORDERING, sim.node(from));
            }
        }
        newestNs[from][to][lane] = Math.max(newestNs[from][to][lane], arrivalNs);
        sim.time.at(arrivalNs, () -> arrive(from, to, frame, isBulk));
    }

    /** Delivers a frame now, even if its sender has ended. */
    public void arrive(final int from, final int to, final byte[] frame, final boolean isBulk) {
        final int host = SimulatedTransport.hostOf(frame);
        if (hostsOfClones.contains(host)) {
            throw new RuleViolation("addresses: node {} sends to a clone of node {}, at an address"
                    + " that only the clone has announced", from, to);
        }
        if (cuts[from][to] > 0
                || host != SimulatedAddresses.ANY_HOST && host != addresses.hostOf(to)) {
            lose(sim.node(from), to);
        } else {
            sim.node(to).deliver(frame, isBulk);
        }
    }

    /** Records in the trace that a node has received a frame. */
    void onReceived(final SimulatedNode node, final DirectBuffer frame, final int length) {
        final int offset = SimulatedTransport.FRAME_OFFSET;
        if (Message.validate(frame, offset, length, RunParameters.CLUSTER_ID)
                != Message.Validity.SOUND) {
            sim.note(Event.HEAR_DAMAGED, node, 0, 0);
            return;
        }
        any.wrap(frame, offset, length);
        final int from = any.from();
        final int incarnation = any.incarnation();
        final SimulatedNode sender = sim.node(from);
        if (!sender.isUp() || incarnation != sender.raft().incarnation().number()) {
            sim.struck(Fault.STALE_INCARNATION, node);
        }
        sim.observer.onReceived(node, any);
        sim.note(eventOf(Message.typeOf(frame, offset)), node, from, incarnation);
    }

    private static Event eventOf(final int type) {
        return switch (type) {
            case MessageType.REQUEST_VOTE -> Event.HEAR_REQUEST_VOTE;
            case MessageType.VOTE_REPLY -> Event.HEAR_VOTE_REPLY;
            case MessageType.APPEND_ENTRIES -> Event.HEAR_APPEND_ENTRIES;
            case MessageType.APPEND_REPLY -> Event.HEAR_APPEND_REPLY;
            case MessageType.INSTALL_SNAPSHOT -> Event.HEAR_INSTALL_SNAPSHOT;
            case MessageType.SNAPSHOT_REPLY -> Event.HEAR_SNAPSHOT_REPLY;
            case MessageType.TIMEOUT_NOW -> Event.HEAR_TIMEOUT_NOW;
            case MessageType.CHECK -> Event.HEAR_CHECK;
            case MessageType.CHECK_REPLY, MessageType.ADDRESS_REPORT,
                    MessageType.EXECUTION_REPORT -> Event.HEAR_CHECK_REPLY;
            case MessageType.READ_REQUEST -> Event.HEAR_READ_REQUEST;
            default -> Event.HEAR_READ_REPLY;
        };
    }
}
