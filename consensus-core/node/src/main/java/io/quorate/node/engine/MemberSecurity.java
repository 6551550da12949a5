package io.quorate.node.engine;

import io.quorate.node.NodeCounter;
import io.quorate.node.status.CounterValues;
import io.quorate.port.Transport;
import io.quorate.raft.Configuration;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.security.ClearText;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityStatus;
import io.quorate.wire.MemberProblem;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.NanoClock;

/**
 * The security of a member with keys while it runs. It keeps the list up to date, counts and warns
 * of connections in clear text, and tells its {@link SecurityStatus}. For the node's thread.
 *
 * <p>The transport authenticates, and tells the key behind each connection. A member with
 * {@code security = off} creates none of this.
 */
public final class MemberSecurity implements AutoCloseable {
    private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long WARNING_INTERVAL_NS = TimeUnit.HOURS.toNanos(1);
    /** Of so many connections in clear text, a status or a warning names each. */
    private static final int NAMED_MAX = 16;

    private final Keyring keyring;
    private final int self;
    private final Raft raft;
    private final Transport transport;
    private final CounterValues counters;
    private final BiConsumer<Level, String> log;
    private final AccessControl access;
    private final KeyListMajorityGuard guard;
    private final Runnable endWatch;
    private final Long2LongHashMap doubtedNs = new Long2LongHashMap(Long.MIN_VALUE);     // by id
    private long term;
    private long leaderHeardNs;
    private long lookDueNs;
    private long warningDueNs;

    /**
     * Begins to watch the list of keys.
     *
     * @param log must not block; a text continues the member's name
     */
    public MemberSecurity(final Keyring keyring, final int self, final Raft raft,
            final Transport transport, final CounterValues counters, final NanoClock clock,
            final BiConsumer<Level, String> log) {
        this.keyring = keyring;
        this.self = self;
        this.raft = raft;
        this.transport = transport;
        this.counters = counters;
        this.log = log;
        access = new AccessControl(keyring, transport, counters, clock, log);
        guard = new KeyListMajorityGuard(self, keyring.own().publicKey(),
                id -> raft.troubles().of(id) == MemberProblem.DISPLACED, this::isFine);
        guard.update(raft.configuration(), transport);
        lookDueNs = clock.nanoTime();
        warningDueNs = lookDueNs;
        endWatch = keyring.watch(guard);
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
        guard.update(raft.configuration(), transport);
        final List<ClearText> clear = transport.clearText();
        counters.set(NodeCounter.CLEAR_TEXT, clear.size());
        counters.set(NodeCounter.KEY_LISTS_REFUSED, keyring.refusals());
        counters.set(NodeCounter.KEY_LIST_OUTDATED, keyring.refusal().isPresent() ? 1 : 0);
        if (!clear.isEmpty() && nowNs - warningDueNs >= 0) {
            warningDueNs = nowNs + WARNING_INTERVAL_NS;
            log.accept(Level.WARNING, "talks in clear text, which anybody can read and forge, with "
                    + firstOf(clear).stream().map(ClearText::toString)
                            .collect(Collectors.joining(", "))
                    + (clear.size() > NAMED_MAX ? " and " + (clear.size() - NAMED_MAX) + " more"
                            : "") + "; see docs/SECURITY.md");
        }
    }

    /** Notes the members for which no leader vouches now. A new leader knows nothing yet. */
    private void noteDoubts(final long nowNs) {
        leaderHeardNs = raft.role() == Role.LEADER ? nowNs : raft.status().leaderHeardNs();
        for (int i = 0; i < raft.configuration().members().size(); i++) {
            final int id = raft.configuration().members().get(i).id();
            if (raft.term() != term || raft.leaderId() == 0 || !doubtedNs.containsKey(id)
                    || id != self && !transport.isReachable(id)
                    || raft.troubles().of(id) != MemberProblem.NONE) {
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

    /** Stops watching the list of keys for changes. Idempotent. */
    @Override
    public void close() {
        endWatch.run();
    }
}
