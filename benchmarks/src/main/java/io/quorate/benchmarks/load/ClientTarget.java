package io.quorate.benchmarks.load;

import io.quorate.Idle;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.node.MemberStatus;
import io.quorate.node.Outcome;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.client.RemoteCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

/**
 * Sends each command as it is through a {@link QuorateClient} with a session, which runs on the
 * measuring thread. Any outcome but success ends the measurement with an error.
 */
public class ClientTarget implements LoadTarget {
    /** The most commands that a session has outstanding. */
    public static final int WINDOW_MAX = 1024;
    private static final Duration SILENCE = Duration.ofSeconds(5);

    /** The client, which is closed with this target. */
    protected final QuorateClient client;
    private IdleStrategy shortSleeps;                    // null while it waits for messages
    private long completed;
    private long notedTerm;                              // 0 if none
    private Outcome failure;

    /**
     * Connects a client to these members, besides those that the builder has.
     *
     * @throws IllegalArgumentException if a session can't have that window
     */
    protected ClientTarget(final ClientBuilder builder, final List<Peer> members,
            final int window) {
        this(builder.window(requireSessionWindow(window)), members);
    }

    /** The same for reads, with the builder's window. */
    protected ClientTarget(final ClientBuilder builder, final List<Peer> members) {
        client = RemoteCluster.connect(builder.responseTimeout(SILENCE)
                .inline((number, outcome, index, reply, offset, length) -> onAnswer(outcome)),
                members);
    }

    private static int requireSessionWindow(final int window) {
        if (window > WINDOW_MAX) {
            throw new IllegalArgumentException("window must be at most " + WINDOW_MAX + " (the"
                    + " limit of a session) for a client over the network, not " + window);
        }
        return window;
    }

    /** Runs an inline client until {@code call} completes or times out, and returns its result. */
    public static <T> T await(final QuorateClient client, final CompletableFuture<T> call) {
        while (!call.isDone()) {
            client.idle(client.doWork());
        }
        return call.join();
    }

    /** Notes the leader's term for {@link #requireSameLeader}; throws if there is none. */
    public void noteLeader() {
        notedTerm = term();
        if (notedTerm == 0) {
            throw new IllegalStateException("the member under test does not know of a leader; run"
                    + " it again when \"quorate status\" shows a healthy cluster");
        }
    }

    /** Throws if a leader was noted and its term has ended. */
    public final void requireSameLeader() {
        if (notedTerm != 0 && term() != notedTerm) {
            throw new IllegalStateException("the cluster has lost its leader during an iteration,"
                    + " so the result would include a failover; run it again");
        }
    }

    /** Returns the term of the member that is asked; 0 if it knows no leader. */
    private long term() {
        final MemberStatus status = await(client, client.status());
        return status.leaderId() == 0 ? 0 : status.term();
    }

    /** Makes the target idle in very short sleeps, so that commands are sent on time. */
    public final void watchClock() {
        shortSleeps = Idle.BACKOFF.strategy();
    }

    @Override
    public boolean offer(final DirectBuffer command, final int offset, final int length) {
        return client.offer(command.getLong(offset), command, offset, length);
    }

    /** Counts an answer. */
    protected final void onAnswer(final Outcome outcome) {
        if (outcome != Outcome.COMMITTED && outcome != Outcome.ANSWERED) {
            failure = outcome;                           // the client would only log an exception
            return;
        }
        completed++;
    }

    @Override
    public void turn() {
        final int workCount = client.doWork();
        if (failure != null) {
            throw new IllegalStateException("a request failed with outcome " + failure + " during"
                    + " the measurement" + (failure == Outcome.REFUSED
                            ? ", possibly because its key has no right to write; " : "; ")
                    + this);
        }
        if (shortSleeps == null) {
            client.idle(workCount);
        } else {
            shortSleeps.idle(workCount);
        }
    }

    @Override
    public final long completed() {
        return completed;
    }

    @Override
    public void close() {
        client.close();
    }
}
