package io.quorate.client;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.calls.CallKind;
import io.quorate.internal.calls.ClientCalls;
import io.quorate.internal.node.status.ExtendedStatusCodec;
import io.quorate.internal.waits.GuardedFuture;
import io.quorate.node.ConfigException;
import io.quorate.node.Connectable;
import io.quorate.node.Explanation;
import io.quorate.node.LocalCluster;
import io.quorate.node.MemberStatus;
import io.quorate.node.MembershipView;
import io.quorate.node.Outcome;
import io.quorate.node.ProcessReport;
import io.quorate.node.RaftNode;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.RefusalReason;
import io.quorate.security.SecurityStatus;
import io.quorate.wire.Message;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A client of a cluster. It finds the leader, keeps a session, and resends what was lost, so that
 * each command is executed once. If it cannot find out whether a command was executed, the call
 * ends as {@link Outcome#INDETERMINATE}. The commands of one client are executed in the order in
 * which they were submitted.
 * <pre>
 *   ClusterConfig cluster = ClusterConfig.of(1, "alpha:9001", "beta:9001", "gamma:9001");
 *   try (QuorateClient client = QuorateClient.connect(cluster)) {
 *       client.submit(KeyValue.put("key", "value")).join();
 *   }
 * </pre>
 * Each call copies its command or query, so you may reuse the array at once.
 *
 * <p>Any thread may call it. The client's own thread does the work and completes the calls. A
 * client that was connected {@link ClientBuilder#inline inline} has none: its owner runs
 * {@link #doWork}.
 *
 * <p>A wait for a future throws an {@link IllegalStateException} on the thread that runs the
 * client, and on the thread of a member that the call needs, such as the leader. The call itself
 * goes on.
 *
 * <p>A wait in a state machine also throws on a follower that the call cannot finish without, as in
 * a cluster of two. Any other follower logs a warning and waits, and executes nothing meanwhile. A
 * wait between two calls of {@code doWork} throws after 2 seconds, unless another thread has taken
 * over the loop by then. These waits are not detected, so they block:
 * <ul>
 * <li>on a future from {@code allOf}, {@code anyOf} or {@code minimalCompletionStage};
 * <li>on a latch of your own, which a callback should release;
 * <li>on a future that combines a finished call with a second call, by any method other than
 *     {@code thenCompose};
 * <li>in a callback, if the executor for callbacks has only one thread.
 * </ul>
 */
public final class QuorateClient implements AutoCloseable {
    private static final byte[] NOTHING = {};

    private final ClientAgent agent;
    private final Duration responseTimeout;

    QuorateClient(final ClientAgent agent, final Duration responseTimeout) {
        this.agent = agent;
        this.responseTimeout = responseTimeout;
    }

    /**
     * Returns how long, in nanoseconds, the calling thread may wait after {@link #doWork} has
     * returned 0. A message or the {@linkplain #wakeBy waker} must end the wait early.
     */
    public long idleNs() {
        return agent.idleNs();
    }

    /** Returns a builder for a network client of the cluster with that id. */
    public static ClientBuilder builder(final long clusterId) {
        return new ClientBuilder(clusterId);
    }

    /**
     * Starts to set up a client with the members, transport, link and keys of that configuration.
     *
     * @throws ConfigException if the cluster has shards
     */
    public static ClientBuilder builder(final Connectable cluster) {
        return ClientBuilder.of(cluster.client());
    }

    /** Connects to that cluster over the network, as {@link ClientBuilder#connect()} does. */
    public static QuorateClient connect(final Connectable cluster) {
        return builder(cluster).connect();
    }

    /** Connects to a cluster in this process. */
    public static QuorateClient of(final LocalCluster cluster) {
        final Map<Integer, RaftNode> nodes = new HashMap<>();
        for (int id = 1; id <= cluster.size(); id++) {
            nodes.put(id, cluster.node(id));
        }
        return new ClientBuilder(1).connect(nodes);
    }

    // ---- calls ----------------------------------------------------------------------------------

    /**
     * Executes a command once.
     *
     * @return the state machine's reply; or, as the cause of a failure, a {@link ClientException}.
     *         What depends on it runs on the client's own thread, unless
     *         {@link ClientBuilder#callbacks} names another executor. It may make further calls,
     *         but not wait for them there: use {@code thenCompose}
     */
    public CompletableFuture<Reply> submit(final byte[] command) {
        return agent.submitUncopied(command.clone());
    }

    /**
     * Executes a command once and passes the reply to a handler, whatever the outcome.
     *
     * @param onReply called once, by the client's thread; it may submit commands
     */
    public void submit(final byte[] command, final Consumer<Reply> onReply) {
        agent.begin(CallKind.COMMAND, 0, command.clone(), onReply);
    }

    /**
     * Executes a command once without allocating. Only for a client that was connected
     * {@link ClientBuilder#inline(CommandListener) inline} with a listener, which receives the
     * answer, and for the thread that runs {@link #doWork}. The bytes are copied before this
     * returns.
     *
     * @param correlationId any number; the answer carries it
     * @return false if it was not accepted: twice the window is unanswered, or the client is closed
     * @throws IllegalStateException     if the client has no listener
     * @throws IndexOutOfBoundsException if the command does not lie within its buffer
     */
    public boolean offer(final long correlationId, final DirectBuffer command, final int offset,
            final int length) {
        return agent.offer(correlationId, command, offset, length);
    }

    /** Runs a read-only query on the state machine, at the given consistency level. */
    public CompletableFuture<Reply> read(final ReadLevel level, final byte[] query) {
        return agent.readUncopied(level, query.clone());
    }

    /** Runs a query; the client's thread passes the reply to the handler, whatever the outcome. */
    public void read(final ReadLevel level, final byte[] query, final Consumer<Reply> onReply) {
        agent.begin(CallKind.READ, level.code(), query.clone(), onReply);
    }

    /** Requests the status of the member that this client talks to: the leader, if known. */
    public CompletableFuture<MemberStatus> status() {
        return agent.future(CallKind.STATUS, 0, NOTHING)
                .thenApply(reply -> MemberStatus.of(reply.bytes()));
    }

    /** Requests {@link RaftNode#explain} of the member that this client talks to. */
    public CompletableFuture<Explanation> explain() {
        return agent.future(CallKind.STATUS, ExtendedStatusCodec.EXPLANATION_LEVEL, NOTHING)
                .thenApply(reply -> ExtendedStatusCodec.decodeExplanation(reply.bytes()));
    }

    /** Requests the counters, by label, of the member that this client talks to. */
    public CompletableFuture<Map<String, Long>> counters() {
        return agent.future(CallKind.STATUS, ExtendedStatusCodec.COUNTERS_LEVEL, NOTHING)
                .thenApply(reply -> ExtendedStatusCodec.decodeCounters(reply.bytes()));
    }

    /** Requests the security status of the member that this client talks to. */
    public CompletableFuture<SecurityStatus> security() {
        return agent.future(CallKind.STATUS, ExtendedStatusCodec.SECURITY_LEVEL, NOTHING)
                .thenApply(reply -> ExtendedStatusCodec.decodeSecurity(reply.bytes()));
    }

    /** Requests process details for a bug report from the member that this client talks to. */
    public CompletableFuture<ProcessReport> report() {
        return agent.future(CallKind.STATUS, ExtendedStatusCodec.REPORT_LEVEL, NOTHING)
                .thenApply(reply -> ExtendedStatusCodec.decodeReport(reply.bytes()));
    }

    /** Requests the cluster's configuration from the member that this client talks to. */
    public CompletableFuture<MembershipView> members() {
        return agent.future(CallKind.MEMBERS, 0, NOTHING).thenApply(ClientCalls::membersIn);
    }

    /**
     * Asks the leader to change the membership; completes when the change has ended. The request is
     * never resent: if the leader is lost meanwhile, it ends as {@link Outcome#INDETERMINATE}.
     */
    public CompletableFuture<Reply> change(final MembershipChange change) {
        return agent.future(CallKind.CHANGE, 0, change.encode());
    }

    /**
     * Asks the leader to transfer its leadership; completes when that has ended.
     *
     * @param toId the voter that shall lead; 0 to let the leader choose
     */
    public CompletableFuture<Reply> transfer(final int toId) {
        final byte[] body = new byte[Integer.BYTES];
        new UnsafeBuffer(body).putInt(0, toId, LITTLE_ENDIAN);
        return agent.future(CallKind.TRANSFER, 0, body);
    }

    /**
     * Asks a reachable member to found a new cluster, as {@link RaftNode#found} does. A refusal
     * ends the call as {@link Outcome#REFUSED}, with the reason.
     */
    public CompletableFuture<Reply> found() {
        return foundWithout();
    }

    /**
     * Like {@link #found}, but these members need not answer. <b>They must never have held data of
     * this cluster</b>, or there will be two clusters.
     */
    public CompletableFuture<Reply> foundWithout(final int... memberIds) {
        final ByteBuffer ids = ByteBuffer.allocate(memberIds.length * Integer.BYTES);
        ids.order(LITTLE_ENDIAN).asIntBuffer().put(memberIds);
        return afterStatus(status -> agent.future(CallKind.FOUND, 0, ids.array()));
    }

    /**
     * Upgrades the cluster, as {@link RaftNode#upgrade} does: <b>no member can go back to an old
     * build afterwards.</b> It does nothing if the cluster is upgraded already. The call fails with
     * a {@link NotAllowedException} while a member runs an old build or is down. It names all such
     * members only if the request has reached a leader that runs the new build. If the leader is
     * lost meanwhile, the call can fail with an {@link InDoubtException}; it is safe to repeat.
     */
    public CompletableFuture<Reply> upgrade() {
        return afterStatus(_ -> agent.future(CallKind.UPGRADE, 0, NOTHING))
                .thenApply(QuorateClient::requireNewestVersion);
    }

    /** An old build takes an earlier upgrade for this one, and reports success. */
    private static Reply requireNewestVersion(final Reply upgraded) {
        if (upgraded.bytes()[0] < Message.NEWEST_VERSION) {
            throw new NotAllowedException(RefusalReason.OTHER, upgraded.leaderId(), "the cluster"
                    + " was not upgraded: a member runs an old build; start every member with the"
                    + " new build, or remove it, and try again", "");
        }
        return upgraded;
    }

    /** An order is never resent, so a request that is must first find a member that answers. */
    private CompletableFuture<Reply> afterStatus(
            final Function<MemberStatus, CompletableFuture<Reply>> call) {
        return GuardedFuture.of(status().thenCompose(call), agent.guard());
    }

    /**
     * Requests a snapshot at the member that this client talks to.
     *
     * @return a reply with the index that the snapshot will reach at least; the member's status
     *     shows when the snapshot is complete
     */
    public CompletableFuture<Reply> snapshot() {
        return agent.future(CallKind.SNAPSHOT, 0, NOTHING);
    }

    /**
     * Makes all members skip an entry on which their state machines fail. The members must have
     * been started with {@code hold-entries}: see docs/operate/repair.md#skip-a-command. It fails
     * with a {@link NotAllowedException} if a member has ever executed the entry, if none has
     * failed at it, or if one does not pause before it within the call's timeout.
     *
     * @param index the entry's index, from the members' error message
     * @return a reply whose index is the entry that records the decision
     */
    public CompletableFuture<Reply> skip(final long index) {
        return skip(index, Long.BYTES + 2);
    }

    /**
     * Like {@link #skip(long)}, for an entry at which a timer makes the state machines fail. The
     * entry's command and all timers due at it are lost. All members must support this request.
     */
    public CompletableFuture<Reply> skipWithTimers(final long index) {
        return skip(index, Long.BYTES + 3);
    }

    private CompletableFuture<Reply> skip(final long index, final int length) {
        final byte[] body = new byte[length];
        new UnsafeBuffer(body).putLong(0, index, LITTLE_ENDIAN);
        return agent.future(CallKind.SKIP, 0, body);
    }

    /**
     * Returns how long the client waits for a reply before it asks another member, as set by the
     * builder.
     */
    public Duration responseTimeout() {
        return responseTimeout;
    }

    /** Returns the counts of attempts, retries and refusals so far. */
    public ClientEffort effort() {
        return agent.effort();
    }

    // ---- work -----------------------------------------------------------------------------------

    /**
     * Returns the calls that only Quorate's own services make.
     *
     * @hidden
     */
    @SuppressWarnings("exports")
    public ClientCalls calls() {
        return agent;
    }

    /**
     * Runs one duty cycle of an inline client; returns the amount of work done. If the calling
     * thread is interrupted, the client goes on, and the interrupt is still set afterwards.
     */
    public int doWork() {
        return agent.runInline();
    }

    /**
     * Waits up to a millisecond for a message, unless {@link #doWork} has just done some work. Call
     * it on the thread that runs the client.
     *
     * @param workCount what {@link #doWork} has returned
     */
    public void idle(final int workCount) {
        agent.idle(workCount);
    }

    /**
     * Sets the action that wakes an inline client's thread after another thread has made a call. It
     * is needed only if that thread blocks outside {@link #idle}.
     */
    public void wakeBy(final Runnable next) {
        agent.wakeBy(next);
    }

    /**
     * Ends the session and all calls: those that may have been executed as
     * {@link Outcome#INDETERMINATE}, the others as {@link Outcome#STOPPED}. Idempotent. In a
     * callback on the client's thread it returns at once, and the calls end after the callback.
     */
    @Override
    public void close() {
        agent.close();
    }
}
