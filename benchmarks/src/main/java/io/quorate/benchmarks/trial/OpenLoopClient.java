package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.load.OpenLoop;
import io.quorate.benchmarks.rig.AcknowledgedCommands;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.client.QuorateClient;
import io.quorate.node.Outcome;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongLongConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs an {@link OpenLoop} against a rig through the {@link QuorateClient} that users have, and
 * reports its commits to a {@link FailoverTimer}. What the client needs to find the new leader is
 * part of the time.
 *
 * <p>The client looks for its leader with the default settings. One thread calls everything; the
 * client is closed with its rig.
 */
public final class OpenLoopClient implements FailoverTimer.Load {
    /** The most requests in a second. */
    public static final int RATE_MAX = 100_000;

    private static final int WINDOW = 1024;                  // of a session, at most
    private static final int UNANSWERED_MAX = 1 << 16;
    private static final Duration GIVE_UP = Duration.ofSeconds(20);
    private static final long FIRST_NUMBER = 1L << 40;       // apart from any other load's

    private final ClusterRig rig;
    private final int ratePerSecond;
    private final OpenLoop loop = new OpenLoop(this::offer);
    private final UnsafeBuffer command;
    private final QuorateClient client;
    private final RecoveryTimeMeter brownout = new RecoveryTimeMeter(this::isAnyDueBefore);
    private final AcknowledgedCommands acknowledged;
    private long oldest;                                     // all before it were committed
    private Member leader;
    private FailoverTimer outage;                            // a new one with each start
    private long faultTerm;
    private long committedNs;         // when the newest answer of a commit came
    private long widestGapNs;

    /**
     * A client whose first request is due at {@link #start}.
     *
     * @param ratePerSecond requests in a second, 1 to 100,000
     */
    public OpenLoopClient(final ClusterRig rig, final int ratePerSecond) {
        if (ratePerSecond < 1 || ratePerSecond > RATE_MAX) {
            throw new IllegalArgumentException(
                    "rate must be 1 to " + RATE_MAX + " requests per second, not " + ratePerSecond);
        }
        this.rig = rig;
        acknowledged = new AcknowledgedCommands(rig);
        this.ratePerSecond = ratePerSecond;
        this.command = new UnsafeBuffer(ByteBuffer.allocateDirect(rig.config().payload()));
        client = rig.client().window(WINDOW).callTimeout(GIVE_UP)
                .inline(this::onAnswer).connect();
        rig.closeFirst(client);
    }

    /** Starts to send, or resumes after {@link #drain}. */
    public void start() {
        oldest = loop.issued();
        loop.start(System.nanoTime() + TimeUnit.SECONDS.toNanos(1) / ratePerSecond, ratePerSecond);
        outage = new FailoverTimer(Duration.ofNanos(rig.timeoutNs()));
        brownout.start();
    }

    /**
     * Injects a fault, and runs client and rig until a request issued after it is committed in a
     * later term than the one that {@code fault} returns; with 0, in any term. Returns the timer of
     * that outage.
     */
    FailoverTimer sufferOutage(final LongSupplier fault) {
        brownout.onFault();
        outage.time(() -> faultTerm = fault.getAsLong(), this);
        return outage;
    }

    @Override
    public void turn(final FailoverTimer timer) {
        step();
        if (!timer.hasRecovered()) {
            rig.turn();
            rig.idle(0);
        }
    }

    /** Starts to measure the widest gap between commits. */
    public void watchGaps(final long nowNs) {
        committedNs = nowNs;
        widestGapNs = 0;
    }

    /** The widest gap since {@link #watchGaps}, including one that has not ended yet. */
    public long widestGapNs(final long nowNs) {
        return Math.max(widestGapNs, nowNs - committedNs);
    }

    /** Issues the requests that are due and runs the client; returns the amount of work done. */
    public int step() {
        loop.step(System.nanoTime());
        if (loop.unanswered() > UNANSWERED_MAX) {
            throw new IllegalStateException(UNANSWERED_MAX + " requests are unanswered, because"
                    + " the cluster is too slow for " + ratePerSecond + " a second or has been"
                    + " unavailable too long; lower the rate: " + rig);
        }
        if (rig.leader() != leader) {
            leader = rig.leader();
            brownout.upset();
        }
        acknowledged.checkOld();
        return client.doWork();
    }

    private boolean offer(final long number) {
        command.putLong(0, FIRST_NUMBER + number);
        return client.offer(number, command, 0, command.capacity());
    }

    private void onAnswer(final long number, final Outcome outcome, final long index,
            final DirectBuffer reply, final int offset, final int length) {
        final long nowNs = System.nanoTime();
        loop.onAnswer(number, outcome, nowNs);
        if (outcome != Outcome.COMMITTED) {
            return;                                          // given up, or in doubt for good
        }
        acknowledged.add(FIRST_NUMBER + number, index);
        widestGapNs = Math.max(widestGapNs, nowNs - committedNs);
        committedNs = nowNs;
        final long due = loop.dueNs(number);
        if (outage.isAwaited(0, due)) {
            outage.onCommit(0, due, nowNs, faultTerm == 0 || rig.isOfLaterTerm(index, faultTerm));
        }
        brownout.onCommit(due, nowNs);
        if (outage.hasRecovered()) {
            brownout.onCommitAfter(due, nowNs);
        }
    }

    /** Whether any request that was due before {@code timeNs} is still not committed. */
    private boolean isAnyDueBefore(final long timeNs) {
        while (loop.isCommitted(oldest)) {
            oldest++;
        }
        return oldest < loop.issued() && loop.dueNs(oldest) - timeNs < 0;
    }

    /** Returns the meter of how long latency stays high after the outage. */
    RecoveryTimeMeter brownout() {
        return brownout;
    }

    /**
     * Reports the due time and the answer time of each request to the consumer. Skips requests that
     * were committed before the fault. The answer time is 0 if the request was never committed.
     */
    void tellRequests(final LongLongConsumer to) {
        loop.requests().forEach(i -> {
            final long answeredNs = loop.isCommitted(i) ? loop.answeredNs(i, 0) : 0;
            if (answeredNs == 0 || answeredNs - outage.faultNs() >= 0) {
                to.accept(loop.dueNs(i), answeredNs);
            }
        });
    }

    /** Returns how many requests were given up or remain in doubt. Call it after {@link #drain}. */
    long unanswered() {
        return loop.requests().filter(i -> !loop.isCommitted(i)).count();
    }

    /** Whether the number of unanswered requests is near its limit. */
    boolean isSwamped() {
        return loop.unanswered() > UNANSWERED_MAX / 2;
    }

    /** Stops issuing requests until {@link #start}, and waits until every request has ended. */
    public void drain() {
        loop.stop();
        rig.await("answers to all requests", () -> {
            step();
            return loop.unanswered() == 0;
        });
    }

    /** Returns the commands that were acknowledged to this client, to check that none is lost. */
    AcknowledgedCommands acknowledged() {
        return acknowledged;
    }

    @Override
    public String toString() {
        return loop.unanswered() + " requests are unanswered, and " + rig;
    }
}
