package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ObservedGroup;
import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.node.ClusterHealth;
import io.quorate.node.NodeCounter;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records each change of a member's role and of the cluster's health, as seen from outside. GREEN:
 * every member follows one leader and has applied what is committed. YELLOW: a majority of the
 * voters does. RED: no majority does, so no write succeeds.
 */
final class ClusterEventLog extends EventLog {
    private static final Role[] ROLES = Role.values();

    private final ObservedGroup cluster;
    private final int voters;
    private final int members;
    private final List<ElectionEvent> events = new ArrayList<>();
    private long commitAtElection;
    private int unestablished;                           // who was elected last, until it commits
    private final Set<Long> electedTerms = new TreeSet<>();
    private final boolean[] ran;
    private final Role[] roles;
    private final long[] terms;
    private final int[] leaders;
    private final LeaderContactTimes contacts;
    private final long[] linkEndedNs;                    // as the member published it
    private final List<Long> streamEndsNs = new ArrayList<>();
    private boolean isOver;

    ClusterEventLog(final ObservedGroup cluster, final Scenario scenario) {
        super(cluster);
        this.cluster = cluster;
        voters = scenario.nodes();
        members = scenario.members();
        ran = new boolean[members + 1];
        roles = new Role[members + 1];
        terms = new long[members + 1];
        leaders = new int[members + 1];
        contacts = new LeaderContactTimes(cluster, members);
        linkEndedNs = new long[members + 1];
    }

    @Override
    void start() {
        begin();
        events.clear();
        streamEndsNs.clear();
        contacts.start();
        electedTerms.clear();
        beginWith(isReady() ? ClusterHealth.GREEN : healthNow());
        note("load begins; member " + leader() + " leads in term " + terms[leader()] + "; health "
                + health());
    }

    /** Whether the cluster is GREEN now. */
    @Override
    boolean isReady() {
        for (int id = 1; id <= members; id++) {
            see(id);
        }
        return healthNow() == ClusterHealth.GREEN;
    }

    private void see(final int id) {
        ran[id] = cluster.runs(id);
        final long heardNs =         // read first, so that it is not of a leader elected in between
                ran[id] ? cluster.counter(id, NodeCounter.LEADER_HEARD_NS) : 0;
        roles[id] = ran[id] ? ROLES[(int) cluster.counter(id, NodeCounter.ROLE)] : Role.FOLLOWER;
        terms[id] = ran[id] ? cluster.counter(id, NodeCounter.TERM) : 0;
        leaders[id] = ran[id] ? (int) cluster.counter(id, NodeCounter.LEADER) : 0;
        linkEndedNs[id] = ran[id] ? cluster.counter(id, NodeCounter.LINK_ENDED_NS) : 0;
        contacts.see(id, leaders[id], terms[id], heardNs);
    }

    @Override
    void end() {
        note("load ends");
        isOver = true;
    }

    /** Reads the counters of all members and records what has changed. */
    @Override
    void look() {
        if (isOver) {
            return;
        }
        for (int id = 1; id <= members; id++) {
            look(id);
        }
        onHealth(healthNow(), this::reason);
    }

    private void look(final int id) {
        establish(id);
        final Role role = roles[id];
        final int leader = leaders[id];
        final long term = terms[id];
        final long endedNs = linkEndedNs[id];
        see(id);
        if (linkEndedNs[id] != 0 && linkEndedNs[id] != endedNs) {
            endOfStream(id);
        }
        if (!ran[id] || role == roles[id] && term == terms[id] && leader == leaders[id]) {
            return;
        }
        switch (roles[id]) {
            case PRE_CANDIDATE -> {
                event(ElectionEvent.Kind.SUSPECTS, id);
                note("member " + id + " suspects its leader");
            }
            case CANDIDATE -> {
                event(ElectionEvent.Kind.STANDS, id);
                note("member " + id + " stands in term " + terms[id]);
            }
            case LEADER -> {
                elected(id, role == Role.CANDIDATE);
                note("member " + id + " leads in term " + terms[id]);
            }
            case FOLLOWER -> {
                if (role == Role.LEADER) {
                    note("member " + id + " leads no more");
                }
                if (leaders[id] != 0 && (leader != leaders[id] || term != terms[id])) {
                    event(ElectionEvent.Kind.HEARS_LEADER, id);
                    note("member " + id + " follows member " + leaders[id] + " in term "
                            + terms[id]);
                }
            }
        }
    }

    /** Records when a member saw another process's stream end, by the host's clock. */
    private void endOfStream(final int id) {
        final long sinceStartNs = linkEndedNs[id] - startNs();
        if (sinceStartNs >= 0) {
            streamEndsNs.add(linkEndedNs[id]);
            note(sinceStartNs, "member " + id + " hears a stream end");
        }
    }

    private void event(final ElectionEvent.Kind kind, final int id) {
        events.add(new ElectionEvent(cluster.nowNs(), kind, id, terms[id], leaders[id]));
    }

    /** Records an election; the candidacy may have been too short to be observed. */
    private void elected(final int id, final boolean wasSeenStanding) {
        if (!wasSeenStanding) {
            event(ElectionEvent.Kind.STANDS, id);
        }
        event(ElectionEvent.Kind.ELECTED, id);
        electedTerms.add(terms[id]);
        unestablished = id;
        commitAtElection = cluster.counter(id, NodeCounter.COMMIT_INDEX);
    }

    private void establish(final int id) {
        if (id == unestablished && cluster.runs(id)
                && cluster.counter(id, NodeCounter.COMMIT_INDEX) > commitAtElection) {
            event(ElectionEvent.Kind.ESTABLISHED, id);
            unestablished = 0;
        }
    }

    /** The leader of the newest term; 0 for none. */
    @Override
    int leader() {
        int newest = 0;
        for (int id = 1; id <= members; id++) {
            if (ran[id] && roles[id] == Role.LEADER
                    && (newest == 0 || terms[id] > terms[newest])) {
                newest = id;
            }
        }
        return newest;
    }

    private boolean follows(final int id, final int leader) {
        return ran[id] && terms[id] == terms[leader] && leaders[id] == leader;
    }

    private ClusterHealth healthNow() {
        final int leader = leader();
        if (leader == 0) {
            return ClusterHealth.RED;
        }
        int votersThere = 0;
        int there = 0;
        for (int id = 1; id <= members; id++) {
            if (follows(id, leader)) {
                there++;
                votersThere += id <= voters ? 1 : 0;
            }
        }
        if (votersThere <= voters / 2) {
            return ClusterHealth.RED;
        }
        return there == members && cluster.counter(leader, NodeCounter.CLUSTER) == 0
                ? ClusterHealth.GREEN : ClusterHealth.YELLOW;
    }

    private String reason(final ClusterHealth now) {
        final int leader = leader();
        if (now == ClusterHealth.GREEN) {
            return "every member follows member " + leader;
        }
        if (leader == 0) {
            return "nobody leads";
        }
        final List<Integer> missing = new ArrayList<>();
        for (int id = 1; id <= members; id++) {
            if (!follows(id, leader)) {
                missing.add(id);
            }
        }
        return missing.isEmpty() ? "a voter lacks what was committed, or was not heard"
                : (missing.size() == 1 ? "member " : "members ") + missing.toString()
                        .replaceAll("[\\[\\]]", "")
                        + (missing.size() == 1 ? " does not follow" : " do not follow") + " member "
                        + leader;
    }

    // ---- results --------------------------------------------------------------------------------

    @Override
    int elections() {
        return electedTerms.size();
    }

    /**
     * Returns the election events since {@code fromNs}, including the last contacts with lost
     * leaders.
     */
    @Override
    List<ElectionEvent> eventsSince(final long fromNs) {
        final List<ElectionEvent> since = new ArrayList<>(contacts.since(fromNs));
        events.stream().filter(event -> event.atNs() - fromNs >= 0).forEach(since::add);
        return since;
    }

    @Override
    long streamEndNs(final long afterNs) {
        return streamEndsNs.stream().filter(ns -> ns - afterNs >= 0).min(Long::compare)
                .orElse(-1L);
    }

    @Override
    boolean runs(final int id) {
        return ran[id];
    }
}
