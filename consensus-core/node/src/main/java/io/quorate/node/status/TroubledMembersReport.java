package io.quorate.node.status;

import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation.Detail;
import io.quorate.node.Explanation.Finding;
import io.quorate.node.Explanation.Subject;
import io.quorate.wire.MemberProblem;
import java.util.List;
import java.util.Map;

/** Names the members that the leader cannot count on, each with the reason. */
public final class TroubledMembersReport {
    /** The likely cause when heartbeats pass and entries do not. */
    public static final String LONG_DATAGRAMS = "The path probably drops long datagrams: see that"
            + " every link and switch port carries transport.aeron.mtu and 28 bytes more, or lower"
            + " that setting";

    private TroubledMembersReport() {
    }

    /**
     * Returns a finding that lists the members with problems; none if there is nothing to report.
     * Unless the cluster's health is yellow, only members with the wrong storage are listed.
     *
     * @param troubles by member; a follower's may be a few heartbeats old
     */
    static List<Finding> of(final Map<Integer, MemberProblem> troubles, final ClusterHealth cluster,
            final int leaderId) {
        final List<Detail> details = troubles.entrySet().stream()
                .filter(entry -> cluster == ClusterHealth.YELLOW
                        || entry.getValue() == MemberProblem.DISPLACED)
                .map(entry -> new Detail(entry.getKey(), words(entry.getKey(), entry.getValue())))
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
    public static String words(final int id, final MemberProblem trouble) {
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
