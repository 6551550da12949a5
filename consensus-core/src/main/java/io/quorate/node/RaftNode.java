package io.quorate.node;

import static java.util.stream.Collectors.toSet;

import io.quorate.internal.node.member.MemberThread;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.member.NodeLauncher;
import io.quorate.internal.node.member.NodeRunner;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.internal.waits.GuardedFuture;
import io.quorate.port.StateMachine;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.ErrorHandler;

/**
 * A member of a cluster, embedded in this process.
 *
 * <p>By default it runs on a thread of its own. With {@link Threading#INLINE} it runs in the
 * caller's loop, by {@link #doWork}. All other methods may be called from any thread. A node that
 * fails stops for good, and {@link #failure} tells why.
 *
 * <p>The thread that runs the node also calls its state machine and completes its futures. If that
 * thread waits for a call that needs this member, the wait throws an {@link IllegalStateException}.
 * During a slow call of the state machine, a second thread keeps the member in its cluster.
 * The futures of this class then complete only after that call.
 */
public final class RaftNode implements AutoCloseable {
    private static final long HURRIED_TRANSFER_NS = 500_000_000;
    private static final long LOOK_AGAIN_MS = 50;

    private final NodeAgent agent;
    private final NodeCounters counters;
    private final NodeRunner runner;
    private final NodeMetrics metrics;
    private final long transferNsMax;
    private final long electionNs;
    private final boolean hasSystemClock;

    private RaftNode(final NodeConfig config, final NodeParts parts, final NodeRunner runner) {
        electionNs = config.timing().electionTimeoutNsMax();
        hasSystemClock = parts.clocks().monotonic().equals(Clocks.system().monotonic());
        this.runner = runner;
        agent = runner.agent();
        counters = agent.counters();
        metrics = new NodeMetrics(parts.groupOf(config), config.memberId(), counters,
                agent.sampler());
        transferNsMax = 2 * config.timing().electionTimeoutNsMin();
    }

    /** Starts a member. If it fails later, the failure is logged by {@link System.Logger}. */
    public static RaftNode launch(final NodeConfig config, final StateMachine stateMachine) {
        return launch(config, stateMachine, NodeParts.standard());
    }

    /** Starts a member with parts of the application's own. A later failure is logged. */
    public static RaftNode launch(final NodeConfig config, final StateMachine stateMachine,
            final NodeParts parts) {
        return launch(config, stateMachine, parts, failure -> System
                .getLogger(RaftNode.class.getName()).log(Level.ERROR, "member " + config.memberId()
                        + " of " + parts.groupOf(config) + " has stopped", failure));
    }

    /** Starts a member with the parts that the configuration names, and a failure handler. */
    public static RaftNode launch(final NodeConfig config, final StateMachine stateMachine,
            final ErrorHandler onFailure) {
        return launch(config, stateMachine, NodeParts.standard(), onFailure);
    }

    /**
     * Starts a member. It first applies the committed entries of its log, then takes part in the
     * cluster. An interrupt of the caller stays set, and does not harm the start. If its log or
     * snapshot is damaged, it waits up to twenty election timeouts for a leader that can repair it.
     *
     * @param stateMachine called by the node's thread alone. If it is a
     *                     {@link io.quorate.port.CloseableStateMachine} the node closes it, also if
     *                     this call fails
     * @param onFailure    called by the node's thread with the reason why the node stopped, before
     *                     its files are closed; it may end the process by {@link System#exit}
     * @throws ConfigException                    if storage or transport are not found, or the log
     *                                            belongs to other members
     * @throws io.quorate.port.StorageException   if another member uses the directory, or it is
     *                                            damaged and cannot be repaired
     * @throws io.quorate.port.TransportException if the address cannot be used
     * @throws IllegalStateException              if the JVM lacks a flag; the message names it
     */
    public static RaftNode launch(final NodeConfig config, final StateMachine stateMachine,
            final NodeParts parts, final ErrorHandler onFailure) {
        return new RaftNode(config, parts,
                NodeLauncher.launch(config, parts, stateMachine, onFailure))
                .announceTo(stateMachine.ability(LaunchListener.class));
    }

    private RaftNode announceTo(final LaunchListener listener) {
        try {
            if (listener != null && runner.isInline()) {
                thread().runBeforeLoop(() -> listener.onLaunched(this));
            } else if (listener != null) {
                listener.onLaunched(this);
            }
            return this;
        } catch (final RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /**
     * Runs one duty cycle of a node that is {@link Threading#INLINE}, on the thread that owns it.
     * An interrupt of that thread stays set and does not harm the node.
     *
     * @return how much was done; 0 lets the caller idle, and is returned forever once the node has
     *         stopped
     */
    public int doWork() {
        if (!runner.isInline()) {
            throw new IllegalStateException("this node runs on its own thread; launch it with"
                    + " threading = inline to run it in your own loop");
        }
        return runner.doWork();
    }

    /**
     * Returns how long an inline node's thread may sleep after {@link #doWork} has returned 0. A
     * message or the {@linkplain #wakeBy waker} must end the sleep early. A disk error found here
     * stops the node.
     *
     * @return nanoseconds; 0 or less if the node must not wait
     */
    public long idleNs() {
        return runner.idleNs();
    }

    /**
     * Sets the action that wakes the idle thread of an inline node. It runs on any thread, after a
     * command was submitted, a sync of the log has finished or a peer's process has ended. Call it
     * before the first submitter is created.
     */
    public void wakeBy(final Runnable waker) {
        agent.cycle().wakeBy(waker);
    }

    /**
     * Creates a submitter, for one thread at a time.
     *
     * @param window how many of its commands may be unanswered at a time; at least 1. Each reserves
     *               up to 6 KiB, less if the total would exceed 32 MiB. Long replies get extra
     *               memory on demand
     */
    public Submitter submitter(final int window) {
        return agent.submitter(window);
    }

    /**
     * Creates a caller, which submits a command and waits for the reply. It is easier to use than a
     * {@link Submitter}, and slower. An inline node has none.
     */
    public Caller caller() {
        if (runner.isInline()) {
            throw new IllegalStateException("an inline node has no Caller, because no thread would"
                    + " run the node during a blocking call; use a submitter, or launch it with"
                    + " threading = thread-per-node");
        }
        return new Caller(agent.submitter(Caller.WINDOW), thread());
    }

    /**
     * Returns the record of which thread runs this node.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public MemberThread thread() {
        return runner.thread();
    }

    /**
     * Returns what lends this node during calls of its state machine.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public Loan loan() {
        return agent.loan();
    }

    /**
     * Returns a future that completes when this member's state may be read at that level. Other
     * threads can then query the state machine's own database, and hold up no command. For a
     * {@link io.quorate.port.PersistentStateMachine} it completes only after the checkpoint of that
     * state was offered. A change of leader only delays it.
     *
     * @return the last entry that the state includes. The node's thread completes it, so wait for
     *         it on your own thread, or continue with {@code thenApplyAsync}. It fails with an
     *         {@link IllegalStateException} if the node stops, or has no leader for 30 seconds
     */
    public CompletableFuture<Long> whenReadable(final ReadLevel level) {
        return GuardedFuture.of(agent.whenReadable(Objects.requireNonNull(level)), thread());
    }

    /** Whether this member can serve requests; {@link #whyNotReady} has the conditions. */
    public boolean isReady() {
        return whyNotReady().isEmpty();
    }

    /**
     * Returns why this member cannot serve requests, or nothing if it can. It is ready if its own
     * thread has run within the election timeout, it knows a leader, and it has applied what the
     * cluster had committed when it started or loaded a snapshot. This call never waits.
     */
    public Optional<String> whyNotReady() {
        final long cycleNs = lastCycleNs();
        final long ageNs = hasSystemClock ? System.nanoTime() - cycleNs : loan().standIn().lateNs();
        return Optional.ofNullable(!isRunning() ? "the member has stopped"
                : ageNs > electionNs ? "the member's loop has not run for "
                        + TimeUnit.NANOSECONDS.toMillis(ageNs) + " ms"
                : counters.get(NodeCounter.DIVERGENCE) == 3 ? Health.DIVERGED.toString()
                : leaderId() == 0 ? "no leader is known"
                : counters.get(NodeCounter.REPAIRING) == 1 ? "the member is repairing its log"
                : agent.cycle().hasCaughtUp() ? null
                : "the member has not caught up since it started");
    }

    /** Whether the node hangs in a call, and no thread may stand in and keep its counters true. */
    private boolean isSilent() {
        return !loan().standIn().mayTake() && loan().standIn().lateNs() > electionNs;
    }

    /** Requests a snapshot of the applied state as soon as possible. */
    public void takeSnapshot() {
        agent.takeSnapshot();
    }

    /** The members as this node knows them. Begin a change with its {@code change()}. */
    public MembershipView membership() {
        return agent.membership();
    }

    /**
     * Changes the members, if this node leads. The future completes when the change has ended, on
     * the node's thread, which must not be blocked. An inline node must be run meanwhile.
     */
    public CompletableFuture<ChangeAnswer> change(final MembershipChange change) {
        return GuardedFuture.of(agent.change(change), thread());
    }

    /**
     * Transfers leadership, if this node leads. Commands are refused meanwhile, to be tried again;
     * none is lost.
     *
     * @param toId the voter that is to lead; 0 for the best one
     * @return completed by the node's thread within twice the shortest election timeout; completed
     *         exceptionally if the transfer was refused, with the reason in the message
     */
    public CompletableFuture<TransferOutcome> transfer(final int toId) {
        return GuardedFuture.of(agent.transfer(toId), thread());
    }

    /**
     * Founds a new cluster. Call it once in the cluster's life, on one voter, when all listed
     * members run. Each must answer that it is empty and lists the same members.
     *
     * @return completed by the node's thread once the first entry is committed; or exceptionally,
     *         with the reason, if a member has a log, lists others, or stays silent for five
     *         election timeouts and at least ten seconds. If a leader was elected, it waits at most
     *         twenty of the longest election timeouts for that commit, which may still follow after
     *         a failure. An inline node must be run meanwhile
     */
    public CompletableFuture<Void> found() {
        return foundWithout();
    }

    /**
     * Like {@link #found}, but these members need not answer, as long as a majority of the voters
     * does. <b>They must never have held data of this cluster</b>, or there will be two clusters.
     */
    public CompletableFuture<Void> foundWithout(final int... memberIds) {
        return GuardedFuture.of(agent.found(IntStream.of(memberIds).boxed().collect(toSet())),
                thread());
    }

    /**
     * Switches the cluster to the formats of this build, if this node leads.
     * <b>No member can go back to an old build afterwards.</b> New clusters need no upgrade.
     * {@link MemberStatus#formats} tells whether one is due.
     *
     * @return completed by the node's thread once the upgrade is committed, at once if it is
     *         already; or exceptionally, with a message that names the leader, or each member that
     *         runs an old build or does not answer. If this node stops or is deposed midway, the
     *         message says that the upgrade may still take effect. An inline node must be run
     *         meanwhile
     */
    public CompletableFuture<Void> upgrade() {
        return GuardedFuture.of(agent.upgrade(), thread());
    }

    /** The role of this node; {@link Role#FOLLOWER} once it has stopped. */
    public Role role() {
        return isSilent() ? Role.FOLLOWER : counters.role();
    }

    /** The leader as far as this node knows; 0 if it knows none, or has stopped. */
    public int leaderId() {
        return isSilent() ? 0 : (int) counters.get(NodeCounter.LEADER);
    }

    /**
     * The health of the cluster as its leader sees it; {@link ClusterHealth#RED} once this node has
     * failed or was closed.
     */
    public ClusterHealth clusterHealth() {
        return isSilent() ? ClusterHealth.RED : counters.clusterHealth();
    }

    /**
     * Explains why there is no leader, or what delays commits, reads or a change of members. For an
     * inline node, call it on the thread that runs the node. Otherwise any thread may call it, and
     * waits for one duty cycle. It also names a slow call that the state machine is in.
     * Allocates, also on the node's thread.
     */
    public Explanation explain() {
        final Explanation explanation = agent.isStopped() ? null
                : runner.isInline() || thread().isCurrent() ? explainHere() : awaitExplanation();
        return explanation != null ? explanation
                : Explanation.ofStopped(agent.raft().role(), failure());
    }

    private Explanation explainHere() {
        final Explanation duringCall = loan().duringCall(agent::explain);
        return duringCall != null ? duringCall : agent.explain();
    }

    private Explanation awaitExplanation() {
        final CompletableFuture<Explanation> asked = agent.askForExplanation();
        while (!asked.isDone()) {
            final String call = isSilent() ? loan().duringCall(() -> loan().describeCall(0)) : null;
            if (call != null) {
                return Explanation.ofSilent(call);
            }
            asked.copy().completeOnTimeout(null, LOOK_AGAIN_MS, TimeUnit.MILLISECONDS).join();
        }
        return asked.join();
    }

    /** The node's counters: role, positions, refused requests, dropped messages. */
    public NodeCounters counters() {
        return counters;
    }

    /**
     * Returns the node's metrics, with names, units and descriptions. The first call starts the
     * measuring of times, bytes and follower lag, which costs two clock readings for each batch.
     */
    public NodeMetrics metrics() {
        agent.sampler().turnOn();
        return metrics;
    }

    /** Returns whether the node is running; false once it has failed or was closed. */
    public boolean isRunning() {
        return !agent.isStopped();
    }

    /**
     * When the newest duty cycle began, by {@link System#nanoTime} unless the node was given other
     * {@link Clocks}. An idle node runs many cycles a second, so an old value means that it hangs.
     */
    public long lastCycleNs() {
        return agent.cycle().lastCycleNs();
    }

    /** Why the node stopped; null while it runs, or if it was closed normally. */
    public Throwable failure() {
        return agent.failure();
    }

    /**
     * Transfers leadership before closing, so that the others need not detect the loss of their
     * leader. If no member takes over in time, they will elect one.
     */
    private void transferLeadership(final long timeoutNs) {
        if (role() == Role.LEADER && !runner.isInline() && !thread().isCurrent()) {
            transfer(0).exceptionally(refusal -> null)
                    .completeOnTimeout(null, timeoutNs, TimeUnit.NANOSECONDS).join();
        }
    }

    /**
     * Stops the node, closes its transport and storage, and waits until that is done. A leader with
     * its own thread first transfers leadership if it can. Idempotent. Close an inline node on the
     * thread that runs it. A shutdown hook may call this, even if the node's thread has called
     * {@link System#exit}. If the caller is interrupted, the interrupt stays set and the transfer
     * gets only half a second. Called from within a duty cycle, as by the state machine, it returns
     * at once, and the node closes after that cycle. If a call of the state machine goes on for
     * five more seconds, it stops the node and returns; the files close when that call returns.
     */
    @Override
    public void close() {
        final long transferNs = Thread.currentThread().isInterrupted()
                ? Math.min(transferNsMax, HURRIED_TRANSFER_NS) : transferNsMax;
        Uninterrupted.run(() -> {
            transferLeadership(transferNs);
            runner.close();
        });
    }
}
