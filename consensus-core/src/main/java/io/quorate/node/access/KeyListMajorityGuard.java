package io.quorate.node.access;

import io.quorate.port.Transport;
import io.quorate.raft.Configuration.Member;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.security.KeyList;
import io.quorate.security.KeyListChangeGuard;
import io.quorate.security.PeerKey;
import io.quorate.security.TrustedKey;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Refuses a list of keys that would cost a member its majority. A voter counts if the list has the
 * key that it uses: a list with a voter's next key alone would cut it off as well. Where that key
 * is not known, any key of the voter counts. The node's thread calls {@link #update}; any thread
 * may ask.
 */
final class KeyListMajorityGuard implements KeyListChangeGuard {
    private final int self;
    private final PeerKey own;
    private volatile View view = new View(Configuration.EMPTY, new Int2ObjectHashMap<>());

    /** The members, and the key that each one has last proved, by id. */
    private record View(Configuration members, Int2ObjectHashMap<TrustedKey> inUse) {
    }

    KeyListMajorityGuard(final int self, final PeerKey own) {
        this.self = self;
        this.own = own;
    }

    /** Notes the members and their keys. Allocates only if they have changed. */
    void update(final Configuration members, final Transport transport) {
        if (!isCurrent(members, transport)) {
            final Int2ObjectHashMap<TrustedKey> inUse = new Int2ObjectHashMap<>();
            for (final Member member : members.members()) {
                final TrustedKey key = transport.memberKey(member.id());
                if (key != null) {
                    inUse.put(member.id(), key);
                }
            }
            view = new View(members, inUse);
        }
    }

    private boolean isCurrent(final Configuration members, final Transport transport) {
        final View known = view;
        boolean isCurrent = members.equals(known.members);
        for (int i = 0; isCurrent && i < members.members().size(); i++) {
            final int id = members.members().get(i).id();
            isCurrent = Objects.equals(transport.memberKey(id), known.inUse.get(id));
        }
        return isCurrent;
    }

    @Override
    public String objection(final KeyList current, final KeyList next) {
        final View known = view;
        if (hasMajority(known, next) || !hasMajority(known, current)) {
            return null;
        }
        return "would cost member " + self + " its majority, as it lacks the keys that members "
                + known.members.members().stream()
                        .filter(member -> member.isVoter() && !isListed(known, member.id(), next))
                        .map(Member::id).toList()
                + " use; keep each old key until its member runs with the new one";
    }

    /**
     * Returns whether {@code list} has the keys of a majority of the voters. During a membership
     * change it needs majorities of both the old and the new voters.
     */
    private boolean hasMajority(final View known, final KeyList list) {
        return hasMajority(known, list, Member::before) && hasMajority(known, list, Member::after);
    }

    private boolean hasMajority(final View known, final KeyList list,
            final Function<Member, MemberRole> role) {
        final List<Member> voters = known.members.members().stream()
                .filter(member -> role.apply(member) == MemberRole.VOTER).toList();
        return voters.isEmpty() || 2 * voters.stream()
                .filter(voter -> isListed(known, voter.id(), list)).count() > voters.size();
    }

    private boolean isListed(final View known, final int id, final KeyList list) {
        final TrustedKey proved = known.inUse.get(id);
        final PeerKey key = id == self ? own : proved == null ? null : proved.key();
        return list.ofMember(id).stream().anyMatch(line -> key == null || line.key().equals(key));
    }
}
