package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.ShardRoutingClient;
import io.quorate.benchmarks.load.OpenLoop;
import io.quorate.client.ClientEffort;
import io.quorate.kv.KeyValue;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.server.cli.BadInputException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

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
    private final ShardRoutingClient clients;
    private final int[] shardOf = new int[KEYS];
    private final List<String> firstKeys;                // by shard
    private final long first;                            // of the numbers that are put
    private final int valueBytes;
    private final int perSecond;
    private final OpenLoop loop = new OpenLoop(this::send);
    private final long[] acknowledged = new long[KEYS];
    private final Map<String, Long> refusedBy = new TreeMap<>();
    private final Queue<Runnable> failedReads = new ArrayDeque<>();   // to be tried again
    private final int[] leaders;                         // by shard, as its last commit named it
    private final List<Long> firstOfLeaders = new ArrayList<>();     // numbers of requests
    private final List<String> lost = new ArrayList<>();
    private final AtomicInteger committedFirstPuts = new AtomicInteger();
    private int open;                                    // first puts or reads without an answer
    private long earlierNs;
    private int keyOffset;
    private int firstPuts;
    private volatile Reply refusal;                      // of the last first put that failed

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
        leaders = new int[clients.shards()];
        Arrays.setAll(shardOf, key -> clients.shardOf(key(key)));
        firstKeys = IntStream.range(0, clients.shards()).mapToObj(this::firstKey).toList();
    }

    private String firstKey(final int shard) {
        return Stream.iterate(cluster.keyPrefix() + "warm", key -> key + "+")
                .filter(key -> clients.shardOf(key) == shard).findFirst().orElseThrow();
    }

    /**
     * Writes unmeasured values, so that the client has found the leader and the code is warm before
     * the faults begin. Call it until it returns true.
     *
     * @return whether the warm-up is over
     */
    boolean warmUp() {
        while (firstPuts < FIRST_PUTS && open < FIRST_PUTS_OPEN) {
            open++;
            firstPuts++;
            final int shard = firstPuts % clients.shards();
            clients.submit(shard, KeyValue.put(firstKeys.get(shard), value(firstPuts)),
                    reply -> onFirstReply(shard, reply));
        }
        final boolean isOver = firstPuts == FIRST_PUTS && open == 0;
        if (isOver && committedFirstPuts.get() == 0) {
            throw new BadInputException("this run injected no fault, because all its warm-up"
                    + " writes failed: " + describeRefusal());
        }
        return isOver;
    }

    /** Describes how far the warm-up has come. Any thread may call this. */
    String describeWarmUp() {
        return "warming up, " + committedFirstPuts.get() + " of " + FIRST_PUTS
                + " writes acknowledged"
                + (refusal == null ? "" : "; some have failed: " + describeRefusal());
    }

    private String describeRefusal() {
        final Reply last = refusal;
        return last.outcome() + switch (last.outcome()) {
            case INDETERMINATE, NOT_LEADER ->
                "; response-timeout and call-timeout in [load] must exceed the time of a write";
            case COMMITTED -> ", but not stored; the cluster has no key-value store, or it is full";
            default -> " " + last.text();
        };
    }

    /** A put is also committed if the state machine refuses it. */
    private static boolean isStored(final Reply reply) {
        try {
            return KeyValue.status(reply.bytes()) == KeyValue.Status.OK;
        } catch (final IllegalStateException ofAnotherStateMachine) {
            return false;
        }
    }

    private void onFirstReply(final int shard, final Reply reply) {
        open--;
        if (reply.outcome() == Outcome.COMMITTED && isStored(reply)) {
            committedFirstPuts.incrementAndGet();
            leaders[shard] = reply.leaderId();
        } else {
            refusal = reply;
        }
    }

    /** Draws the first key and its time. Call it before {@link #start}. */
    void shift(final SplittableRandom random) {
        earlierNs = random.nextLong(SECOND_NS / perSecond);
        keyOffset = random.nextInt(KEYS);
        Arrays.setAll(shardOf, key -> clients.shardOf(key(key)));
    }

    /** Starts the schedule; the first request is due within one interval. */
    void start() {
        loop.start(cluster.nowNs() + SECOND_NS / perSecond - earlierNs, perSecond);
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

    /** Formats the number with leading zeros, avoiding the slow {@code String.format}. */
    private String value(final long number) {
        final String digits = Long.toString(number);
        return "0".repeat(Math.max(0, valueBytes - digits.length())) + digits;
    }

    private String key(final long number) {
        return cluster.keyPrefix() + "k" + (number + keyOffset) % KEYS;
    }

    private void onReply(final long number, final Reply reply) {
        loop.onAnswer(number, reply.outcome(), cluster.nowNs());
        if (reply.overload() != null) {
            refusedBy.merge(reply.overload().breaker().label(), 1L, Long::sum);
        }
        if (reply.outcome() == Outcome.COMMITTED && isStored(reply)) {
            acknowledged[(int) (number % KEYS)] = number + 1L;
            if (reply.leaderId() != 0 && reply.leaderId() != leaders[shard(number)]) {
                leaders[shard(number)] = reply.leaderId();
                firstOfLeaders.add(number);
            }
        }
    }

    /** Starts to read back every acknowledged key. Poll the returned supplier until it is true. */
    BooleanSupplier readBack() {
        IntStream.range(0, KEYS).filter(key -> acknowledged[key] > 0).forEach(key -> {
            read(shardOf[key], key, value -> checkNewest(key, value));
            final int other = (shardOf[key] + 1) % clients.shards();
            if (other != shardOf[key]) {
                read(other, key, value -> checkAbsent(key, other, value));
            }
        });
        return () -> {
            for (int i = failedReads.size(); i > 0; i--) {
                failedReads.remove().run();
            }
            return open == 0;
        };
    }

    private void read(final int shard, final int key, final Consumer<String> onValue) {
        open++;
        clients.read(shard, KeyValue.get(key(key)), reply -> {
            if (reply.outcome() == Outcome.ANSWERED) {
                open--;
                onValue.accept(KeyValue.text(reply.bytes()));
            } else {
                failedReads.add(() -> {
                    open--;
                    read(shard, key, onValue);
                });
            }
        });
    }

    private void checkNewest(final int key, final String value) {
        final long newest = acknowledged[key] - 1;
        final long found = value == null ? -1 : Long.parseLong(value) - first;
        if (found < newest) {
            lost.add("write " + newest + " of key " + key(key) + " was acknowledged, but the key"
                    + " holds " + (value == null ? "no value"
                            : found < 0 ? "a value from before this run" : "write " + found));
        }
    }

    private void checkAbsent(final int key, final int other, final String value) {
        if (value != null) {
            lost.add("key " + key(key) + " of shard " + shardOf[key] + " was answered by shard "
                    + other);
        }
    }

    // ---- what became of it ----------------------------------------------------------------------

    /** A sentence for each write that {@link #readBack} did not find. */
    List<String> lost() {
        return open > 0 ? List.of("acknowledged writes could not be read back in time") : lost;
    }

    /** Returns the times at which a shard's commits began to name another leader. */
    LongStream newLeadersNs(final int shard) {
        return firstOfLeaders.stream().filter(i -> shard(i) == shard)
                .mapToLong(i -> loop.answeredNs(i, 0));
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
