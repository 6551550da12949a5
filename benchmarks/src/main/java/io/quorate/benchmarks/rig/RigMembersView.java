package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.cluster.RaftGroupView;
import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.node.NodeCounter;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Observes the members of a cluster in this JVM: who leads, and whether they agree. */
public abstract class RigMembersView implements RaftGroupView {
    final RigConfig config;
    final List<Member> members = new ArrayList<>();

    RigMembersView(final RigConfig config) {
        this.config = config;
    }

    /** The configuration that the cluster was launched with. */
    public RigConfig config() {
        return config;
    }

    /** All members, crashed ones included, in the order of their ids. */
    public List<Member> members() {
        return members;
    }

    /** The member of that id, from 1. */
    public Member member(final int id) {
        return members.get(id - 1);
    }

    @Override
    public boolean runs(final int id) {
        return member(id).isAlive() && !member(id).faults.isPaused();
    }

    @Override
    public long counter(final int id, final NodeCounter counter) {
        return member(id).counter(counter);
    }

    @Override
    public long aheadNs(final int id) {
        return member(id).faults.aheadNs();
    }

    /** The leader of the newest term; null while there is none. */
    public Member leader() {
        Member newest = null;
        for (int i = 0; i < members.size(); i++) {
            final Member member = members.get(i);
            if (member.role() == Role.LEADER
                    && (newest == null || member.term() > newest.term())) {
                newest = member;
            }
        }
        return newest;
    }

    /**
     * Returns whether the current leader's term is later than {@code term}, and that leader
     * appended entry {@code index} itself.
     */
    public boolean isOfLaterTerm(final long index, final long term) {
        final Member leader = leader();
        return leader != null && leader.events.wasElectedBetween(term, index);
    }

    /**
     * Whether the cluster is at rest: all live members follow the leader and have applied its whole
     * log. Configured TCP links must be open too. Allocates nothing if there are no such links.
     */
    final boolean isSettledUnder(final Member leader) {
        if (leader == null || leader.commitIndex() != leader.lastIndex()) {
            return false;
        }
        for (int i = 0; i < members.size(); i++) {
            final Member member = members.get(i);
            if (isActiveMember(member, leader) && !follows(member, leader)) {
                return false;
            }
        }
        return !config.hasLinks() || areLinked(alive());
    }

    private static boolean follows(final Member member, final Member leader) {
        return member.term() == leader.term() && member.leaderId() == leader.id()
                && member.appliedIndex() == leader.commitIndex()
                && member.events.hasRecorded(leader.term());
    }

    private static boolean areLinked(final List<Member> alive) {
        return alive.stream().allMatch(one -> alive.stream()
                .allMatch(other -> one == other || one.isWatching(other)));
    }

    private static boolean isActiveMember(final Member member, final Member leader) {
        return member.isAlive() && (leader == null || leader.isInConfiguration(member.id()));
    }

    /** The live members of the newest leader's configuration. */
    private List<Member> alive() {
        final Member leader = leader();
        return members.stream().filter(member -> isActiveMember(member, leader)).toList();
    }

    /**
     * All changes of role, term and leader since that time, in the order in which they happened.
     */
    public List<ElectionEvent> eventsSince(final long fromNs) {
        return members.stream().flatMap(member -> member.events.since(fromNs).stream())
                .sorted(Comparator.comparingLong(event -> event.atNs() - fromNs)).toList();
    }

    /** Whether any member had given up its leader at that time, so that an election was due. */
    public boolean wasElectingAt(final long atNs) {
        return members.stream().anyMatch(member -> member.events.wasElectingAt(atNs));
    }

    /**
     * Throws a {@link SafetyViolation} if two members applied different commands. Crashed and
     * removed members count too, as all the others may have restored one faulty snapshot.
     */
    final void requireAgreement() {
        for (final Member a : members) {
            for (final Member b : members) {
                a.history().requireAgrees(b.history(),
                        Math.min(a.appliedIndex(), b.appliedIndex()));
            }
        }
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder("the cluster is");
        members.forEach(member -> text.append(" (member ").append(member.id())
                .append(member.isAlive() ? " " + member.role() : " crashed")
                .append(" term ").append(member.term())
                .append(" last ").append(member.lastIndex())
                .append(" commit ").append(member.commitIndex())
                .append(" applied ").append(member.appliedIndex()).append(')'));
        return text.toString();
    }

    /**
     * Checks that the most advanced member has applied exactly {@code commands} commands, allowing
     * for {@code repeated} duplicates.
     *
     * @throws SafetyViolation if it has applied fewer or more
     */
    public void requireApplied(final long commands, final long repeated) {
        final long applied = members.stream().filter(Member::isAlive)
                .mapToLong(member -> member.history().applied()).max().orElse(0);
        if (applied < commands || applied > commands + repeated) {
            throw new SafetyViolation(commands
                    + " commands were acknowledged, but " + applied + " were applied");
        }
    }
}
