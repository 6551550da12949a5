package io.quorate.internal.raft;

import io.quorate.internal.messages.AppendEntries;
import io.quorate.port.Outbound;
import io.quorate.wire.Message;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends heartbeats and log entries to the peers, ahead of their replies (§5.3).
 *
 * <p>Entries that are not committed yet go out first, as a client waits for each of them. A peer
 * that lacks older, committed entries gets those in between: a few messages in a cycle without new
 * entries, else {@value #GAIN} times as many as were appended, so that it catches up at any load
 * without delaying commits.
 *
 * <p>A peer drops damaged entries, and is then probed with the same ones. So this class checks only
 * probes against their checksums, and finds all damage on its disk without work in the steady
 * state. Damaged entries are not sent again; a snapshot that covers them takes their place.
 */
final class EntrySender {
    private static final int IDLE_MESSAGES = 2;
    private static final int GAIN = 2;
    private static final DirectBuffer NO_ENTRIES = new UnsafeBuffer(new byte[0]);

    private final RaftState state;
    private final AppendEntries message;
    private final LeaderLease lease;
    private final ProgressTracker tracker;
    private final SnapshotSender snapshots;
    private final FrameScan scan;
    private final long[] credits = new long[MemberSlots.CAPACITY]; // in entries, by slot
    private long seenIndex;           // the log's last index a cycle ago

    EntrySender(final RaftState state, final AppendEntries message,
            final LeaderLease lease, final ProgressTracker tracker,
            final SnapshotSender snapshots) {
        this.state = state;
        this.message = message;
        this.lease = lease;
        this.tracker = tracker;
        this.snapshots = snapshots;
        scan = new FrameScan(state);
    }

    /** Starts a term: entries that are already in the log do not count as new. */
    void begin() {
        seenIndex = state.log.lastIndex();
    }

    /** Sends what is due to each peer; returns the number of messages. */
    int emit(final ReplicationProgress[] peers, final Outbound outbound) {
        final long lastIndex = state.log.lastIndex();
        final long appended = lastIndex - seenIndex;
        seenIndex = lastIndex;
        int sent = 0;
        for (final ReplicationProgress peer : peers) {
            if (peer.isHeartbeatDue() && sendHeartbeat(peer, outbound)) {
                sent++;
            }
            if (peer.isLossCheckDue() && sendLossCheck(peer, outbound)) {
                sent++;
            }
            sent += sendEntries(peer, appended, outbound);
        }
        return sent;
    }

    private boolean sendHeartbeat(final ReplicationProgress peer, final Outbound outbound) {
        final long prev = peer.heartbeatPrev(state.log.lastIndex());
        fill(prev >= state.log.firstIndex() - 1 ? prev : 0).version(Message.VERSION);
        if (!outbound.send(peer.id, message)) {
            return false;
        }
        peer.heartbeatSent();
        return true;
    }

    /**
     * Sends an append without entries, to learn whether the entries in flight were lost. It has an
     * empty body, so that it travels behind those entries and not ahead of them.
     */
    private boolean sendLossCheck(final ReplicationProgress peer, final Outbound outbound) {
        final long prev = peer.lastSentIndex();
        if (prev < state.log.firstIndex() - 1) {
            peer.giveUpInFlight();
            return false;
        }
        fill(prev).version(Message.VERSION);
        if (!outbound.send(peer.id, message, NO_ENTRIES, 0, 0)) {
            return false;
        }
        peer.lossCheckSent();
        return true;
    }

    private int sendEntries(final ReplicationProgress peer, final long appended,
            final Outbound outbound) {
        final int allowed = appended == 0 ? IDLE_MESSAGES : 0;
        long credit = Math.min(credits[peer.slot], 0) + GAIN * appended;
        int sent = 0;
        while (peer.isDue(state.log.lastIndex())
                && (sent < allowed || credit > 0 || peer.nextIndex() > state.commitIndex())) {
            final long next = peer.nextIndex();
            if (!sendNext(peer, outbound)) {
                break;
            }
            credit -= sent < allowed ? 0 : peer.nextIndex() - next;
            sent++;
        }
        credits[peer.slot] = credit;
        return sent;
    }

    private boolean sendNext(final ReplicationProgress peer, final Outbound outbound) {
        final RaftLog log = state.log;
        final long next = peer.nextIndex();
        if (next < log.firstIndex() || next <= state.damage.logIndex()) {
            snapshots.begin(peer);                   // purged or damaged here
            return false;
        }
        final long last = read(peer, outbound.frameCapacity() - message.fixedLength());
        if (last < 0) {
            return false;
        }
        final DirectBuffer entries = log.entries();
        fill(next - 1).version(state.upgrade.versionInLog());
        if (!outbound.send(peer.id, message, entries, 0, entries.capacity())) {
            return false;
        }
        peer.sent(last, entries.capacity());
        return true;
    }

    /**
     * Reads a peer's next entries, and returns the last; -1 if damage has made them unfit for a
     * message. Other damage is sent this once, so that the peer reports it too.
     */
    private long read(final ReplicationProgress peer, final int room) {
        final RaftLog log = state.log;
        final long last;
        try {
            last = log.read(peer.nextIndex(), peer.batchLimit.bytes(room, state.nowNs()));
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            if (scan.findsDamage(peer.nextIndex(), log.lastIndex())) {
                return -1;
            }
            throw e;
        }
        final boolean isTooLong = log.entries().capacity() > room;
        final boolean isDamaged = (isTooLong || peer.state() == ReplicationProgress.State.PROBE)
                && scan.findsDamage(log.entries(), peer.nextIndex(), last);
        return isDamaged && isTooLong ? -1 : last;
    }

    /**
     * Returns where to probe a peer, as {@link RaftLog#agreementAtMost} does. That reads a frame's
     * header, so a damaged frame leads to an entry that the peer gets by a snapshot.
     */
    long agreementAtMost(final long index, final long term) {
        final RaftLog log = state.log;
        final long newest = log.newestAtMost(index, term);
        return index >= log.firstIndex() && newest >= log.firstIndex()
                && scan.findsDamage(newest, newest) ? newest - 1 : log.agreementAtMost(index, term);
    }

    private AppendEntries fill(final long prevIndex) {
        return message.term(state.term()).prev(prevIndex, state.log.termAt(prevIndex))
                .round(lease.rounds.newest()).promiseNs(state.config.promiseNs())
                .commitIndex(state.commitIndex()).degraded(tracker.isDegraded());
    }
}
