package io.quorate.peers;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.ElectionTiming;
import io.quorate.peers.adapter.MultiProcessPeer;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.results.peers.FailoverTable;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.Quantity;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/**
 * How many elections does a system hold without a fault, at the timeouts of a failover? The client
 * keeps {@value #WINDOW} commands outstanding, so each system is as busy as it can be. JMH's score
 * is the rate of commits; the count of new terms is a secondary metric.
 */
@BenchmarkQuestion("How many needless elections does another system hold under full load?")
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class PeerLoadedElectionsBenchmark extends PeerBenchmarkBase {
    static final int WINDOW = 64;
    /** An election may lose commands. After this silence the client stops waiting for them. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(1);

    @Param({FailoverTable.UNDER_LOAD})
    public String setting;

    @Param({"50ms"})
    public String heartbeat;

    @Param({"500ms"})
    public String electionTimeout;

    private final LongConsumer onAnswer = this::onAnswer;
    private MultiProcessPeer<?> processes;
    private UnsafeBuffer command;
    private long sent;
    private int outstanding;
    private long answers;
    private long counted;
    private long firstTerm;
    private long beganNs;

    @Setup(Level.Trial)
    public void start() {
        final ElectionTiming timing = new ElectionTiming((int) Quantity.millis(heartbeat),
                (int) Quantity.millis(electionTimeout));
        final PeerSetup config = start(PeerSeries.ONLY_LAYOUT,
                (level, directory) -> PeerSetup.ofFailover(level, timing, directory));
        processes = (MultiProcessPeer<?>) cluster;
        command = new UnsafeBuffer(ByteBuffer.allocateDirect(config.payload()));
    }

    @Setup(Level.Iteration)
    public void begin() {
        firstTerm = termOfNextAnswer();
        counted = answers;
        beganNs = System.nanoTime();
    }

    /** Runs until one more command is answered. */
    @Benchmark
    public void commit() {
        counted++;
        if (answers < counted) {
            awaitAnswers(counted);
        }
    }

    private void awaitAnswers(final long all) {
        final long startNs = System.nanoTime();
        long quietNs = startNs;
        while (answers < all) {
            boolean isTaken = true;
            while (isTaken && outstanding < WINDOW) {
                isTaken = send();
            }
            if (System.nanoTime() - quietNs > SILENCE_NS) {
                ConditionWaiter.requireInTime(startNs, "an answer under load");
                quietNs = System.nanoTime();
                outstanding = 0;
            }
            cluster.poll(onAnswer);
        }
    }

    private boolean send() {
        command.putLong(0, sent);
        final boolean isTaken = cluster.send(command, 0, command.capacity());
        sent += isTaken ? 1 : 0;
        outstanding += isTaken ? 1 : 0;
        return isTaken;
    }

    private void onAnswer(final long number) {
        outstanding = Math.max(0, outstanding - 1);
        answers++;
    }

    private long termOfNextAnswer() {
        long term = -1;
        while (term < 0) {
            awaitAnswers(answers + 1);
            term = processes.term();
        }
        return term;
    }

    @TearDown(Level.Iteration)
    public void end() {
        final double seconds = (System.nanoTime() - beganNs) / 1e9;
        CostProfiler.show(FailoverTable.NEEDLESS, (double) (termOfNextAnswer() - firstTerm),
                "terms");
        CostProfiler.show(FailoverTable.LOADED, seconds, "s");
    }
}
