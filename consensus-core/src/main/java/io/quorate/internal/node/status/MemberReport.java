package io.quorate.internal.node.status;

import io.quorate.internal.messages.MemberProblem;
import io.quorate.internal.raft.ClusterFounding.Answer;
import io.quorate.internal.raft.Standing;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation;
import io.quorate.node.Health;
import io.quorate.node.Overload;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/**
 * The state of a member at one moment, with the details that do not fit into its counters. It is
 * made on demand, because that allocates.
 *
 * @param standing        the state of Raft
 * @param cluster         the health of the cluster
 * @param leaderlessNs    how long no leader has been known
 * @param commitIdleNs    how long nothing was committed
 * @param health          the health of this member
 * @param healthNs        how long it has been so
 * @param applied         the last entry that is applied
 * @param applyNs         how long the oldest committed entry has waited to be applied
 * @param isPaused        whether {@code hold-entries} keeps that entry from being applied
 * @param reads           how many reads are not answered
 * @param overload        why a request was refused lately; null if none was
 * @param foundingAnswers what the listed members have answered to this empty member, by id
 * @param logHolder       a member that this empty member knows to have a log; 0 if none
 * @param waitsForOrder   whether this member is empty, and founds no cluster by itself
 * @param troubles        the members that the leader cannot count on, by id
 * @param foreign         a member that belongs to another cluster; 0 if none is known
 * @param leftOut         a member of a history that a recovery has replaced; 0 if none is known
 * @param afterLossNs     how long this member still waits for all voters after an accepted loss
 * @param addressWarnings a sentence for each clone, and each member at an unknown address
 * @param damage          the damage that this member has found
 * @param slowCall        what to say of a slow call of the state machine; empty if there is none
 * @param divergence      how the members disagree on what they have executed; empty if they do not
 */
public record MemberReport(Standing standing, ClusterHealth cluster, long leaderlessNs,
        long commitIdleNs, Health health, long healthNs, long applied, long applyNs,
        boolean isPaused, long reads, Overload overload, SortedMap<Integer, Answer> foundingAnswers,
        int logHolder, boolean waitsForOrder, Map<Integer, MemberProblem> troubles, int foreign,
        int leftOut, long afterLossNs, List<String> addressWarnings, Damage damage,
        String slowCall, String divergence) {
    /** For how long a report mentions an overload, or damage that was received. */
    public static final long RECENT_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Where damage was last found, even if it is repaired by now. A text is empty if there is none.
     *
     * @param isLogDamaged      whether the log still awaits its repair
     * @param isSnapshotDamaged whether the snapshot still awaits its repair
     * @param received          what has lately arrived damaged
     * @param isRepairing       whether it is getting back what it has cut off its log
     */
    public record Damage(String inLog, boolean isLogDamaged, String inSnapshot,
            boolean isSnapshotDamaged, String received, boolean isRepairing) {
    }

    /** Explains what holds up this member's elections, commits and reads. */
    public Explanation explain() {
        return ExplanationBuilder.of(this);
    }

    /** Explains why an order has failed to found the cluster without those members. */
    public String whyNotFounded(final Set<Integer> without) {
        return new FoundingExplainer(this).refusal(without);
    }
}
