package io.quorate.node;

import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The roles of the members when their cluster begins. After that, the log defines them.
 *
 * @param observers  members that receive the log and never vote
 * @param priorities by member; 1 by default, 0 for a member that leads only if no other can
 * @param isJoining  whether this node joins a cluster later, by a change of its members
 */
public record Roles(Set<Integer> observers, Map<Integer, Integer> priorities, boolean isJoining) {
    /** Copies the arguments. */
    public Roles {
        observers = Set.copyOf(observers);
        priorities = Map.copyOf(priorities);
    }

    /** The configuration to use until the log contains one. A joining node omits itself. */
    Configuration of(final List<Peer> members, final int self) {
        final List<Configuration.Member> listed = members.stream()
                .filter(peer -> !isJoining || peer.id() != self).map(this::member).toList();
        return listed.stream().anyMatch(member -> member.isVoter() && member.priority() > 0)
                ? Configuration.of(listed) : Configuration.EMPTY;    // only this one could lead
    }

    private Configuration.Member member(final Peer peer) {
        final MemberRole role = observers.contains(peer.id()) ? MemberRole.OBSERVER
                : MemberRole.VOTER;
        return new Configuration.Member(peer.id(), 0, role, role,
                priorities.getOrDefault(peer.id(), Configuration.DEFAULT_PRIORITY),
                peer.address());
    }

    /** Throws unless these members and roles can form a cluster with {@code self} in it. */
    void check(final List<Peer> members, final int self) {
        requireDistinct(members);
        for (final int id : priorities.keySet()) {
            require(members.stream().anyMatch(peer -> peer.id() == id), "priority." + id
                    + " does not refer to a listed member; add member." + id
                    + " = host:port, or remove it");
        }
        require(!isJoining || members.size() > 1, "join = true needs a cluster to join; list its"
                + " current members, such as member.1 = localhost:9001");
        final List<Integer> voters = members.stream().map(Peer::id)
                .filter(id -> !observers.contains(id)).toList();
        require(!voters.isEmpty(), "every listed member is an observer; make at least one a voter"
                + " by removing the word observer");
        require(voters.size() - (isJoining && voters.contains(self) ? 1 : 0)
                <= Configuration.VOTERS_MAX, voters.size()
                        + " voters are listed; keep " + Configuration.VOTERS_MAX
                        + " at most, and make the others observers");
        require(voters.stream().anyMatch(id -> priorities.getOrDefault(id, 1) > 0),
                "every voter has priority 0, but at least one needs a higher priority; raise one,"
                        + " such as priority." + voters.get(0) + " = 1");
    }

    /** Throws unless there are members, each with an id and an address of its own. */
    static void requireDistinct(final List<Peer> members) {
        require(!members.isEmpty(), "no member is listed; add a line for each member, such as"
                + " member.1 = localhost:9001");
        require(members.size() <= Configuration.MEMBERS_MAX, members.size()
                + " members are listed; keep " + Configuration.MEMBERS_MAX + " at most");
        final Set<Integer> ids = new HashSet<>();
        final Set<String> addresses = new HashSet<>();
        for (final Peer member : members) {
            require(ids.add(member.id()), "member." + member.id()
                    + " is listed twice; give every member an id of its own");
            require(member.address().isEmpty() || addresses.add(member.address()),
                    "member." + member.id() + " = " + member.address()
                            + " is also the address of another member; give each member its own"
                            + " address");
        }
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new ConfigException(otherwise);
        }
    }
}
