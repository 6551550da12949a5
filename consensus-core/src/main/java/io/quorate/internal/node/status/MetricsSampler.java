package io.quorate.internal.node.status;

import io.quorate.internal.raft.Raft;
import io.quorate.node.Metric;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures what a node's counters lack: times, bytes and the lag of followers. It does nothing
 * until metrics are asked for, and then allocates only when the members change. The node's thread
 * calls {@link #sample} and {@link #onApplied}; any thread reads.
 */
public final class MetricsSampler {
    private static final long LAG_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long UNKNOWN = -1;

    private record Follower(int id, AtomicLong lag) {
    }

    final DurationMetric sync = new DurationMetric();
    final DurationMetric commit = new DurationMetric();
    final DurationMetric apply = new DurationMetric();
    public final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    final long firstTerm;
    private final int self;
    private final Raft raft;
    private final CounterValues counters;
    private final AtomicLong appliedBytes = new AtomicLong();
    private volatile boolean isOn;
    private volatile List<Follower> followers = List.of();
    private long configurationIndex;
    private long configurationTerm;      // another leader may replace the entry at that index
    private long laggedNs;

    /** Creates a sampler that asks {@code raft} only about the followers and the first term. */
    public MetricsSampler(final int self, final Raft raft, final CounterValues counters) {
        this.self = self;
        this.raft = raft;
        this.counters = counters;
        firstTerm = raft.term();
        listFollowers();
    }

    /** Any thread: begins to measure. */
    public void turnOn() {
        isOn = true;
    }

    /** Looks at the log's positions, once the counters of this duty cycle are set. */
    public void sample(final long nowNs, final long bytesApplied) {
        if (isOn) {
            appliedBytes.setRelease(bytesApplied);
            sampleNow(nowNs);
        }
    }

    private void sampleNow(final long nowNs) {
        final boolean isLeader = counters.role() == Role.LEADER;
        final long lastIndex = counters.get(NodeCounter.LAST_INDEX);
        sync.follow(nowNs, lastIndex, counters.get(NodeCounter.DURABLE_INDEX));
        if (isLeader) {
            commit.follow(nowNs, lastIndex, counters.get(NodeCounter.COMMIT_INDEX));
        } else {
            commit.skipTo(lastIndex);
        }
        if (Math.abs(nowNs - laggedNs) >= LAG_INTERVAL_NS) {
            laggedNs = nowNs;
            sampleLags(isLeader, lastIndex);
        }
    }

    private void sampleLags(final boolean isLeader, final long lastIndex) {
        if (configurationIndex != raft.configurationIndex() || configurationTerm != raft.term()) {
            listFollowers();
        }
        final List<Follower> all = followers;
        for (int i = 0; i < all.size(); i++) {
            final Follower follower = all.get(i);
            follower.lag.setRelease(isLeader
                    ? lastIndex - raft.status().matchIndex(follower.id) : UNKNOWN);
        }
    }

    /** Makes the lag of all followers unknown, as this member has stopped. */
    public void forgetLags() {
        followers.forEach(follower -> follower.lag.setRelease(UNKNOWN));
    }

    private void listFollowers() {
        configurationIndex = raft.configurationIndex();
        configurationTerm = raft.term();
        final List<Integer> ids = raft.configuration().members().stream()
                .map(Configuration.Member::id).filter(id -> id != self).toList();
        if (!ids.equals(others())) {
            followers = ids.stream().map(id -> new Follower(id, new AtomicLong(UNKNOWN))).toList();
            listeners.forEach(listener -> ForkJoinPool.commonPool().execute(listener));
        }
    }

    /** Whether metrics were asked for, so that times are worth measuring. */
    public boolean isOn() {
        return isOn;
    }

    /** Records how long the state machine took for a batch of entries. */
    public void onApplied(final long tookNs) {
        apply.add(tookNs);
    }

    /** Creates all metrics but those of followers. */
    public List<Metric> metrics(final NodeCounters published) {
        return MetricCatalog.of(published, this);
    }

    /** Creates the metric of a follower's lag. */
    public Metric lagMetric(final int followerId) {
        return MetricCatalog.lag(followerId, this);
    }

    /** The ids of the other members. */
    public List<Integer> others() {
        return followers.stream().map(Follower::id).toList();
    }

    /** Entries that a follower lacks; NaN unless this member leads. */
    double lag(final int id) {
        return followers.stream().filter(follower -> follower.id == id)
                .mapToLong(follower -> follower.lag.get()).filter(lag -> lag != UNKNOWN)
                .asDoubleStream().findFirst().orElse(Double.NaN);
    }

    long appliedBytes() {
        return appliedBytes.get();
    }

    /** A sum of durations and their number. The node's thread measures; any thread reads. */
    static final class DurationMetric {
        private static final long NONE = 0;

        private final AtomicLong count = new AtomicLong();
        private final AtomicLong totalNs = new AtomicLong();
        private long seenIndex = Long.MAX_VALUE;
        private long awaitedIndex = NONE;
        private long sinceNs;

        /** Adds a duration. */
        void add(final long ns) {
            totalNs.setRelease(totalNs.getPlain() + ns);
            count.setRelease(count.getPlain() + 1);
        }

        /**
         * Samples the time from an entry's arrival until it is done. Only one entry is tracked at a
         * time.
         */
        void follow(final long nowNs, final long arrivedIndex, final long doneIndex) {
            if (awaitedIndex == NONE && arrivedIndex > seenIndex) {
                awaitedIndex = arrivedIndex;
                sinceNs = nowNs;
            }
            if (arrivedIndex < awaitedIndex) {
                awaitedIndex = NONE;                         // the entry was truncated
            } else if (awaitedIndex != NONE && doneIndex >= awaitedIndex) {
                awaitedIndex = NONE;
                add(nowNs - sinceNs);
            }
            seenIndex = arrivedIndex;
        }

        /** Abandons the sampled entry, and samples none up to {@code arrivedIndex}. */
        void skipTo(final long arrivedIndex) {
            awaitedIndex = NONE;
            seenIndex = arrivedIndex;
        }

        long count() {
            return count.get();
        }

        long totalNs() {
            return totalNs.get();
        }
    }
}
