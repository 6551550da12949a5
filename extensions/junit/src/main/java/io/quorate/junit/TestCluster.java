package io.quorate.junit;

import io.quorate.client.QuorateClient;
import io.quorate.node.ClusterConfig;
import io.quorate.node.RaftNode;
import io.quorate.port.StateMachine;
import io.quorate.typed.Codec;
import io.quorate.typed.TypedClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs a cluster in the JVM of a test: over UDP on free ports of 127.0.0.1, with logs in a
 * temporary directory. As a field of the test it starts anew for each test; as a static field, once
 * for the class. A member that fails by itself fails the test.
 * <pre>
 *   &#64;RegisterExtension
 *   final TestCluster&lt;Counter&gt; cluster = TestCluster.of(3, id -&gt; new Counter());
 *
 *   int leader = cluster.leader();
 *   cluster.kill(leader);
 *   cluster.client().submit(command).join();
 *   cluster.restart(leader);
 * </pre>
 * What waits does so for a minute at most, then fails with each member's explanation. For one
 * thread at a time.
 *
 * @param <M> the class of the state machines
 */
public final class TestCluster<M extends StateMachine>
        implements
            BeforeAllCallback,
            BeforeEachCallback,
            AfterEachCallback,
            AfterAllCallback {
    private final int size;
    private final IntFunction<M> stateMachines;
    private final List<UnaryOperator<ClusterConfig>> settings = new ArrayList<>();
    private RunningCluster<M> running;                   // null between tests
    private String startedFor;                           // the id of a test or of its class

    private TestCluster(final int size, final IntFunction<M> stateMachines) {
        this.size = size;
        this.stateMachines = stateMachines;
    }

    /**
     * Describes a cluster of the members 1 to {@code size}.
     *
     * @param stateMachines creates a new state machine for a member, by its id, at each start
     */
    public static <M extends StateMachine> TestCluster<M> of(final int size,
            final IntFunction<M> stateMachines) {
        if (size < 1) {
            throw new IllegalArgumentException("a cluster needs 1 member or more, not " + size);
        }
        return new TestCluster<>(size, stateMachines);
    }

    /** Sets a key of docs/reference/settings.md for all members, before the cluster starts. */
    public TestCluster<M> set(final String key, final String value) {
        if (running != null) {
            throw new IllegalStateException("the cluster is already running; set " + key
                    + " where its field is declared");
        }
        settings.add(cluster -> cluster.set(key, value));
        return this;
    }

    // ---- what a test uses -----------------------------------------------------------------------

    /** Returns the cluster's configuration, with which the code under test can connect. */
    public ClusterConfig config() {
        return running().config();
    }

    /** Returns the shared client that reaches all members. The extension closes it. */
    public QuorateClient client() {
        return running().client();
    }

    /** A typed client on top of {@link #client()}. Do not close it. */
    public TypedClient client(final Codec codec) {
        return running().client(codec);
    }

    /** Returns the node of member {@code id}; after {@link #kill}, the stopped node. */
    public RaftNode node(final int id) {
        return running().member(id).node();
    }

    /**
     * Returns the state machine of member {@code id}. Call {@link #awaitApplied} before reading it.
     */
    public M stateMachine(final int id) {
        return running().member(id).stateMachine();
    }

    /** Waits for a leader that a majority of the voters reaches and follows; returns its id. */
    public int leader() {
        return running().leader();
    }

    /** Waits until all members that reach the leader have applied what its log holds now. */
    public void awaitApplied() {
        running().awaitApplied();
    }

    // ---- faults ---------------------------------------------------------------------------------

    /**
     * Stops a member without notice to the others: it transfers no leadership and sends nothing
     * more. Its files stay, with all that it has written.
     */
    public void kill(final int id) {
        running().member(id).kill();
    }

    /** Starts a member again from its files, with a new state machine. Kills it if it runs. */
    public void restart(final int id) {
        running().member(id).restart();
    }

    /**
     * Cuts the members {@code ids} off from all others, replacing any earlier partition. They still
     * reach each other, and clients reach all members.
     */
    public void partition(final int... ids) {
        running().partition(ids);
    }

    /** Ends the partition. */
    public void heal() {
        running().partition();
    }

    // ---- JUnit ----------------------------------------------------------------------------------

    private RunningCluster<M> running() {
        if (running == null) {
            throw new IllegalStateException("the cluster is not running; annotate its field with"
                    + " @RegisterExtension, and use it in a test or in @BeforeEach");
        }
        return running;
    }

    @Override
    public void beforeAll(final ExtensionContext context) {
        start(context.getUniqueId());
    }

    @Override
    public void beforeEach(final ExtensionContext context) {
        start(context.getUniqueId());
    }

    @Override
    public void afterEach(final ExtensionContext context) {
        stop(context.getUniqueId());
    }

    @Override
    public void afterAll(final ExtensionContext context) {
        stop(context.getUniqueId());
    }

    void start(final String owner) {
        if (running == null) {
            SurefireFlags.require();
            running = RunningCluster.start(size, stateMachines, settings);
            startedFor = owner;
        }
    }

    void stop(final String owner) {
        final RunningCluster<M> cluster = running;
        if (cluster == null) {
            return;
        }
        if (owner.equals(startedFor)) {
            running = null;
            cluster.close();
        }
        cluster.requireNoFailure();
    }
}
