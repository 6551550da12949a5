package io.quorate.jmx;

import io.quorate.node.Metric;
import io.quorate.node.NodeMetrics;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.ImmutableDescriptor;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ReflectionException;

/**
 * Shows each metric as a read-only attribute: {@code quorate.follower.lag} of follower 3 is
 * {@code FollowerLag3}. A timer is two attributes, which end in {@code Seconds} and {@code Count}.
 */
final class MetricsBean implements DynamicMBean {
    private record Source(Metric metric, String unit, Supplier<Double> value) {
    }

    private final NodeMetrics metrics;

    MetricsBean(final NodeMetrics metrics) {
        this.metrics = metrics;
    }

    private Map<String, Source> sources() {
        final Map<String, Source> all = new LinkedHashMap<>();
        for (final Metric metric : metrics.list()) {
            final String name = attributeName(metric);
            final Source value = new Source(metric, metric.unit(), metric::value);
            if (metric.kind() == Metric.Kind.TIMER) {
                all.put(name + "Seconds", value);
                all.put(name + "Count", new Source(metric, "", () -> (double) metric.count()));
            } else {
                all.put(metric.unit().equals("bytes") ? name + "Bytes" : name, value);
            }
        }
        return all;
    }

    private static String attributeName(final Metric metric) {
        final String words = metric.name() + "." + String.join(".", metric.tags().values());
        final StringBuilder name = new StringBuilder();
        Stream.of(words.split("[._-]")).skip(1).forEach(word -> name
                .append(word.substring(0, 1).toUpperCase(Locale.ROOT)).append(word.substring(1)));
        return name.toString();
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        final MBeanAttributeInfo[] attributes = sources().entrySet().stream()
                .map(entry -> describe(entry.getKey(), entry.getValue()))
                .toArray(MBeanAttributeInfo[]::new);
        return new MBeanInfo(NodeMetrics.class.getName(), "A member of a Quorate cluster",
                attributes, null, null, null);
    }

    private static MBeanAttributeInfo describe(final String name, final Source source) {
        final String type = source.metric.kind() == Metric.Kind.GAUGE ? "gauge" : "counter";
        return new MBeanAttributeInfo(name, "double", source.metric.description(), true, false,
                false, new ImmutableDescriptor(Map.of("metricType", type, "units", source.unit)));
    }

    @Override
    public Object getAttribute(final String name) throws AttributeNotFoundException {
        final Source source = sources().get(name);
        if (source == null) {
            throw new AttributeNotFoundException(name);
        }
        return source.value.get();
    }

    @Override
    public AttributeList getAttributes(final String[] names) {
        final Map<String, Source> sources = sources();
        final AttributeList found = new AttributeList();
        Stream.of(names).filter(sources::containsKey)
                .forEach(name -> found.add(new Attribute(name, sources.get(name).value.get())));
        return found;
    }

    @Override
    public void setAttribute(final Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(attribute.getName() + " cannot be set");
    }

    @Override
    public AttributeList setAttributes(final AttributeList attributes) {
        return new AttributeList();
    }

    @Override
    public Object invoke(final String operation, final Object[] arguments, final String[] types)
            throws ReflectionException {
        throw new ReflectionException(new NoSuchMethodException(operation));
    }
}
