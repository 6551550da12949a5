package io.quorate.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.node.Metric;
import io.quorate.node.NodeMetrics;
import io.quorate.node.RaftNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Registers the metrics of a member as meters, which docs/reference/metrics-and-exit-codes.md
 * lists. Spring Boot binds a bean of this class by itself; elsewhere:
 * <pre>
 *   new QuorateMetrics(node).bindTo(registry);
 * </pre>
 * Close it with the node: while its meters are registered, those of a node that is started again
 * with the same id are not. Any thread may call.
 */
public final class QuorateMetrics implements MeterBinder, AutoCloseable {
    private final NodeMetrics metrics;
    private final Map<MeterRegistry, Map<Metric, Meter>> bound = new HashMap<>();
    private final Runnable onChange = this::update;

    /** Creates the binder for that member; for shards, create one for each. */
    public QuorateMetrics(final RaftNode node) {
        metrics = node.metrics();
    }

    @Override
    public synchronized void bindTo(final MeterRegistry registry) {
        if (bound.isEmpty()) {
            metrics.addListener(onChange);
        }
        bound.putIfAbsent(registry, new HashMap<>());
        update();
    }

    /** Adds the meters of members that have joined, and removes those of members that have left. */
    private synchronized void update() {
        final List<Metric> current = metrics.list();
        bound.forEach((registry, meters) -> {
            for (final Metric metric : List.copyOf(meters.keySet())) {
                if (!current.contains(metric)) {
                    registry.remove(meters.remove(metric));
                }
            }
            for (final Metric metric : current) {
                meters.computeIfAbsent(metric, absent -> register(metric, registry));
            }
        });
    }

    private Meter register(final Metric metric, final MeterRegistry registry) {
        final List<Tag> tags = new ArrayList<>();
        metrics.tags().forEach((key, value) -> tags.add(Tag.of(key, value)));
        metric.tags().forEach((key, value) -> tags.add(Tag.of(key, value)));
        final String unit = metric.unit().isEmpty() ? null : metric.unit();
        return switch (metric.kind()) {
            // Held weakly, the gauges of a failed node would turn NaN and so end its alert.
            case GAUGE -> Gauge.builder(metric.name(), metric, Metric::value).baseUnit(unit)
                    .strongReference(true)
                    .description(metric.description()).tags(tags).register(registry);
            case COUNTER -> FunctionCounter.builder(metric.name(), metric, Metric::value)
                    .baseUnit(unit).description(metric.description()).tags(tags).register(registry);
            case TIMER -> FunctionTimer
                    .builder(metric.name(), metric, Metric::count, Metric::value, TimeUnit.SECONDS)
                    .description(metric.description()).tags(tags).register(registry);
        };
    }

    /** Removes its meters from all registries. Idempotent. */
    @Override
    public synchronized void close() {
        metrics.removeListener(onChange);
        bound.forEach((registry, meters) -> meters.values().forEach(registry::remove));
        bound.clear();
    }
}
