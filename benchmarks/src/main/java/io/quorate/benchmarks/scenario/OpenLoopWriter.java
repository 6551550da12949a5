package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.ShardClients;
import io.quorate.benchmarks.load.OpenLoop;
import io.quorate.client.ClientEffort;
import io.quorate.kv.KeyValue;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Writes values by an {@link OpenLoop}, and in the end reads the acknowledged ones back.
 *
 * <p>Of the puts of one key, which one session keeps in order, only the newest can be read: it must
 * be the newest acknowledged one, or one that was issued later.
 */
final class OpenLoopWriter implements AutoCloseable {
    private static final int KEYS = 1024;
    private static final int WINDOW = 1024;
    private static final int FIRST_PUTS = 2_000;
    private static final int FIRST_PUTS_OPEN = 32;       // at a time
    private static final long SECOND_NS = 1_000_000_000L;

    private final ClusterUnderTest cluster;
    private final ShardClients clients;
    private final int[] shardOf = new int[KEYS];
    private final List<String> firstKeys = new ArrayList<>();         // by shard
    private final long first;                            // of the numbers that are put
    private final int valueBytes;
    private final int perSecond;
    private final OpenLoop loop = new OpenLoop(this::send);
    private final long[] acknowledged = new long[KEYS];
    private final Map<String, Long> refusedBy = new TreeMap<>();
    private final Queue<Runnable> failedReads = new ArrayDeque<>();   // to be tried again
    private int open;                                    // of the first puts
    private int firstPuts;

    OpenLoopWriter(final ClusterUnderTest cluster, final Scenario scenario) {
        this.cluster = cluster;
        final LoadPlan plan = scenario.load();
        first = cluster.firstNumber();
        valueBytes = plan.valueBytes();
        perSecond = plan.perSecond();
        clients = cluster.clients(builder -> builder.window(WINDOW)
                .responseTimeout(Duration.ofNanos(plan.responseNs()))
                .callTimeout(Duration.ofNanos(plan.callNs()))
                .deadTimeout(Duration.ofNanos(plan.restNs()), Duration.ofNanos(8 * plan.restNs()))
                .pause(Duration.ofNanos(plan.pauseNs())).failOnOverload().inline());
        for (int key = 0; key < KEYS; key++) {
            shardOf[key] = clients.shardOf(key(key));
        }
        for (int shard = 0; shard < clients.shards(); shard++) {
            firstKeys.add(firstKey(shard));
        }
    }

    private String firstKey(final int shard) {
        String key = "warm";
        while (clients.shardOf(key) != shard) {
            key += "+";
        }
        return key;
    }

    /**
     * Writes unmeasured values, so that the client has found the leader and the code is warm before
     * the faults begin. Call it until it returns true.
     *
     * @return whether that is over
     */
    boolean warmUp() {
        while (firstPuts < FIRST_PUTS && open < FIRST_PUTS_OPEN) {
            open++;
            firstPuts++;
            final int shard = firstPuts % clients.shards();
            clients.submit(shard, KeyValue.put(firstKeys.get(shard), value(firstPuts)),
                    reply -> open--);
        }
        return firstPuts == FIRST_PUTS && open == 0;
    }

    /** Starts the schedule; the first request is due one interval from now. */
    void start() {
        loop.start(cluster.nowNs() + SECOND_NS / perSecond, perSecond);
    }

    /** Returns the open loop, which holds the schedule and each request's outcome. */
    OpenLoop loop() {
        return loop;
    }

    /** Issues the requests that are due and runs the client; returns how much work was done. */
    int step() {
        return loop.step(cluster.nowNs()) + clients.doWork();
    }

    private boolean send(final long number) {
        clients.submit(shard(number), KeyValue.put(key(number), value(first + number)),
                reply -> onReply(number, reply));
        return true;
    }

    /**
     * Pads the number with zeros; {@code String.format} would take longer than the rest of a
     * request.
     */
    private String value(final long number) {
        final String digits = Long.toString(number);
        return "0".repeat(Math.max(0, valueBytes - digits.length())) + digits;
    }

    private static String key(final long number) {
        return "k" + number % KEYS;
    }

    private void onReply(final long number, final Reply reply) {
        loop.onAnswer(number, reply.outcome(), cluster.nowNs());
        if (reply.overload() != null) {
            refusedBy.merge(reply.overload().breaker().label(), 1L, Long::sum);
        }
        if (reply.outcome() == Outcome.COMMITTED) {
            acknowledged[(int) (number % KEYS)] = number + 1L;
        }
    }

    /**
     * Reads back every acknowledged key, and returns the lost writes; null if {@code isLate}
     * becomes true first.
     *
     * @return what was lost, one sentence each; null if not all could be read in time
     */
    List<String> readBack(final BooleanSupplier isLate) {
        final List<String> lost = new ArrayList<>();
        final int[] left = {0};
        for (int key = 0; key < KEYS; key++) {
            if (acknowledged[key] > 0) {
                left[0]++;
                read(key, left, lost);
                if (clients.shards() > 1) {
                    left[0]++;
                    readElsewhere(key, left, lost);
                }
            }
        }
        while (left[0] > 0 && !isLate.getAsBoolean()) {
            for (int i = failedReads.size(); i > 0; i--) {
                failedReads.remove().run();
            }
            cluster.turn(clients.doWork() == 0);
        }
        return left[0] > 0 ? null : lost;
    }

    private void read(final int key, final int[] left, final List<String> lost) {
        clients.read(shardOf[key], KeyValue.get(key(key)), reply -> {
            if (reply.outcome() != Outcome.ANSWERED) {
                failedReads.add(() -> read(key, left, lost));
                return;
            }
            left[0]--;
            final String value = KeyValue.text(reply.bytes());
            final long newest = acknowledged[key] - 1;
            if (value == null || Long.parseLong(value) - first < newest) {
                lost.add("write " + newest + " of key " + key(key) + " was acknowledged, and "
                        + (value == null ? "nothing" : older(Long.parseLong(value) - first))
                        + " is there");
            }
        });
    }

    /** Reads a key from the shard after its own, which must not hold the key. */
    private void readElsewhere(final int key, final int[] left, final List<String> lost) {
        final int other = (shardOf[key] + 1) % clients.shards();
        clients.read(other, KeyValue.get(key(key)), reply -> {
            if (reply.outcome() != Outcome.ANSWERED) {
                failedReads.add(() -> readElsewhere(key, left, lost));
                return;
            }
            left[0]--;
            if (KeyValue.text(reply.bytes()) != null) {
                lost.add("key " + key(key) + " of shard " + shardOf[key]
                        + " was answered by shard " + other);
            }
        });
    }

    private static String older(final long number) {
        return number < 0 ? "what was there before" : "write " + number;
    }

    // ---- what became of it ----------------------------------------------------------------------

    int shards() {
        return clients.shards();
    }

    /** The shard of a request's key. */
    int shard(final long number) {
        return shardOf[(int) (number % KEYS)];
    }

    /** How many requests each circuit breaker refused, by the breaker's name. */
    Map<String, Long> refusedBy() {
        return refusedBy;
    }

    /** Returns the send and retry counters of each shard's client. */
    List<ClientEffort> effort() {
        return clients.effort();
    }

    @Override
    public void close() {
        clients.close();
    }
}
