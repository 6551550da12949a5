package io.quorate.benchmarks.micro;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.ParameterRanges;
import io.quorate.benchmarks.input.Measures;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.Submitter;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Group;
import org.openjdk.jmh.annotations.GroupThreads;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.Control;

/**
 * How many requests a second do other threads hand to a node's own, and get answered? 1, 2 and 4
 * producers have a {@link Submitter} each, with {@value #WINDOW} requests outstanding. The requests
 * are local reads, which the node answers at once: no log and no other member is part of it.
 *
 * <p>The group has a thread for the node and four for producers; those that {@code producers}
 * leaves out rest. With more threads than cores the scheduler is part of the score.
 */
@BenchmarkQuestion(
        "How many requests a second can a member's thread answer for other threads?")
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Measures(ranges = {"payload=8..1048576", "producers=1.." + HandOffBenchmark.PRODUCERS_MAX})
public class HandOffBenchmark extends MicroBenchmark {
    static final int PRODUCERS_MAX = 4;

    private static final int WINDOW = 256;
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(1);

    @Param({"1", "2", "4"})
    public int producers;

    @Param({"32"})
    public int payload;

    private final AtomicInteger made = new AtomicInteger();
    private ClusterRig rig;

    @Setup(Level.Trial)
    public void start(final BenchmarkParams params) {
        ParameterRanges.check(params);
        rig = ClusterRig.launch(RigConfig.of(Map.of("nodes", "1", "transport", "loopback",
                "storage", "memory", "durability", "memory",
                "payload", Integer.toString(payload))));
        rig.awaitLeader();
    }

    /** A producer thread with its own submitter. */
    @State(Scope.Thread)
    public static class Producer {
        private Submitter submitter;                     // null: it rests
        private UnsafeBuffer request;
        private final AnswerHandler onAnswer = this::onAnswer;
        private long answered;

        @Setup(Level.Trial)
        public void open(final HandOffBenchmark node) {
            request = new UnsafeBuffer(ByteBuffer.allocateDirect(node.payload));
            submitter = node.made.getAndIncrement() < node.producers
                    ? node.rig.leader().node().submitter(WINDOW) : null;
        }

        private void onAnswer(final Answer answer) {
            if (answer.outcome() != Outcome.ANSWERED) {
                throw new IllegalStateException("a local read was answered " + answer.outcome());
            }
            answered++;
        }

        /** Returns when one more request is answered, or when the iteration is over. */
        private long next(final Control control) {
            final long before = answered;
            while (answered == before && !control.stopMeasurement) {
                while (submitter.read(ReadLevel.LOCAL, answered, request, 0, request.capacity())
                        == Outcome.ACCEPTED) {
                    // until the window is full
                }
                if (submitter.poll(onAnswer, 1) == 0) {
                    Thread.onSpinWait();
                }
            }
            return answered;
        }
    }

    /** Runs the node on this thread until the iteration ends, as one JMH operation. */
    @Benchmark
    @Group("take")
    @GroupThreads(1)
    public long node(final Control control) {
        long cycles = 0;
        while (!control.stopMeasurement) {
            rig.turn();
            cycles++;
        }
        return cycles;
    }

    @Benchmark
    @Group("take")
    @GroupThreads(PRODUCERS_MAX)
    public long submit(final Producer producer, final Control control) {
        if (producer.submitter != null) {
            return producer.next(control);
        }
        while (!control.stopMeasurement) {
            LockSupport.parkNanos(REST_NS);
        }
        return 0;
    }

    @TearDown(Level.Trial)
    public void stop() {
        rig.close();
    }
}
