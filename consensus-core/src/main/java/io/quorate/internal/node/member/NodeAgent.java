package io.quorate.internal.node.member;

import io.quorate.internal.node.addresses.PeerAddresses;
import io.quorate.internal.node.admin.AdminRequestHandler;
import io.quorate.internal.node.health.HealthyLeaderPolicy;
import io.quorate.internal.node.health.MemberReporter;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.requests.RequestPipeline;
import io.quorate.internal.node.snapshots.ApplyPipeline;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.status.MetricsSampler;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.Explanation;
import io.quorate.node.MembershipView;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.node.ReadLevel;
import io.quorate.node.Submitter;
import io.quorate.port.StorageException;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.TransferOutcome;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

/**
 * A member without a thread, from the creation of its parts to their end. Each call of
 * {@link #doWork} runs one {@link DutyCycle}. It has no file or clock of its own either, so the
 * simulator runs the same object in virtual time. {@link io.quorate.node.RaftNode} documents the
 * calls that it offers to applications.
 *
 * <p>One thread calls all methods but those for any thread. An exception in a cycle stops the
 * member for good, as a stopped member is safe.
 */
public final class NodeAgent implements Agent, Loan.Member {
    private final Loan loan = new Loan(this);
    private final NodeDescription node;
    private final Raft raft;
    private final PeerAddresses addresses;
    private final RequestPipeline requests;
    private final ApplyPipeline apply;
    private final MemberReporter reporter;
    private final AdminRequestHandler admin;
    private final DutyCycle cycle;
    private final Runnable endKeyWatch;
    private volatile boolean isAskedToStop;
    private volatile Throwable failure;

    /**
     * Builds each part from finished ones, in the order in which they depend on each other.
     *
     * @throws IllegalStateException if entries are missing between the newest snapshot and the log
     */
    public NodeAgent(final NodeDescription node) {
        this.node = node;
        final long nowNs = node.clocks.monotonic().nanoTime();
        raft = new Raft(node.config, node.storage, nowNs);
        raft.watchPieces(node.transport::piecesFrom);
        addresses = new PeerAddresses(node.config, raft, node.storage.votes().identity(),
                node.transport, node.links, node.peers, nowNs);
        requests = new RequestPipeline(node, raft, loan);
        apply = new ApplyPipeline(node, raft, requests);
        final HealthyLeaderPolicy health =
                new HealthyLeaderPolicy(node, raft, this::explain, nowNs);
        reporter = new MemberReporter(node, raft, requests, apply, health, addresses, nowNs);
        admin = new AdminRequestHandler(node, raft, requests, apply, addresses, reporter, nowNs);
        cycle = new DutyCycle(node, raft, requests, apply, health, addresses, reporter, admin);
        endKeyWatch = node.keyring.watch(requests.authorizer::objection);
    }

    // ---- the member's own thread ----------------------------------------------------------------

    /**
     * Runs one duty cycle: reads all input, then sends everything that is due, once.
     *
     * @return how much was done; 0 lets the caller idle
     * @throws AgentTerminationException when the member has stopped, with the reason as its cause
     */
    @Override
    public int doWork() {
        if (isStopped() || isAskedToStop) {
            throw new AgentTerminationException(failure);
        }
        try {
            return cycle.run();
        } catch (final Loan.Stopped duringCall) {
            throw new AgentTerminationException(failure);
        } catch (final Throwable thrown) {
            final Throwable reason = explained(thrown);
            fail(reason);
            throw new AgentTerminationException(reason);
        }
    }

    /** The JVM reports a fault in a mapped file late, and names neither file nor cause. */
    private static Throwable explained(final Throwable thrown) {
        return thrown instanceof InternalError && thrown.toString().contains("unsafe memory access")
                ? new StorageException("cannot use a page of a mapped file, because the disk is"
                        + " full or faulty; free some space or check the disk, and start this"
                        + " member again", thrown)
                : thrown;
    }

    /** Returns the cycle, which knows when it must run next. */
    public DutyCycle cycle() {
        return cycle;
    }

    /** Explains why the cluster makes no progress. */
    public Explanation explain() {
        return admin.explanation();
    }

    /** The Raft core, to be inspected. */
    public Raft raft() {
        return raft;
    }

    /** The table of sessions, to be inspected. */
    public SessionTable sessions() {
        return requests.sessions;
    }

    /** The last entry that was applied to the state machine. */
    public long appliedIndex() {
        return apply.applier.appliedIndex();
    }

    /** Stops the member for good, and records {@code reason} unless it has failed before. */
    void fail(final Throwable reason) {
        noteFailure(reason);
        stop();
        apply.stop(reason);
    }

    private void noteFailure(final Throwable reason) {
        if (failure == null) {
            failure = reason;
        }
    }

    /** Stops the member for good and silently, as a crash would. All files stay open. */
    public void stop() {
        loan.onStopped();
        try {
            reporter.publishNoLeader();       // first, so that nobody sees a stopped leader
        } finally {
            requests.submitters.stop();
            requests.admission.stop();
            admin.mailbox().stop();
            requests.barriers.stop();
            loan.completeFutures();
        }
        node.counters.values().set(NodeCounter.STOPPED, 1);
        node.counters.publish();
    }

    /** Stops the member if it still runs. Closes the state machine first, and the storage last. */
    @Override
    public void onClose() {
        stop();
        endKeyWatch.run();
        try (var _ = node.storage; var _ = node.counters; var _ = node.transport;
                var _ = node.links; var _ = node.probe; var _ = node.executions) {
            apply.close();
        } catch (final RuntimeException e) {
            fail(e);
            throw e;
        }
    }

    // ---- the stand-in, during a slow call of the state machine ----------------------------------

    @Override
    public int runWhileLent(final long turnNs) {
        return cycle.runWhileLent(turnNs);
    }

    @Override
    public void stopWhileLent(final Throwable reason) {
        if (reason != null) {
            noteFailure(reason);
        } else if (loan.standIn().isCallOf(loan)) {
            node.log.warn("has stopped, and will close its files when its state machine returns:"
                    + " it " + reporter.slowCall());
        }
        stop();
    }

    // ---- any thread -----------------------------------------------------------------------------

    public Submitter submitter(final int window) {
        return new Submitter(requests.submitters, window);
    }

    public CompletableFuture<Long> whenReadable(final ReadLevel level) {
        final CompletableFuture<Long> barrier = requests.barriers.post(level);
        final Runnable waker = requests.submitters.waker();
        if (waker != null) {
            waker.run();
        }
        return loan.onOwnThread(barrier);
    }

    public void takeSnapshot() {
        apply.snapshots.ask();
    }

    public CompletableFuture<ChangeAnswer> change(final MembershipChange change) {
        return loan.onOwnThread(admin.change(change));
    }

    public CompletableFuture<TransferOutcome> transfer(final int toId) {
        return loan.onOwnThread(admin.transfer(toId));
    }

    public CompletableFuture<Void> found(final Set<Integer> without) {
        return loan.onOwnThread(admin.found(without));
    }

    public CompletableFuture<Void> upgrade() {
        return loan.onOwnThread(admin.upgrade());
    }

    /** Asks the next cycle for an explanation, which is null if the member has stopped. */
    public CompletableFuture<Explanation> askForExplanation() {
        return admin.explain();
    }

    /** Makes the next duty cycle throw, which stops the member. */
    void askToStop() {
        isAskedToStop = true;
    }

    public MembershipView membership() {
        return addresses.view();
    }

    public NodeCounters counters() {
        return node.counters;
    }

    public MetricsSampler sampler() {
        return apply.sampler;
    }

    /** Returns what lends the member during calls of its state machine. */
    public Loan loan() {
        return loan;
    }

    /** Why the member stopped; null while it runs, or if it was closed normally. */
    public Throwable failure() {
        return failure;
    }

    public boolean isStopped() {
        return requests.submitters.isStopped();
    }

    @Override
    public String roleName() {
        return "quorate-" + node.config.clusterId() + "-" + node.config.self();
    }
}
