package io.quorate.benchmarks.load;

import io.quorate.internal.threads.ThreadJoiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * Loads a store with clients that each have a connection and one request at a time. The calling
 * thread runs them all, which leaves the processors to the store. Answers come in any order, so a
 * request's number is the time at which it was due. Nobody else may write the store's keys between
 * a put and a get of these clients.
 */
public final class IndependentClients extends TimedLoadLoop implements AutoCloseable {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final StoreConnections connections;
    private final LongConsumer onAnswer = this::record;
    private long offered;
    private long goal;
    private long progressNs;

    /** Connects a client for each protocol; so many of 100 requests are reads. */
    public IndependentClients(final List<? extends StoreProtocol> clients, final int payload,
            final int readPercent) {
        this(new StoreConnections(clients, payload, readPercent), payload);
    }

    private IndependentClients(final StoreConnections connections, final int payload) {
        super(connections, payload);
        this.connections = connections;
    }

    /** Each client sends its next request as soon as it has an answer. */
    @Override
    public void complete(final long requests) {
        goal += requests;
        progressNs = System.nanoTime();
        while (completed < goal) {
            while (offer(System.nanoTime())) {
                offered++;
            }
            turn(onAnswer);
        }
    }

    @Override
    public void rampUp(final int commandsPerCall) {
        complete(connections.count());
        goal = completed;
    }

    @Override
    public void drain() {
        progressNs = System.nanoTime();
        while (completed < offered) {
            turn(onAnswer);
        }
        goal = completed;
    }

    /** Lets each client read a key, and throws if one has lost its newest value. */
    public void verify() {
        drain();
        connections.readBack();
    }

    private void turn(final LongConsumer listener) {
        connections.answerTo(listener);
        connections.turn();
        if (System.nanoTime() - progressNs > STALLED_NS) {
            throw stalled(offered - completed);
        }
    }

    private void record(final long dueNs) {
        progressNs = System.nanoTime();
        latencyNs.recordValue(Math.min(progressNs - dueNs, STALLED_NS));
        completed++;
    }

    /**
     * Sends requests at an even rate, and returns the latencies of those that were due in each
     * second. A request that finds no idle client waits, and that time counts. A second thread
     * sends them, because a selector can wait only for whole milliseconds.
     */
    public List<Histogram> offerAt(final int perSecond, final int seconds) {
        drain();
        final List<Histogram> bySecond =
                Stream.generate(() -> new Histogram(STALLED_NS, 2)).limit(seconds).toList();
        final long startNs = System.nanoTime() + SECOND_NS / 50;
        final long count = (long) perSecond * seconds;
        final Thread sender = new Thread(() -> send(startNs, perSecond, count), "quorate-load");
        final LongConsumer listener = dueNs -> {
            record(dueNs);
            bySecond.get((int) ((dueNs - startNs) / SECOND_NS))
                    .recordValue(Math.min(progressNs - dueNs, STALLED_NS));
        };
        offered += count;
        sender.start();
        try {
            while (completed < offered) {
                turn(listener);
            }
        } finally {
            sender.interrupt();
            ThreadJoiner.awaitEnd(sender);
        }
        goal = completed;
        return bySecond;
    }

    private void send(final long startNs, final int perSecond, final long count) {
        sleepExactly();
        for (long sent = 0; sent < count && !Thread.currentThread().isInterrupted();) {
            final long dueNs = startNs + sent * SECOND_NS / perSecond;
            final long leftNs = dueNs - System.nanoTime();
            if (leftNs <= 0 && offer(dueNs)) {
                sent++;
            } else {
                LockSupport.parkNanos(leftNs > 0 ? leftNs : SECOND_NS / perSecond);
            }
        }
    }

    /** Linux lets a thread sleep 50 microseconds too long, which would count as latency. */
    private static void sleepExactly() {
        try {
            final Path thread = Path.of("/proc/thread-self").toRealPath().getFileName();
            Files.writeString(Path.of("/proc").resolve(thread).resolve("timerslack_ns"), "1");
        } catch (final IOException anotherSystem) {
            // all stores then get the same lateness
        }
    }

    @Override
    public long offered() {
        return offered;
    }

    @Override
    public void close() {
        connections.close();
    }
}
