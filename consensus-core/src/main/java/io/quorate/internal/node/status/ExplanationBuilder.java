package io.quorate.internal.node.status;

import static io.quorate.node.Explanation.Subject.APPLYING;
import static io.quorate.node.Explanation.Subject.COMMITS;
import static io.quorate.node.Explanation.Subject.HEALTH;
import static io.quorate.node.Explanation.Subject.LEADER;
import static io.quorate.node.Explanation.Subject.MEMBERS;
import static io.quorate.node.Explanation.Subject.OVERLOAD;
import static io.quorate.node.Explanation.Subject.READS;

import io.quorate.internal.messages.MemberProblem;
import io.quorate.internal.messages.VoteRefusal;
import io.quorate.internal.raft.Fitness;
import io.quorate.internal.raft.Standing;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation;
import io.quorate.node.Explanation.Detail;
import io.quorate.node.Explanation.Finding;
import io.quorate.node.Explanation.Subject;
import io.quorate.node.Health;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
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
final class ExplanationBuilder {
    /** The likely cause when heartbeats pass and entries do not. */
    static final String LONG_DATAGRAMS = "The path probably drops long datagrams: check that every"
            + " link and switch port can carry transport.aeron.mtu plus 28 bytes, or lower that"
            + " setting; with transport = tcp, check the hosts' MTU and any proxy";
    /** From this age on, a voter's answer is shown with its age, as the voter may have stopped. */
    private static final long OLD_ANSWER_NS = TimeUnit.SECONDS.toNanos(2);

    private final Standing standing;
    private final MemberReport report;
    private final List<Finding> findings = new ArrayList<>();

    private ExplanationBuilder(final MemberReport report) {
        standing = report.standing();
        this.report = report;
    }

    /** Explains what holds up this member's elections, commits and reads right now. */
    static Explanation of(final MemberReport report) {
        final Standing standing = report.standing();
        final ClusterHealth cluster = report.cluster();
        final ExplanationBuilder explain = new ExplanationBuilder(report);
        if (!report.divergence().isEmpty()) {
            explain.find(Subject.DIVERGENCE, report.divergence(), List.of());
        }
        if (!report.slowCall().isEmpty()) {
            explain.find(APPLYING, "this member " + report.slowCall(), List.of());
        }
        if (standing.leaderId() == 0) {
            explain.leader();
        }
        if (standing.log().lastIndex() > standing.log().commitIndex()) {
            explain.commits();
        }
        if (standing.log().commitIndex() > report.applied()) {
            explain.applying();
        }
        if (report.reads() > 0) {
            explain.reads();
        }
        if (!standing.isSettled() || standing.change().isUnderWay()
                || standing.configuration().isJoint()) {
            explain.members();
        }
        if (report.divergence().isEmpty() || !report.troubles().isEmpty()) {
            explain.findings.addAll(troubledMembers(report.troubles(), cluster,
                    standing.leaderId()));
        }
        if (report.foreign() != 0) {
            explain.find(MEMBERS, "member " + report.foreign() + " belongs to another cluster with"
                    + " the same cluster.id, and is ignored; check its address and directory",
                    List.of());
        }
        if (report.leftOut() != 0) {
            explain.find(MEMBERS, "member " + report.leftOut() + " was left out by \"quorate"
                    + " recover\", but runs with its old data, and is ignored; stop it, keep its"
                    + " directory, and start it with an empty one before you add it", List.of());
        }
        if (report.health() != Health.HEALTHY && report.health() != Health.DIVERGED) {
            explain.find(HEALTH, report.health() + " for " + time(report.healthNs()), List.of());
        }
        if (report.overload() != null) {
            explain.find(OVERLOAD, "requests were refused in the last "
                    + time(MemberReport.RECENT_NS) + ", most recently by " + report.overload(),
                    List.of());
        }
        report.addressWarnings().forEach(text -> explain.find(Subject.ADDRESSES, text, List.of()));
        explain.damage(report.damage());
        return new Explanation(explain.node(), cluster, explain.findings);
    }

    private String node() {
        final String follows = standing.role() != Role.FOLLOWER ? ""
                : standing.leaderId() == 0 ? " without a leader" : " of " + standing.leaderId();
        return "member " + standing.id() + ", " + words(standing.role()) + follows + " in term "
                + standing.term() + ": last " + standing.log().lastIndex() + ", durable "
                + standing.log().durableIndex() + ", committed " + standing.log().commitIndex()
                + ", applied " + report.applied();
    }

    private void find(final Subject subject, final String sentence, final List<Detail> details) {
        findings.add(new Finding(subject, sentence, details));
    }

    // ---- why there is no leader -----------------------------------------------------------------

    private void leader() {
        final String since = "none known for " + time(report.leaderlessNs()) + "; this member ";
        final FoundingExplainer founding = new FoundingExplainer(report);
        if (!founding.isWaiting() || report.damage().isRepairing()) {
            find(LEADER, since + whyNoElection(),
                    isCandidate() || wasCandidate() ? ballots() : List.of());
        } else {
            find(LEADER, since + founding.reason(), founding.details());
            find(MEMBERS, founding.advice(), List.of());
        }
        if (report.afterLossNs() > 0) {
            find(LEADER, "a majority would elect this member, but after a power failure or"
                    + " \"quorate recover\" it may lack acknowledged writes; it waits "
                    + time(report.afterLossNs())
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
        return ballot.refusal() != null && ballot.agoNs() <= report.leaderlessNs();
    }

    private String whyNoElection() {
        final Standing.Member self = standing.member();
        if (report.damage().isRepairing()) {
            return "cannot lead until it has repaired its log; start all other members, and if they"
                    + " elect no leader, accept its loss as docs/operate/repair.md#accept-the-loss"
                    + " describes";
        } else if (report.health() == Health.DIVERGED) {
            return "has diverged, so it cannot lead";
        } else if (self.isDisplaced()) {
            return "is displaced: its own log names another disk for it, so it cannot lead";
        } else if (!self.isVoter()) {
            return "is not a voter, so it does not start an election";
        } else if (!self.isVoteDurable()) {
            return "is waiting for its disk to store its term and vote";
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
        }
        return ballot.agoNs() < OLD_ANSWER_NS ? answer(ballot)
                : "last answer " + time(ballot.agoNs()) + " ago: " + answer(ballot);
    }

    private static String answer(final Standing.Ballot ballot) {
        if (ballot.hasOtherStorage()) {
            return "its vote does not count, because this member's log names another"
                    + " disk for it; start all other voters, and if there is still no leader, read"
                    + " docs/operate/repair.md#lost-majority";
        } else if (ballot.isGranted() || ballot.refusal() == VoteRefusal.NONE) {
            return "grants its vote";
        }
        return "refuses: " + ballot.refusal().sentence()
                + (ballot.refusal().isForAWhile() ? ", for " + time(ballot.remainingNs()) : "");
    }

    // ---- why entries wait -----------------------------------------------------------------------

    private void commits() {
        final long behind = standing.log().lastIndex() - standing.log().commitIndex();
        final String since = behind + (behind == 1 ? " entry is waiting" : " entries are waiting")
                + "; the last commit was " + time(report.commitIdleNs()) + " ago";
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
        final String position = peer.matchIndex() == 0 && !isDiskBehind
                ? "has not confirmed any entry to this leader, "     // whatever its log holds
                : "is durable up to " + peer.matchIndex()
                        + (isDiskBehind ? " of " + peer.agreedIndex() + " received, " : ", ")
                        + (standing.log().lastIndex() - peer.matchIndex()) + " behind, ";
        return position
                + switch (peer.pace()) {
                    case PROBED -> "is being probed to find where the logs match";
                    case STREAMED ->
                        peer.isWindowFull() ? "its window is full" : "is receiving entries";
                    case GETS_SNAPSHOT -> "is receiving a snapshot";
                } + ", " + heard(peer);
    }

    private static String heard(final Standing.Peer peer) {
        return peer.round() == 0 ? "no message in this term"
                : "last message " + time(peer.silentNs()) + " ago";
    }

    private void applying() {
        if (report.isPaused()) {
            find(APPLYING, "this member pauses before entry " + (report.applied() + 1) + ", which"
                    + " is in its hold-entries; skip the entry if the state machine fails on it"
                    + " (docs/operate/repair.md#skip-a-command), or else correct that setting and"
                    + " restart the member", List.of());
            return;
        }
        find(APPLYING, (standing.log().commitIndex() - report.applied())
                + " committed entries are waiting for the state machine, the oldest for "
                + time(report.applyNs()), List.of());
    }

    // ---- why reads wait -------------------------------------------------------------------------

    private void reads() {
        final String wait = report.reads() + (report.reads() == 1 ? " is" : " are") + " waiting ";
        final Standing.Rounds rounds = standing.rounds();
        if (standing.role() != Role.LEADER) {
            find(READS, wait + "for a read index from the leader, member " + standing.leaderId(),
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
            find(MEMBERS, "a majority of the old voters and a majority of the new voters are both"
                    + " needed", List.of());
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

    private void damage(final MemberReport.Damage damage) {
        damageOnDisk(damage.inLog(), damage.isLogDamaged()
                ? "it lets others lead until a snapshot covers the damage"
                : "it no longer needs the damaged data");
        damageOnDisk(damage.inSnapshot(),
                damage.isSnapshotDamaged() ? "it takes a new snapshot" : "it has a new snapshot");
        if (damage.isRepairing()) {
            find(Subject.DAMAGE, "this member has cut damaged data off its log, and gets it back"
                    + " from the leader; check its disk", List.of());
        }
        if (!damage.received().isEmpty()) {
            find(Subject.DAMAGE, damage.received(), List.of());
        }
    }

    private void damageOnDisk(final String place, final String consequence) {
        if (!place.isEmpty()) {
            find(Subject.DAMAGE, "this member has found damage in " + place + "; " + consequence
                    + "; check its disk", List.of());
        }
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
                "the leader, member " + leaderId + ", has not reported which voter is missing or"
                        + " behind; ask the leader", List.of()));
    }

    /** Describes a member's problem as a phrase that follows the member's name. */
    static String describeProblem(final int id, final MemberProblem trouble) {
        return switch (trouble) {
            case NONE -> "is up to date";
            case SILENT -> "does not answer the leader";
            case BEHIND -> "is behind: it lacks entries that are committed, or has yet to apply"
                    + " them";
            case STARVED -> "answers heartbeats, but receives no entries. " + LONG_DATAGRAMS;
            case DISPLACED -> "has lost its disk: its storage is not the one that the cluster has"
                    + " on record, so it has no vote and gets no entries. Restore its original"
                    + " directory, or start it with an empty one and run \"members replace " + id
                    + "\"";
        };
    }
}
