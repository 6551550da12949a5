package io.quorate.locks;

import static io.quorate.locks.LockRules.LEADERSHIP;
import static io.quorate.locks.LockRules.LOCK;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.node.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * One life of a service that competes to lead, and takes a lock again and again. It writes under
 * both conditions, also after it should have stopped, as code does that runs on after a pause.
 */
final class SimulatedOwner implements LeadershipCampaign.Callbacks {
    final SimulatedProcess process;
    private final SimulatedWorld world;
    private final LockRules rules;
    private final String name;
    private final CoordinatorConnection connection;
    private final List<SessionKeepAlive> leases = new ArrayList<>();
    private SessionKeepAlive lease;
    private Term term;                                   // null unless its callback runs
    private LockRequest claim;                           // its newest one for the lock
    private Runnable onReturned;
    private boolean isInterrupted;
    private int writes;

    SimulatedOwner(final SimulatedWorld world, final String name, final Hole hole) {
        this.world = world;
        this.name = name;
        rules = world.rules;
        process = new SimulatedProcess(world);
        connection = hole.connection(process);
        lease = hole.lease(connection, CoordinatorRequest.of(Opcode.OPEN)
                .withName(name)
                .withMs(world.random.nextInt(1_000, 4_000)));
        leases.add(lease);
        lease.open(() -> {
            new LeadershipCampaign(new SessionSuccession(lease, id -> {}), LEADERSHIP,
                    hole.callbacks(this)).start();
            lock();
        });
    }

    CoordinatorConnection connection() {
        return connection;
    }

    /** A request about each of the sessions that it has used for the lock. */
    List<CoordinatorRequest> requestsAbout(final Opcode op) {
        return leases.stream().map(each -> each.request(op)).toList();
    }

    void step() {
        process.step();
        if (process.isRunning() && term != null && !isInterrupted) {
            rules.onLeading(name, term.token(), process.runningNs());
        }
    }

    /** Whether the process runs, and would find its lock or leadership valid now. */
    boolean holds(final String lock) {
        return process.isRunning() && (lock.equals(LOCK) ? claim != null && claim.isHeld()
                : term != null && term.isValid());
    }

    // ---- the lock -------------------------------------------------------------------------------

    private void lock() {
        if (!lease.isAlive()) {
            lease = lease.successor();
            leases.add(lease);
            lease.open(this::lock);
            return;
        }
        final LockRequest next = new LockRequest(lease, LOCK);
        claim = next;
        next.request(world.random.nextInt(5) == 0 ? Opcode.TRY_LOCK
                : Opcode.LOCK, () -> {
                    if (next.token() != 0) {
                        rules.onGranted(LOCK, name, next.token());
                        work(next, world.random.nextInt(6));
                    } else {
                        connection.after(world.someMs(0, 100), this::lock);
                    }
                });
        connection.after(world.someMs(0, 4_000), () -> {         // as tryLock with a timeout
            if (next.token() == 0 && !next.isReleased()) {
                next.release(() -> {});
                lock();
            }
        });
    }

    private void work(final LockRequest held, final int stepsLeft) {
        if (held.isHeld()) {
            rules.onBelieved(LOCK, name, held.token());
        }
        write(new Condition(LOCK, held.token()));
        if (stepsLeft > 0) {
            connection.after(world.someMs(0, 100), () -> work(held, stepsLeft - 1));
        } else {
            held.release(() -> {});
            rules.onReleased(held.token());
            connection.after(world.someMs(0, 100), this::lock);
        }
    }

    private void write(final Condition condition) {
        final String key = "k/" + world.random.nextInt(10);
        final String value = name + "#" + writes++ + " ".repeat(150);
        process.client.submit(condition.guard(Store.putOf(key, value.getBytes(UTF_8))).encode(),
                reply -> {
                    if (reply.outcome() == Outcome.COMMITTED && CoordinatorResponse
                            .decode(reply.bytes()).status() == ResponseStatus.OK) {
                        rules.onAcknowledged(key + value);
                    }
                });
    }

    // ---- leadership -----------------------------------------------------------------------------

    @Override
    public void start(final LockRequest next, final Runnable returned) {
        rules.require(term == null, "a term begins when the last callback has returned", name);
        rules.onGranted(LEADERSHIP, name, next.token());
        term = new Term(next, null);
        onReturned = returned;
        isInterrupted = false;
        lead();
    }

    private void lead() {
        write(term.condition());
        if (world.random.nextInt(20) == 0) {             // it is slow to heed an interrupt
            rules.onReleased(term.token());
            term = null;
            onReturned.run();
        } else {
            connection.after(world.someMs(50, 150), this::lead);
        }
    }

    @Override
    public void interrupt() {
        isInterrupted = true;
    }
}
