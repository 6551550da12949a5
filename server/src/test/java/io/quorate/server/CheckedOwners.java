package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.locks.Condition;
import io.quorate.locks.Lock;
import io.quorate.locks.LockLostException;
import io.quorate.locks.Session;
import io.quorate.locks.SessionBuilder;
import io.quorate.locks.Store;
import io.quorate.locks.Term;
import io.quorate.typed.TypedClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Competes in one shard for a lock that moves all the time, and for a leadership that stays. */
final class CheckedOwners implements AutoCloseable {
    static final String LEADER_KEYS = CheckedKeys.PREFIX + "leader/";
    /** How long a leader works on after its term, so that a successor who is early gets caught. */
    private static final long WIND_DOWN_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private final int shard;
    private final String lockName;
    private final String leadership;
    private final Workers workers;
    private final GrantChecker grants;
    private final JournalChecker journal;
    private final List<Session> sessions = new CopyOnWriteArrayList<>();
    private final Set<Term> working = ConcurrentHashMap.newKeySet();
    private final Set<Long> endedByOperator = ConcurrentHashMap.newKeySet();
    private final Map<String, Session> leaderKeys = new ConcurrentHashMap<>();
    private volatile Term term;
    private volatile boolean isOutage;

    CheckedOwners(final int shard, final Workers workers, final GrantChecker grants,
            final JournalChecker journal) {
        this.shard = shard;
        lockName = CheckedKeys.keyIn(shard, "invoice");
        leadership = CheckedKeys.keyIn(shard, "scheduler");
        this.workers = workers;
        this.grants = grants;
        this.journal = journal;
        workers.expect(leadership);
    }

    /** Adds an owner of each kind. Without a listener, owners trust a dead cluster for longest. */
    void compete(final TypedClient client, final String owner, final boolean hasListener) {
        final Supplier<Session> opener = () -> {
            final SessionBuilder builder = Session.builder(client.untyped(), owner)
                    .timeout(JournalCluster.SESSION_TIMEOUT);
            final Session session = (hasListener ? builder : builder.withoutListener()).open();
            sessions.add(session);
            return session;
        };
        opener.get().lead(leadership, won -> workers.guard(leadership, () -> lead(client, won)));
        final AtomicReference<Session> session = new AtomicReference<>(opener.get());
        workers.repeat(lockName + " of " + owner, () -> {
            if (!session.get().isOpen()) {
                assertTrue(isOutage, "a healthy owner has lost " + session.get());
                session.set(opener.get());
            }
            lockOnce(client, session.get());
        });
    }

    private void lockOnce(final TypedClient client, final Session session)
            throws InterruptedException {
        try (Lock lock = session.lock(lockName)) {
            grants.onGrant(lock.condition(), lock::isHeld)
                    .ifPresent(former -> requireRefused(client, former));
            journal.append(client, lock.condition());
            Store.of(client.untyped()).put(lockName, "paid", lock.condition());
        } catch (final LockLostException e) {
            assertTrue(isOutage, "a healthy owner has lost its lock: " + e);
            throw e;
        }
    }

    private void lead(final TypedClient client, final Term won) {
        assertTrue(working.isEmpty() || isOutage, won + " began during the work of " + working);
        working.add(won);
        try {
            final long session = won.session().id();
            grants.onGrant(won.condition(), won::isValid)
                    .ifPresent(former -> requireRefused(client, former));
            won.session().put(keyOf(won), Long.toString(session));
            leaderKeys.put(keyOf(won), won.session());
            term = won;
            while (won.isValid()) {
                workers.step(leadership, () -> journal.append(client, won.condition()));
            }
            assertTrue(isOutage || endedByOperator.contains(session), won + " ended for no reason");
            final long endNs = System.nanoTime() + (isOutage ? 0 : WIND_DOWN_NS);
            Eventually.until("the end of the work",
                    () -> !Thread.interrupted() && System.nanoTime() - endNs >= 0);
        } finally {
            working.remove(won);
        }
    }

    /** The key that the leader of that term puts. */
    String keyOf(final Term won) {
        return CheckedKeys.keyIn(shard, LEADER_KEYS + won.token());
    }

    /** Writes as a former holder would after a pause. */
    void requireRefused(final TypedClient client, final Condition former) {
        requireRefused(former, () -> journal.append(client, former));
        requireRefused(former,
                () -> Store.of(client.untyped()).put(CheckedKeys.counterIn(shard), "-1", former));
    }

    private static void requireRefused(final Condition former, final Runnable write) {
        try {
            write.run();
        } catch (final LockLostException expected) {
            return;
        }
        throw new AssertionError("a former holder's write was taken: " + former);
    }

    /** The keys of terms whose sessions are open. A session can outlast its term in an outage. */
    List<String> expectedLeaderKeys() {
        return leaderKeys.keySet().stream().filter(key -> leaderKeys.get(key).isOpen()).sorted()
                .toList();
    }

    /** The latest term of the leadership. */
    Term term() {
        return term;
    }

    void expectEndOf(final long session) {
        endedByOperator.add(session);
    }

    /** Says whether all members may be down. Only then may owners lose what nobody has ended. */
    void setOutage(final boolean isOn) {
        isOutage = isOn;
    }

    @Override
    public void close() {
        sessions.forEach(Session::close);
    }
}
