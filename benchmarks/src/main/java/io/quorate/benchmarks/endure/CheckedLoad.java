package io.quorate.benchmarks.endure;

import io.quorate.benchmarks.endure.WriteLedger.Problem;
import io.quorate.benchmarks.endure.WriteLedger.Write;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Runs clients that write without pause on a thread of their own, and checks each answer. The
 * owner's thread reads the figures and ends the load.
 */
final class CheckedLoad implements AutoCloseable {
    private static final int CLIENTS = 3;
    private static final int BURST = 8;                  // commands of one client at once
    private static final long BETWEEN_BURSTS_NS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LAST_ANSWERS_NS = TimeUnit.MINUTES.toNanos(2);

    /**
     * The results so far.
     *
     * @param acknowledged  commands that were executed, as their answers say
     * @param inDoubt       commands whose outcome is unknown
     * @param longestGapNs  the longest time in which no command was acknowledged
     * @param problems      wrong answers
     */
    record Figures(long acknowledged, long inDoubt, long longestGapNs, List<Problem> problems) {
    }

    private static final class Writer {
        private final QuorateClient client;
        private final WriteLedger ledger;
        private long nextNs = System.nanoTime();

        Writer(final QuorateClient client, final WriteLedger ledger) {
            this.client = client;
            this.ledger = ledger;
        }
    }

    private final List<Writer> writers = new ArrayList<>();
    private final Runnable onProgress;
    private final Thread thread = new Thread(this::run, "quorate-endure-clients");
    private long acknowledgedNs;                         // when the newest answer came
    private long longestGapNs;
    private volatile Figures figures = new Figures(0, 0, 0, List.of());
    private volatile boolean isOver;                     // no new commands
    private volatile boolean isClosed;                   // nor waits for the last answers
    private volatile RuntimeException failure;

    /**
     * Starts the clients.
     *
     * @param clients    connects one, inline
     * @param onProgress called every five seconds by the clients' thread
     */
    CheckedLoad(final Supplier<QuorateClient> clients, final long seed,
            final Runnable onProgress) {
        this.onProgress = onProgress;
        for (int i = 1; i <= CLIENTS; i++) {
            writers.add(new Writer(clients.get(), new WriteLedger("client-" + i, seed + i)));
        }
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            acknowledgedNs = System.nanoTime();
            long progressNs = acknowledgedNs + PROGRESS_NS;
            long lastNs = 0;                             // of waiting, once it is over
            while (!isClosed && (!isOver
                    || unanswered() > 0 && System.nanoTime() - lastNs < 0)) {
                if (!isOver) {
                    lastNs = System.nanoTime() + LAST_ANSWERS_NS;
                }
                if (turn() == 0) {
                    LockSupport.parkNanos(IDLE_NS);
                }
                if (System.nanoTime() - progressNs >= 0) {
                    progressNs += PROGRESS_NS;
                    publish();
                    onProgress.run();
                }
            }
            publish();
        } catch (final RuntimeException e) {
            failure = e;
        }
    }

    private int turn() {
        int work = 0;
        for (final Writer writer : writers) {
            final long nowNs = System.nanoTime();
            if (!isOver && writer.ledger.unanswered() == 0 && nowNs - writer.nextNs >= 0) {
                writer.nextNs = nowNs + BETWEEN_BURSTS_NS;
                for (int i = 0; i < BURST; i++) {
                    submit(writer);
                }
            }
            work += writer.client.doWork();
        }
        return work;
    }

    private void submit(final Writer writer) {
        final Write write = writer.ledger.next();
        writer.client.submit(write.command(), reply -> {
            writer.ledger.answered(write, reply);
            if (reply.outcome().isDone()) {
                final long nowNs = System.nanoTime();
                longestGapNs = Math.max(longestGapNs, nowNs - acknowledgedNs);
                acknowledgedNs = nowNs;
            }
            publishCounts();
        });
    }

    private long unanswered() {
        return writers.stream().mapToLong(writer -> writer.ledger.unanswered()).sum();
    }

    private void publishCounts() {
        figures = new Figures(
                writers.stream().mapToLong(writer -> writer.ledger.acknowledged()).sum(),
                writers.stream().mapToLong(writer -> writer.ledger.inDoubt()).sum(),
                longestGapNs, figures.problems);
    }

    private void publish() {
        figures = new Figures(figures.acknowledged, figures.inDoubt, longestGapNs,
                writers.stream().flatMap(writer -> writer.ledger.problems().stream()).toList());
    }

    /** Returns the results so far; a problem may appear up to five seconds late. */
    Figures figures() {
        if (failure != null) {
            throw new IllegalStateException("the clients' thread failed", failure);
        }
        return figures;
    }

    /**
     * Returns how many more answers prove that at least one command submitted after now was
     * answered.
     */
    static int allUnderWay() {
        return CLIENTS * BURST + 1;
    }

    /**
     * Ends the load, waits for the last answers, and reads every key.
     *
     * @return all problems, those of the answers included
     */
    List<Problem> finish() {
        isOver = true;
        join();
        final List<Problem> problems = new ArrayList<>(figures().problems);
        if (unanswered() > 0) {
            throw new IllegalStateException(unanswered() + " commands were not answered within "
                    + TimeUnit.NANOSECONDS.toSeconds(LAST_ANSWERS_NS) + " s");
        }
        for (final Writer writer : writers) {
            for (final WriteLedger.Key key : writer.ledger.keys()) {
                final Problem problem = writer.ledger.check(key, read(writer.client, key.name()));
                if (problem != null) {
                    problems.add(problem);
                }
            }
        }
        return problems;
    }

    private void join() {
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the clients end", e);
        }
    }

    private static String read(final QuorateClient client, final String key) {
        final Reply[] answer = new Reply[1];
        client.read(ReadLevel.LINEARIZABLE, KeyValue.get(key), reply -> answer[0] = reply);
        while (answer[0] == null) {                      // the client gives up by itself
            if (client.doWork() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
        if (!answer[0].outcome().isDone()) {
            throw new IllegalStateException("key " + key + " could not be read in the end: "
                    + answer[0].outcome());
        }
        return KeyValue.text(answer[0].bytes());
    }

    @Override
    public void close() {
        isClosed = true;
        join();
        writers.forEach(writer -> writer.client.close());
    }
}
