package io.quorate.internal.raft;

import io.quorate.raft.Configuration;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The founding of a cluster as an operator sees it: what keeps a member with an empty log waiting,
 * and the order to found the cluster. The rule itself is {@link BootstrapGuard}'s. Only the node's
 * thread may call this.
 */
public final class ClusterFounding {
    /** What a listed member has lately answered to one with an empty log. */
    public enum Answer {
        /** Nothing, for the shortest election timeout. */
        SILENT,
        /** Its log is empty, and it lists the same members. */
        EMPTY,
        /** It has a log. */
        HAS_LOG,
        /** Its log is empty, and it has heard of a member that has one. */
        KNOWS_LOG,
        /** Its log is empty, and it lists other members, or other roles. */
        LISTS_OTHERS,
        /** It waits to be added to a cluster. */
        JOINS;

        /** Whether this answer prevents founding a cluster, even if an operator forces it. */
        public boolean isObjection() {
            return this != SILENT && this != EMPTY;
        }
    }

    private final RaftState state;
    private final BootstrapGuard guard;
    private final Election election;

    ClusterFounding(final RaftState state, final Election election) {
        this.state = state;
        this.election = election;
        guard = election.bootstrap;
    }

    /**
     * The answers of the other listed members, by id; none unless this member is listed and its log
     * is empty. Allocates.
     */
    public SortedMap<Integer, Answer> answers() {
        final SortedMap<Integer, Answer> answers = new TreeMap<>();
        if (state.lastIndex() == 0 && state.configuration().member(state.id) != null) {
            state.configuration().members().stream().map(Configuration.Member::id)
                    .filter(id -> id != state.id)
                    .forEach(id -> answers.put(id, guard.answerOf(id)));
        }
        return answers;
    }

    /**
     * Returns the id of a member known to have a log, while this member's log names no members;
     * else 0.
     */
    public int logHolder() {
        return guard.logHolder();
    }

    /**
     * Orders the founding: starts an election that every listed member must answer. An earlier
     * report that one of them has a log is ignored if it answers that it is empty. Call it after
     * {@link Raft#onTime}.
     *
     * @param without members that may stay silent; they have one election timeout to object
     * @return false if this member has a log, follows a leader or is no voter
     */
    public boolean order(final Set<Integer> without) {
        final Candidacy.Obstacle obstacle =
                election.candidacy.obstacle(RoleChangeReason.FORCED_BOOTSTRAP);
        if (state.lastIndex() > 0 || state.leaderId() != 0
                || obstacle != Candidacy.Obstacle.NONE && !obstacle.isDelay()) {
            return false;
        }
        guard.order(without);
        if (obstacle == Candidacy.Obstacle.NONE) {
            election.startPreVote(RoleChangeReason.FORCED_BOOTSTRAP);
        }
        return true;
    }

    /** Whether an order can still succeed: it is recent, and no member objects. */
    public boolean isOrderOpen() {
        return guard.isOrdered() && !(guard.hasWaitedForSilent() && (guard.waitsForLog()
                || answers().values().stream().anyMatch(Answer::isObjection)));
    }

    /** Withdraws the order to found the cluster. */
    public void withdrawOrder() {
        guard.withdrawOrder();
    }

    /** Whether this member is empty, and founds no cluster unless an operator orders it. */
    public boolean waitsForOrder() {
        return guard.waitsForOrder();
    }
}
