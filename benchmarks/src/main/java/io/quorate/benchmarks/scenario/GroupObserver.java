package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.RaftGroupView;
import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.benchmarks.rig.ElectionEvent.Kind;
import io.quorate.node.ClusterHealth;
import io.quorate.node.NodeCounter;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

/**
 * Reads the counters of one Raft group's members, and derives elections and health from them.
 * GREEN: every member follows one leader and has applied what is committed. YELLOW: a majority of
 * the voters does. RED: no majority does, so no write succeeds. Allocates only for a change.
 */
final class GroupObserver {
    private static final Role[] ROLES = Role.values();

    /** A member's counters as last read; all 0 while it does not run. */
    private static final class Member {
        private boolean runs;
        private Role role = Role.FOLLOWER;
        private long term;
        private int leader;
        private long heardNs;                            // by the member's clock; 0 is never
        private long suspectedNs;                        // the same
        private long linkEndedNs;
    }

    /** An event, and when it was noticed: a last contact is noticed when the leader is lost. */
    private record Noticed(long atNs, ElectionEvent event) {
    }

    private final RaftGroupView group;
    private final int voters;
    private final Member[] members;                      // by id; 0 stands for nobody
    private final ObjLongConsumer<String> log;
    private final List<Noticed> events = new ArrayList<>();
    private final List<Long> streamEndsNs = new ArrayList<>();
    private ClusterHealth health = ClusterHealth.RED;
    private int unestablished;                           // who was elected last, until it commits
    private long commitAtElection;
    private long ledTerm;                                // the newest in which a leader was seen
    /** {@code log} gets a sentence for each change of a member, with its time. */
    GroupObserver(final RaftGroupView group, final Scenario scenario,
            final ObjLongConsumer<String> log) {
        this.group = group;
        this.log = log;
        voters = scenario.nodes();
        members = Stream.generate(Member::new).limit(scenario.members() + 1L)
                .toArray(Member[]::new);
    }

    /** Reads all counters, and records nothing. */
    void refresh() {
        for (int id = 1; id < members.length; id++) {
            read(id);
        }
        ledTerm = term();
        health = healthNow();
    }

    private void read(final int id) {
        final Member member = members[id];
        member.runs = group.runs(id);
        // Read first, so that it is not of a leader elected in between.
        member.heardNs = counter(id, NodeCounter.LEADER_HEARD_NS);
        member.role = member.runs ? ROLES[(int) counter(id, NodeCounter.ROLE)] : Role.FOLLOWER;
        member.term = counter(id, NodeCounter.TERM);
        member.leader = (int) counter(id, NodeCounter.LEADER);
        member.suspectedNs = counter(id, NodeCounter.LEADER_SUSPECTED_NS);
        member.linkEndedNs = counter(id, NodeCounter.LINK_ENDED_NS);
    }

    private long counter(final int id, final NodeCounter counter) {
        return members[id].runs ? group.counter(id, counter) : 0;
    }

    /** Reads all counters, and records what has changed. */
    void look() {
        for (int id = 1; id < members.length; id++) {
            look(id);
        }
        health = healthNow();
    }

    private void look(final int id) {
        if (id == unestablished && group.runs(id)
                && group.counter(id, NodeCounter.COMMIT_INDEX) > commitAtElection) {
            event(Kind.ESTABLISHED, id);
            unestablished = 0;
        }
        final Member now = members[id];
        final Role role = now.role;
        final long term = now.term;
        final int leader = now.leader;
        final long heardNs = now.heardNs;
        final long suspectedNs = now.suspectedNs;
        final long linkEndedNs = now.linkEndedNs;
        read(id);
        if (leader != 0 && now.suspectedNs != 0 && now.suspectedNs != suspectedNs) {
            events.add(new Noticed(group.nowNs(), new ElectionEvent(
                    now.suspectedNs - group.aheadNs(id), Kind.SUSPECTS, id, term, leader)));
        }
        if (now.linkEndedNs != 0 && now.linkEndedNs != linkEndedNs) {
            streamEndsNs.add(now.linkEndedNs);
            log.accept("member " + id + " sees a TCP link close", now.linkEndedNs);
        }
        final boolean isLeaderChanged = now.leader != leader || now.term != term;
        final long lastHeardNs = now.leader != 0 && now.leader != id ? heardNs : now.heardNs;
        if (isLeaderChanged && leader != 0 && leader != id && lastHeardNs != 0) {
            events.add(new Noticed(group.nowNs(), new ElectionEvent(
                    lastHeardNs - group.aheadNs(id), Kind.LAST_HEARD, id, term, leader)));
        }
        if (now.runs && (isLeaderChanged || now.role != role)) {
            onChange(id, role, isLeaderChanged);
        }
    }

    private void onChange(final int id, final Role before, final boolean isLeaderChanged) {
        final Member now = members[id];
        switch (now.role) {
            case PRE_CANDIDATE -> {
                event(Kind.SUSPECTS, id);
                note(id, "asks for pre-votes");
            }
            case CANDIDATE -> {
                event(Kind.STANDS, id);
                note(id, "starts an election in term " + now.term);
            }
            case LEADER -> {
                if (now.term <= ledTerm) {               // it was only paused
                    note(id, "continues as the leader of term " + now.term);
                    return;
                }
                ledTerm = now.term;
                if (before != Role.CANDIDATE) {
                    event(Kind.STANDS, id);              // too short to be observed
                }
                event(Kind.ELECTED, id);
                unestablished = id;
                commitAtElection = group.counter(id, NodeCounter.COMMIT_INDEX);
                note(id, "becomes the leader in term " + now.term);
            }
            case FOLLOWER -> {
                if (before == Role.LEADER) {
                    note(id, "is no longer the leader");
                }
                if (now.leader != 0 && isLeaderChanged) {
                    event(Kind.HEARS_LEADER, id);
                    note(id, "follows member " + now.leader + " in term " + now.term);
                }
            }
        }
    }

    private void note(final int id, final String phrase) {
        log.accept("member " + id + " " + phrase, group.nowNs());
    }

    private void event(final Kind kind, final int id) {
        final long nowNs = group.nowNs();
        events.add(new Noticed(nowNs,
                new ElectionEvent(nowNs, kind, id, members[id].term, members[id].leader)));
    }

    /** The leader of the newest term; 0 for none. */
    int leader() {
        int newest = 0;
        for (int id = 1; id < members.length; id++) {
            if (members[id].role == Role.LEADER && members[id].term > members[newest].term) {
                newest = id;
            }
        }
        return newest;
    }

    /** The term of the {@link #leader}. */
    long term() {
        return members[leader()].term;
    }

    boolean runs(final int id) {
        return members[id].runs;
    }

    /** Whether a member runs and follows that leader; a leader follows itself. */
    boolean follows(final int id, final int leader) {
        return leader != 0 && members[id].leader == leader
                && members[id].term == members[leader].term;
    }

    ClusterHealth health() {
        return health;
    }

    private ClusterHealth healthNow() {
        final int leader = leader();
        int followingVoters = 0;
        boolean isEveryMemberFollowing = true;
        for (int id = 1; id < members.length; id++) {
            isEveryMemberFollowing &= follows(id, leader);
            followingVoters += id <= voters && follows(id, leader) ? 1 : 0;
        }
        if (followingVoters <= voters / 2) {
            return ClusterHealth.RED;
        }
        return isEveryMemberFollowing && group.counter(leader, NodeCounter.CLUSTER) == 0
                ? ClusterHealth.GREEN : ClusterHealth.YELLOW;
    }

    /** How many leaders were seen elected. */
    long elections() {
        return events.stream().map(Noticed::event).filter(event -> event.kind() == Kind.ELECTED)
                .map(ElectionEvent::term).distinct().count();
    }

    /** Returns when the first leader was seen elected since a time. */
    OptionalLong electedNs(final long fromNs) {
        return eventsSince(fromNs).stream().filter(event -> event.kind() == Kind.ELECTED)
                .mapToLong(ElectionEvent::atNs).findFirst();
    }

    /** Returns the election events since a time, and when members last heard from lost leaders. */
    List<ElectionEvent> eventsSince(final long fromNs) {
        return events.stream().filter(each -> each.atNs - fromNs >= 0).map(Noticed::event).toList();
    }

    /** Returns when a member first saw a TCP link close after the given time. */
    Optional<Long> streamEndNs(final long afterNs) {
        return streamEndsNs.stream().filter(ns -> ns - afterNs >= 0).min(Long::compare);
    }
}
