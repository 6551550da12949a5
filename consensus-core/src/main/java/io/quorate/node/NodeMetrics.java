package io.quorate.node;

import io.quorate.internal.node.status.MetricsSampler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The metrics of a member, for any monitoring system; docs/reference/metrics-and-exit-codes.md
 * lists them. Reading them never waits for the node. So two values may be one duty cycle apart, and
 * a client may have its answer before a metric counts it. Any thread may call.
 */
public final class NodeMetrics {
    private final String group;
    private final int member;
    private final MetricsSampler sampler;
    private final List<Metric> fixed;
    private final Map<Integer, Metric> lags = new ConcurrentHashMap<>();

    NodeMetrics(final String group, final int member, final NodeCounters counters,
            final MetricsSampler sampler) {
        this.group = group;
        this.member = member;
        this.sampler = sampler;
        fixed = sampler.metrics(counters);
    }

    /**
     * Returns the tags that identify this member within a process: {@code group}, then
     * {@code member}.
     */
    public Map<String, String> tags() {
        final Map<String, String> tags = new LinkedHashMap<>();
        tags.put("group", group);
        tags.put("member", Integer.toString(member));
        return tags;
    }

    /**
     * Returns all metrics. The objects stay the same between calls; only the metrics of followers
     * are added and removed.
     */
    public List<Metric> list() {
        final List<Metric> all = new ArrayList<>(fixed);
        for (final int follower : sampler.others()) {
            all.add(lags.computeIfAbsent(follower, sampler::lagMetric));
        }
        return all;
    }

    /** Runs a listener after {@link #list} has changed, on a thread that is not the node's. */
    public void addListener(final Runnable listener) {
        sampler.listeners.add(listener);
    }

    /** Removes a listener. A call that has begun may still run. */
    public void removeListener(final Runnable listener) {
        sampler.listeners.remove(listener);
    }
}
