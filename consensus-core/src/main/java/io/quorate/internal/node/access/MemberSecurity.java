package io.quorate.internal.node.access;

import io.quorate.internal.messages.MemberProblem;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.node.status.NodeLog;
import io.quorate.internal.raft.Raft;
import io.quorate.node.NodeCounter;
import io.quorate.port.Transport;
import io.quorate.raft.Configuration;
import io.quorate.raft.Configuration.Member;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.security.ClearText;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.security.PeerKey;
import io.quorate.security.SecurityStatus;
import io.quorate.security.TrustedKey;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;

/**
 * The security of a member with keys while it runs. It keeps the list up to date, counts and warns
 * of connections in clear text, and tells its {@link SecurityStatus}. For the node's thread.
 *
 * <p>The transport authenticates, and tells the key behind each connection. A member with
 * {@code security = off} creates none of this.
 */
final class MemberSecurity {
    private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long WARNING_INTERVAL_NS = TimeUnit.HOURS.toNanos(1);
    /** Of so many connections in clear text, a status or a warning names each. */
    private static final int NAMED_MAX = 16;

    private final Keyring keyring;
    private final int self;
    private final Raft raft;
    private final Transport transport;
    private final CounterValues counters;
    private final NodeLog log;
    private final AccessControl access;
    private final List<KeyListMajorityGuard> guards;
    private final Long2LongHashMap doubtedNs = new Long2LongHashMap(Long.MIN_VALUE);     // by id
    private long term;
    private long leaderHeardNs;
    private long lookDueNs;
    private long warningDueNs;

    MemberSecurity(final NodeDescription node, final Raft raft) {
        this.raft = raft;
        keyring = node.keyring;
        self = node.config.self();
        transport = node.transport;
        counters = node.counters.values();
        log = node.securityLog;
        access = new AccessControl(keyring, transport, counters, node.clocks.monotonic(), log);
        guards = createGuards();
        updateGuards();
        lookDueNs = node.clocks.monotonic().nanoTime();
        warningDueNs = lookDueNs;
    }

    /**
     * After an accepted loss, a member whose log names another disk cannot tell whether its vote
     * counts. One guard assumes that it does, and one that it does not. A list must satisfy both.
     */
    private List<KeyListMajorityGuard> createGuards() {
        final PeerKey own = keyring.own().publicKey();
        final IntPredicate surelyLost = id -> raft.troubles().of(id) == MemberProblem.DISPLACED;
        final IntPredicate possiblyLost = id -> problemOf(id) == MemberProblem.DISPLACED;
        return List.of(new KeyListMajorityGuard(self, own, surelyLost, this::isFine),
                new KeyListMajorityGuard(self, own, possiblyLost, this::isFine));
    }

    private void updateGuards() {
        for (int i = 0; i < guards.size(); i++) {            // an iterator would be allocated
            guards.get(i).update(raft.configuration(), transport);
        }
    }

    /** Any thread: returns why the next list of keys must be refused, or null. */
    String objection(final KeyList current, final KeyList next) {
        return guards.stream().map(guard -> guard.objection(current, next))
                .filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** Returns the part that checks the rights of requests. */
    AccessControl access() {
        return access;
    }

    /** Looks at the connections twice a second. Call it in each duty cycle. */
    void onTime(final long nowNs) {
        if (nowNs - lookDueNs < 0) {
            return;
        }
        lookDueNs = nowNs + LOOK_INTERVAL_NS;
        noteDoubts(nowNs);
        updateGuards();
        final List<ClearText> clear = transport.clearText();
        counters.set(NodeCounter.CLEAR_TEXT, clear.size());
        counters.set(NodeCounter.KEY_LISTS_REFUSED, keyring.refusals());
        counters.set(NodeCounter.KEY_LIST_OUTDATED, keyring.refusal().isPresent() ? 1 : 0);
        if (!clear.isEmpty() && nowNs - warningDueNs >= 0) {
            warningDueNs = nowNs + WARNING_INTERVAL_NS;
            log.warn("communicates in clear text, which anybody can read and"
                    + " forge, with " + firstOf(clear).stream().map(ClearText::toString)
                            .collect(Collectors.joining(", "))
                    + (clear.size() > NAMED_MAX ? " and " + (clear.size() - NAMED_MAX) + " more"
                            : "") + "; see docs/operate/security.md");
        }
    }

    /** Returns a member's problem, assuming that this member's log is right about its own disk. */
    private MemberProblem problemOf(final int id) {
        return id == self && raft.isDisplaced() ? MemberProblem.DISPLACED : raft.troubles().of(id);
    }

    /** Notes the members for which no leader vouches now. A new leader knows nothing yet. */
    private void noteDoubts(final long nowNs) {
        leaderHeardNs = raft.role() == Role.LEADER ? nowNs : raft.status().leaderHeardNs();
        for (int i = 0; i < raft.configuration().members().size(); i++) {
            final int id = raft.configuration().members().get(i).id();
            if (raft.term() != term || raft.leaderId() == 0 || !doubtedNs.containsKey(id)
                    || id != self && !transport.isReachable(id)
                    || problemOf(id) != MemberProblem.NONE) {
                doubtedNs.put(id, nowNs);
            }
        }
        term = raft.term();
    }

    /** Whether one leader has had time to find fault with a member, and has not. */
    private boolean isFine(final int id) {
        return leaderHeardNs - doubtedNs.get(id) > LOOK_INTERVAL_NS + raft.troubles().turnNs();
    }

    /** Returns the first few clear-text connections, members before clients. */
    private static List<ClearText> firstOf(final List<ClearText> clear) {
        return clear.stream().sorted(Comparator.comparing(other -> other.memberId() == 0))
                .limit(NAMED_MAX).toList();
    }

    /** Returns the current security status. */
    SecurityStatus status() {
        final List<ClearText> clear = transport.clearText();
        final List<Integer> unproved = raft.configuration().members().stream()
                .map(Configuration.Member::id)
                .filter(id -> id != self && transport.memberKey(id) == null
                        && clear.stream().noneMatch(other -> other.memberId() == id))
                .toList();
        return new SecurityStatus(keyring.members(), keyring.clients(),
                keyring.own().publicKey().toString(), clear.size(), firstOf(clear), unproved,
                keyring.refusal().orElse(""));
    }

    /**
     * Refuses a list of keys that would cost a member its majority. A voter counts if it is up and
     * the list has the key that it uses: a list with a voter's next key alone would cut it off as
     * well. Where that key is not known, any key of the voter counts.
     *
     * <p>A voter may return without its disk, which only a leader can tell. So the guard protects
     * the last confirmed majority, and each one that it has seen since. Otherwise a short outage
     * would let a refused list in, and so become a lasting one. The node's thread calls
     * {@link #update}; any thread may ask.
     *
     * <p>The guard relies on what this member has seen. The transport needs some seconds to report
     * that a voter is down. A member that has not reached a majority since its start counts all
     * voters, even those that are down. If several voters fail at once and leave no majority, it
     * still counts them all, and may accept a list that leaves out the one that returns first.
     */
    private static final class KeyListMajorityGuard {
        private final int self;
        private final PeerKey own;
        private final IntPredicate hasLostItsDisk;
        private final IntPredicate isFineForLeader;
        private volatile View view =
                new View(Configuration.EMPTY, new Int2ObjectHashMap<>(), List.of(Set.of()));
        private final IntHashSet away = new IntHashSet();            // at the last update
        private final IntHashSet unconfirmed = new IntHashSet();     // away, or only just back

        /**
         * The members, the key that each one has last proved, and for each protected majority the
         * members that were down.
         */
        private record View(Configuration members, Int2ObjectHashMap<TrustedKey> inUse,
                List<Set<Integer>> absences) {
        }

        KeyListMajorityGuard(final int self, final PeerKey own, final IntPredicate hasLostItsDisk,
                final IntPredicate isFineForLeader) {
            this.isFineForLeader = isFineForLeader;
            this.hasLostItsDisk = hasLostItsDisk;
            this.self = self;
            this.own = own;
        }

        /** Notes the members, their keys and who is down. Allocates only if that has changed. */
        void update(final Configuration members, final Transport transport) {
            if (isCurrent(members, transport)) {
                return;
            }
            final Int2ObjectHashMap<TrustedKey> inUse = new Int2ObjectHashMap<>();
            for (final Member member : members.members()) {
                final TrustedKey key = transport.memberKey(member.id());
                if (key != null) {
                    inUse.put(member.id(), key);
                }
            }
            refill(away, members, id -> isAway(id, transport));
            refill(unconfirmed, members, this::isUnconfirmed);
            final Set<Set<Integer>> absences = new LinkedHashSet<>(
                    isMajority(members, id -> !unconfirmed.contains(id))
                            ? List.of(Set.copyOf(unconfirmed)) : view.absences);
            if (isMajority(members, id -> !away.contains(id))) {
                absences.add(Set.copyOf(away));
            }
            view = new View(members, inUse, List.copyOf(absences));
        }

        private static void refill(final IntHashSet ids, final Configuration members,
                final IntPredicate filter) {
            final List<Integer> chosen =
                    members.members().stream().map(Member::id).filter(filter::test).toList();
            ids.clear();
            ids.addAll(chosen);
        }

        private boolean isAway(final int id, final Transport transport) {
            return id != self && !transport.isReachable(id) || hasLostItsDisk.test(id);
        }

        private boolean isUnconfirmed(final int id) {
            return away.contains(id) || unconfirmed.contains(id) && !isFineForLeader.test(id);
        }

        private boolean isCurrent(final Configuration members, final Transport transport) {
            final View known = view;
            boolean isCurrent = members.equals(known.members);
            for (int i = 0; isCurrent && i < members.members().size(); i++) {
                final int id = members.members().get(i).id();
                isCurrent = Objects.equals(transport.memberKey(id), known.inUse.get(id))
                        && isAway(id, transport) == away.contains(id)
                        && isUnconfirmed(id) == unconfirmed.contains(id);
            }
            return isCurrent;
        }

        /** Returns why {@code next} must not be used, and what to do; null if it may. */
        String objection(final KeyList current, final KeyList next) {
            final View known = view;
            return known.absences.stream()
                    .filter(down -> hasMajority(known, down, current)
                            && !hasMajority(known, down, next))
                    .findFirst().map(down -> reason(known, voters(known, down::contains), next))
                    .orElse(null);
        }

        private String reason(final View known, final List<Integer> down, final KeyList next) {
            return "would cost member " + self + " its majority, because the list lacks the keys"
                    + " that members " + voters(known, id -> !isListed(known, id, next)) + " use"
                    + (down.isEmpty() ? "; "
                            : ", while members " + down + " are down or have no vote, as far as"
                                    + " this member knows; bring them back first, and ")
                    + "keep each old key until its member runs with the new one";
        }

        private static List<Integer> voters(final View known, final IntPredicate filter) {
            return known.members.members().stream().filter(Member::isVoter).map(Member::id)
                    .filter(filter::test).toList();
        }

        private boolean hasMajority(final View known, final Set<Integer> down, final KeyList list) {
            return isMajority(known.members, id -> !down.contains(id) && isListed(known, id, list));
        }

        /**
         * Whether a majority counts; during a membership change, of both the old and new voters.
         */
        private static boolean isMajority(final Configuration members, final IntPredicate counts) {
            return isMajority(members, counts, Member::before)
                    && isMajority(members, counts, Member::after);
        }

        private static boolean isMajority(final Configuration members, final IntPredicate counts,
                final Function<Member, MemberRole> role) {
            final List<Member> voters = members.members().stream()
                    .filter(member -> role.apply(member) == MemberRole.VOTER).toList();
            return voters.isEmpty()
                    || 2 * voters.stream().mapToInt(Member::id).filter(counts).count()
                            > voters.size();
        }

        private boolean isListed(final View known, final int id, final KeyList list) {
            final TrustedKey proved = known.inUse.get(id);
            final PeerKey key = id == self ? own : proved == null ? null : proved.key();
            return list.ofMember(id).stream()
                    .anyMatch(line -> key == null || line.key().equals(key));
        }
    }
}
