package io.quorate.node.status;

import static io.quorate.node.Explanation.Subject.APPLYING;
import static io.quorate.node.Explanation.Subject.COMMITS;
import static io.quorate.node.Explanation.Subject.HEALTH;
import static io.quorate.node.Explanation.Subject.LEADER;
import static io.quorate.node.Explanation.Subject.MEMBERS;
import static io.quorate.node.Explanation.Subject.OVERLOAD;
import static io.quorate.node.Explanation.Subject.READS;

import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation.Detail;
import io.quorate.node.Explanation.Finding;
import io.quorate.node.Explanation.Subject;
import io.quorate.node.Explanation;
import io.quorate.node.Health;
import io.quorate.node.Overload;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.Fitness;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.raft.Standing;
import io.quorate.raft.StoredDamage;
import io.quorate.wire.MemberProblem;
import io.quorate.wire.VoteRefusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Explains in sentences why there is no leader, or why commits, reads or changes of members wait.
 */
public final class ExplanationBuilder {
    /** The likely cause when heartbeats pass and entries do not. */
    static final String LONG_DATAGRAMS = "The path probably drops long datagrams: see that"
            + " every link and switch port carries transport.aeron.mtu and 28 bytes more, or lower"
            + " that setting";
    /** For how long an explanation mentions an overload, or damage that was received. */
    public static final long RECENT_NS = TimeUnit.SECONDS.toNanos(10);
    private final Standing standing;
    private final Waiting waiting;
    private final List<Finding> findings = new ArrayList<>();

    /**
     * What Raft itself does not know.
     *
     * @param leaderlessNs how long no leader has been known
     * @param commitIdleNs how long nothing was committed
     * @param health       the health of this node
     * @param healthNs     how long it has been so
     * @param applied      the last entry that is applied
     * @param applyNs      how long the oldest committed entry has waited to be applied
     * @param reads        how many reads are not answered
     * @param overload     why a request was refused lately; null if none was
     * @param founding     what keeps this member from founding a cluster; null if nothing does
     * @param troubles     the members that the leader cannot count on, by id
     * @param foreign      a member that belongs to another cluster; 0 if none is known
     * @param afterLossNs  how long this member still waits for all voters after an accepted loss
     */
    public record Waiting(long leaderlessNs, long commitIdleNs, Health health, long healthNs,
            long applied, long applyNs, long reads, Overload overload,
            BootstrapBlockedReport founding, Map<Integer, MemberProblem> troubles, int foreign,
            long afterLossNs) {
    }

    private ExplanationBuilder(final Standing standing, final Waiting waiting) {
        this.standing = standing;
        this.waiting = waiting;
    }

    /** Explains what holds up this member's elections, commits and reads right now. */
    public static Explanation of(final Standing standing, final Waiting waiting,
            final ClusterHealth cluster) {
        final ExplanationBuilder explain = new ExplanationBuilder(standing, waiting);
        if (standing.leaderId() == 0) {
            explain.leader();
        }
        if (standing.log().lastIndex() > standing.log().commitIndex()) {
            explain.commits();
        }
        if (standing.log().commitIndex() > waiting.applied()) {
            explain.applying();
        }
        if (waiting.reads() > 0) {
            explain.reads();
        }
        if (!standing.isSettled() || standing.change().isUnderWay()
                || standing.configuration().isJoint()) {
            explain.members();
        }
        explain.findings.addAll(troubledMembers(waiting.troubles(), cluster,
                standing.leaderId()));
        if (waiting.foreign() != 0) {
            explain.find(MEMBERS, "member " + waiting.foreign() + " belongs to another cluster with"
                    + " the same cluster.id, and is ignored; look at its address and directory",
                    List.of());
        }
        if (waiting.health() != Health.HEALTHY) {
            explain.find(HEALTH, waiting.health() + " for " + time(waiting.healthNs()), List.of());
        }
        if (waiting.overload() != null) {
            explain.find(OVERLOAD, "requests were refused in the last "
                    + time(RECENT_NS) + ", the newest by " + waiting.overload(),
                    List.of());
        }
        return new Explanation(explain.node(), cluster, explain.findings);
    }

    private String node() {
        final String follows = standing.role() != Role.FOLLOWER ? ""
                : standing.leaderId() == 0 ? " without a leader" : " of " + standing.leaderId();
        return "member " + standing.id() + ", " + words(standing.role()) + follows + " in term "
                + standing.term() + ": last " + standing.log().lastIndex() + ", durable "
                + standing.log().durableIndex() + ", committed " + standing.log().commitIndex()
                + ", applied " + waiting.applied();
    }

    private void find(final Subject subject, final String sentence, final List<Detail> details) {
        findings.add(new Finding(subject, sentence, details));
    }

    // ---- why there is no leader -----------------------------------------------------------------

    private void leader() {
        final String since = "none known for " + time(waiting.leaderlessNs()) + "; this member ";
        final BootstrapBlockedReport founding = waiting.founding();
        if (founding == null) {
            find(LEADER, since + whyNoElection(),
                    isCandidate() || wasCandidate() ? ballots() : List.of());
        } else {
            find(LEADER, since + founding.reason(), founding.details());
            founding.remedy().forEach(sentence -> find(MEMBERS, sentence, List.of()));
        }
        if (waiting.afterLossNs() > 0) {
            find(LEADER, "a majority would elect this member, but after \"quorate recover\" it may"
                    + " lack acknowledged writes; it waits " + time(waiting.afterLossNs())
                    + " more for the other voters, so that the most complete log wins: start them",
                    List.of());
        }
    }

    private boolean isCandidate() {
        return standing.role() == Role.PRE_CANDIDATE || standing.role() == Role.CANDIDATE;
    }

    private boolean wasCandidate() {
        return standing.ballots().stream().anyMatch(this::isRecent);
    }

    private boolean isRecent(final Standing.Ballot ballot) {
        return ballot.refusal() != null && ballot.agoNs() <= waiting.leaderlessNs();
    }

    private String whyNoElection() {
        final Standing.Member self = standing.member();
        if (self.isDisplaced()) {
            return "is displaced: the cluster knows it by another storage";
        } else if (!self.isVoter()) {
            return "is no voter, so it starts no election";
        } else if (!self.isVoteDurable()) {
            return "waits for its disk to keep its term and vote";
        } else if (isCandidate()) {
            return (standing.role() == Role.CANDIDATE ? "is a candidate" : "asks for pre-votes")
                    + ", with " + votes() + " of " + voters() + " votes";
        } else if (self.promisedNs() > 0) {
            return "has promised not to vote for " + time(self.promisedNs());
        } else if (self.fitness() == Fitness.UNFIT) {
            return "is unhealthy, so others start an election first";
        } else if (hasPriorityZero()) {
            return "has priority 0, so others start an election first";
        }
        return self.electionInNs() <= 0 ? "is about to start an election"
                : "starts an election in " + time(self.electionInNs());
    }

    private boolean hasPriorityZero() {
        final Configuration.Member self = standing.configuration().member(standing.id());
        return self != null && self.priority() == 0;
    }

    private long votes() {
        return 1 + standing.ballots().stream().filter(Standing.Ballot::isGranted).count();
    }

    private long voters() {
        return 1L + standing.ballots().size();
    }

    private List<Detail> ballots() {
        return standing.ballots().stream()
                .map(ballot -> new Detail(ballot.id(), ballot(ballot))).toList();
    }

    private String ballot(final Standing.Ballot ballot) {
        if (!isRecent(ballot)) {
            return "does not answer";
        } else if (ballot.isGranted() || ballot.refusal() == VoteRefusal.NONE) {
            return "grants its vote";
        }
        return "refuses: " + ballot.refusal().sentence()
                + (ballot.refusal().isForAWhile() ? ", for " + time(ballot.remainingNs()) : "");
    }

    // ---- why entries wait -----------------------------------------------------------------------

    private void commits() {
        final long behind = standing.log().lastIndex() - standing.log().commitIndex();
        final String since = behind + (behind == 1 ? " entry waits" : " entries wait")
                + "; the newest commit was " + time(waiting.commitIdleNs()) + " ago";
        if (standing.role() != Role.LEADER) {
            find(COMMITS, since + "; only the leader commits", List.of());
            return;
        }
        final List<Detail> details = new ArrayList<>();
        if (standing.log().durableIndex() < standing.log().lastIndex()) {
            details.add(new Detail(standing.id(), "leads; its own disk is durable up to "
                    + standing.log().durableIndex()));
        }
        details.addAll(peers(peer -> peer.isCounted()
                && peer.matchIndex() < standing.log().lastIndex(), this::behind));
        find(COMMITS, since, details);
    }

    private List<Detail> peers(final Predicate<Standing.Peer> which,
            final Function<Standing.Peer, String> words) {
        return standing.peers().stream().filter(which)
                .map(peer -> new Detail(peer.id(), words.apply(peer))).toList();
    }

    private String behind(final Standing.Peer peer) {
        final boolean isDiskBehind = peer.agreedIndex() > peer.matchIndex();
        return "is durable up to " + peer.matchIndex()
                + (isDiskBehind ? " of " + peer.agreedIndex() + " received, " : ", ")
                + (standing.log().lastIndex() - peer.matchIndex()) + " behind, "
                + switch (peer.pace()) {
                    case PROBED -> "is probed for where the logs match";
                    case STREAMED ->
                        peer.isWindowFull() ? "its window is full" : "receives entries";
                    case GETS_SNAPSHOT -> "receives a snapshot";
                } + ", " + heard(peer);
    }

    private static String heard(final Standing.Peer peer) {
        return peer.round() == 0 ? "no message in this term"
                : "last message " + time(peer.silentNs()) + " ago";
    }

    private void applying() {
        find(APPLYING, (standing.log().commitIndex() - waiting.applied())
                + " committed entries wait for the state machine, the oldest for "
                + time(waiting.applyNs()), List.of());
    }

    // ---- why reads wait -------------------------------------------------------------------------

    private void reads() {
        final String wait = waiting.reads() + (waiting.reads() == 1 ? " waits " : " wait ");
        final Standing.Rounds rounds = standing.rounds();
        if (standing.role() != Role.LEADER) {
            find(READS, wait + "for a read index of the leader, member " + standing.leaderId(),
                    List.of());
        } else if (rounds.readableIndex() > standing.log().commitIndex()) {
            find(READS, wait + "until an entry of this term is committed", List.of());
        } else if (rounds.newest() > rounds.confirmed()) {
            find(READS, wait + "for heartbeat round " + rounds.newest()
                    + "; a quorum has acknowledged " + rounds.confirmed(),
                    peers(peer -> peer.isCounted() && peer.round() < rounds.newest(),
                            peer -> "has acknowledged " + peer.round() + ", " + heard(peer)));
        } else {
            find(READS, wait + "for the state machine", List.of());
        }
    }

    // ---- why members do not change --------------------------------------------------------------

    private void members() {
        final boolean isCatchingUp = standing.change() == ChangeState.CATCHING_UP;
        if (standing.configuration().isJoint()) {
            find(MEMBERS, "both majorities are needed, of the old voters and of the new",
                    List.of());
        } else if (!standing.isSettled()) {
            find(MEMBERS, "the newest configuration is not committed", List.of());
        } else if (isCatchingUp) {
            find(MEMBERS, "new voters are catching up",
                    peers(peer -> !peer.isCounted(), this::behind));
        }
    }

    private static String words(final Role role) {
        return role.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A duration, rounded for reading. */
    private static String time(final long ns) {
        final long ms = ns / 1_000_000;
        return ms < 10_000 ? ms + " ms" : ms / 1000 + " s";
    }

    /**
     * Adds the damage that a member has found on its disk since it started, even if it is repaired,
     * and the damage that it has received lately.
     */
    public static Explanation withDamage(final Explanation explanation, final Raft raft) {
        final List<Finding> findings = new ArrayList<>(explanation.findings());
        final StoredDamage stored = raft.storedDamage();
        if (stored.inLog() > 0) {
            findings.add(onDisk(stored.logFinding(), stored.isLogDamaged()
                    ? "it lets others lead until a snapshot covers that"
                    : "it no longer needs that"));
        }
        if (stored.inSnapshots() > 0) {
            findings.add(onDisk(stored.snapshotFinding(), stored.isSnapshotDamaged()
                    ? "it takes a new snapshot" : "it has a new snapshot"));
        }
        if (raft.receivedDamage().isWithin(RECENT_NS)) {
            findings.add(damage(raft.receivedDamage().describeLast()));
        }
        return new Explanation(explanation.node(), explanation.cluster(), findings);
    }

    private static Finding onDisk(final String place, final String consequence) {
        return damage("this member has found damage in " + place + "; " + consequence
                + "; check its disk");
    }

    private static Finding damage(final String sentence) {
        return new Finding(Explanation.Subject.DAMAGE, sentence, List.of());
    }

    /**
     * Returns a finding that lists the members with problems; none if there is nothing to report.
     * Unless the cluster's health is yellow, only members with the wrong storage are listed.
     *
     * @param troubles by member; a follower's may be a few heartbeats old
     */
    static List<Finding> troubledMembers(final Map<Integer, MemberProblem> troubles,
            final ClusterHealth cluster, final int leaderId) {
        final List<Detail> details = troubles.entrySet().stream()
                .filter(entry -> cluster == ClusterHealth.YELLOW
                        || entry.getValue() == MemberProblem.DISPLACED)
                .map(entry ->
                new Detail(entry.getKey(), describeProblem(entry.getKey(), entry.getValue())))
                .toList();
        if (!details.isEmpty()) {
            return List.of(new Finding(Subject.MEMBERS, "the cluster cannot count on "
                    + (details.size() == 1 ? "1 member" : details.size() + " members"), details));
        }
        return cluster != ClusterHealth.YELLOW ? List.of() : List.of(new Finding(Subject.MEMBERS,
                "the leader, member " + leaderId + ", does not say which voter it misses; ask it",
                List.of()));
    }

    /** Describes a member's problem as a phrase that follows the member's name. */
    static String describeProblem(final int id, final MemberProblem trouble) {
        return switch (trouble) {
            case NONE -> "is up to date";
            case SILENT -> "does not answer the leader";
            case BEHIND -> "lacks entries that are committed";
            case STARVED -> "answers heartbeats, but receives no entries. " + LONG_DATAGRAMS;
            case DISPLACED -> "has lost its disk: the cluster knows it by another storage, so it"
                    + " has no vote and gets no entries. Bring its own directory back, or let it"
                    + " rejoin: \"members remove " + id + "\", start it with an empty directory and"
                    + " join = true, \"members add " + id + " HOST:PORT\"";
        };
    }
}
