package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.benchmarks.rig.ElectionEvent.Kind;
import io.quorate.internal.raft.Raft;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;

/**
 * Records one member's suspicions, and each change of its role, term and leader, as an
 * {@link ElectionEvent} in a ring. The member's thread writes; other threads read while nothing
 * changes.
 *
 * <p>A change is noticed at the end of the duty cycle in which it happened. The loss of a leader
 * carries the time of that leader's last message. A cycle without a change costs a few comparisons
 * and allocates nothing.
 */
final class MemberEventLog {
    private static final int CAPACITY = 16_384;      // events; an election makes about five

    private final int member;
    private final LeadersByTerm leaders;
    private final LongSupplier aheadNs;
    private final ElectionEvent[] events = new ElectionEvent[CAPACITY];
    private volatile long written;
    private Role role = Role.FOLLOWER;
    private long term;
    private int leader;
    private long commitAtElection;
    private boolean isEstablished;
    private long heardNs;             // when a leader was last heard, as of the cycle before
    private long suspectedNs;         // of the newest suspicion that was recorded
    private long lastIndex;           // as of the cycle before
    private volatile long lastIndexBeforeElection;
    private volatile long electedTerm;        // written after lastIndexBeforeElection
    private volatile long recordedTerm;       // whose election is recorded to its end; else 0

    /** An empty log; {@code aheadNs} tells how far the member's clock is ahead of the host's. */
    MemberEventLog(final int member, final LeadersByTerm leaders, final LongSupplier aheadNs) {
        this.member = member;
        this.leaders = leaders;
        this.aheadNs = aheadNs;
    }

    /** Records what has changed since the last cycle. For the member's thread. */
    void look(final Raft raft) {
        if (raft.status().leaderSuspectedNs() != suspectedNs) {
            suspectedNs = raft.status().leaderSuspectedNs();
            note(Kind.SUSPECTS, suspectedNs - aheadNs.getAsLong());
        }
        if (raft.role() != role || raft.term() != term || raft.leaderId() != leader) {
            onChange(raft);
        }
        if (role == Role.LEADER && !isEstablished && (raft.commitIndex() > commitAtElection
                || raft.commitIndex() == raft.lastIndex())) {    // an only voter commits at once
            isEstablished = true;     // a leader commits first the entry that opens its term
            note(Kind.ESTABLISHED);
        }
        heardNs = raft.status().leaderHeardNs();
        lastIndex = raft.lastIndex();
    }

    private void onChange(final Raft raft) {
        if (leader != 0 && leader != member) {
            onLost(raft);
        }
        role = raft.role();
        term = raft.term();
        leader = raft.leaderId();
        if (role == Role.LEADER) {
            leaders.note(term, member);
            commitAtElection = raft.commitIndex();
            isEstablished = false;
            lastIndexBeforeElection = lastIndex;
            electedTerm = term;
        }
        note(switch (role) {
            case PRE_CANDIDATE -> Kind.SUSPECTS;
            case CANDIDATE -> Kind.STANDS;
            case LEADER -> Kind.ELECTED;
            case FOLLOWER -> leader == 0 ? Kind.WAITS : Kind.HEARS_LEADER;
        });
    }

    /**
     * Records when this member last heard from the leader that it has just lost. Call it before
     * updating the fields.
     */
    private void onLost(final Raft raft) {
        final boolean isAnotherHeard = raft.leaderId() != 0 && raft.leaderId() != member;
        note(Kind.LAST_HEARD, (isAnotherHeard ? heardNs : raft.status().leaderHeardNs())
                - aheadNs.getAsLong());
    }

    private void note(final Kind kind) {
        note(kind, System.nanoTime());
    }

    private void note(final Kind kind, final long atNs) {
        final long number = written;
        events[at(number)] = new ElectionEvent(atNs, kind, member, term, leader);
        written = number + 1;     // this thread alone writes
        if (kind == Kind.ESTABLISHED || kind == Kind.HEARS_LEADER) {
            recordedTerm = term;
        }
    }

    private static int at(final long number) {
        return (int) (number % CAPACITY);
    }

    /** Any thread: whether the member was elected after that term, and before that entry. */
    boolean wasElectedBetween(final long earlierTerm, final long index) {
        return electedTerm > earlierTerm && index > lastIndexBeforeElection;
    }

    /**
     * Any thread: whether the member's part in the election of that term is recorded. Its counters
     * and replies show the election sooner, because they leave within the cycle.
     */
    boolean hasRecorded(final long electionTerm) {
        return recordedTerm == electionTerm;
    }

    /** Starts over for a restarted member, which knows of no leader. */
    void forget() {
        role = Role.FOLLOWER;
        leader = 0;
        suspectedNs = 0;
        recordedTerm = 0;
    }

    /**
     * Returns the buffered events from {@code fromNs} on, oldest first. A last contact with a
     * leader is included if the change that followed it is.
     *
     * @throws IllegalStateException if some of them have been overwritten
     */
    List<ElectionEvent> since(final long fromNs) {
        final List<ElectionEvent> found = new ArrayList<>();
        final long end = written;
        for (long i = Math.max(0, end - CAPACITY); i < end; i++) {
            if (isSince(i, end, fromNs)) {
                found.add(events[at(i)]);
            }
        }
        if (end > CAPACITY && found.size() == CAPACITY) {
            throw new IllegalStateException("member " + member + " has changed its role or leader"
                    + " more than " + CAPACITY + " times in one trial; this machine needs longer"
                    + " timeouts, which \"quorate tune\" can find");
        }
        return found;
    }

    private boolean isSince(final long number, final long end, final long fromNs) {
        final boolean isDatedByNext =
                events[at(number)].kind() == Kind.LAST_HEARD && number + 1 < end;
        return events[at(isDatedByNext ? number + 1 : number)].atNs() - fromNs >= 0;
    }

    /** Whether the member had begun or joined an election at that time, or was about to. */
    boolean wasElectingAt(final long atNs) {
        final long end = written;
        for (long i = end - 1; i >= Math.max(0, end - CAPACITY); i--) {
            if (!isSince(i, end, atNs)) {
                return events[at(i)].leavesElecting(since(atNs));
            }
        }
        return false;
    }

    /**
     * Remembers the leader of each term and checks election safety: at most one (§5.2). Any thread.
     */
    static final class LeadersByTerm {
        private final ConcurrentMap<Long, Integer> byTerm = new ConcurrentHashMap<>();

        /**
         * Notes that a member leads in a term.
         *
         * @throws SafetyViolation if another member has led in that term
         */
        void note(final long term, final int member) {
            final Integer other = byTerm.putIfAbsent(term, member);
            if (other != null && other != member) {
                throw new SafetyViolation(
                        "members " + other + " and " + member + " both led in term " + term);
            }
        }
    }
}
