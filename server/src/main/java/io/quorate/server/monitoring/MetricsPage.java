package io.quorate.server.monitoring;

import io.quorate.node.Metric;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Collects samples, and writes them in a {@link MetricsFormat}. A {@link Metric} gets
 * the name that Micrometer's registry for Prometheus gives it, so one dashboard serves both.
 */
final class MetricsPage {
    private final MetricsFormat format;
    /** By name, as the samples of one family must stand together. */
    private final Map<String, StringBuilder> families = new LinkedHashMap<>();

    MetricsPage(final MetricsFormat format) {
        this.format = format;
    }

    /** Adds a metric, with the labels {@code ofMember} that identify its member. */
    void add(final Metric metric, final Map<String, String> ofMember) {
        final String name = metric.name().replace('.', '_')
                + (metric.unit().isEmpty() ? "" : "_" + metric.unit());
        final Map<String, String> labels = new LinkedHashMap<>(ofMember);
        labels.putAll(metric.tags());
        final String ofCounter = format == MetricsFormat.OPEN_METRICS ? name : name + "_total";
        switch (metric.kind()) {
            case GAUGE -> gauge(name, metric.description(), labels, metric.value());
            case COUNTER -> family(ofCounter, "counter", metric.description())
                    .append(sample(name + "_total", labels, metric.value()));
            case TIMER -> family(name, "summary", metric.description())
                    .append(sample(name + "_count", labels, (double) metric.count()))
                    .append(sample(name + "_sum", labels, metric.value()));
        }
    }

    void gauge(final String name, final String help, final Map<String, String> labels,
            final double value) {
        family(name, "gauge", help).append(sample(name, labels, value));
    }

    private StringBuilder family(final String name, final String type, final String help) {
        return families.computeIfAbsent(name, absent -> new StringBuilder(
                "# TYPE " + name + " " + type + "\n# HELP " + name + " " + escaped(help) + "\n"));
    }

    private static String sample(final String name, final Map<String, String> labels,
            final double value) {
        final StringJoiner pairs = new StringJoiner(",", name + "{", "} ");
        labels.forEach((key, text) -> pairs.add(key + "=\"" + escaped(text) + "\""));
        return pairs + (value == Math.rint(value) ? Long.toString((long) value)
                : Double.toString(value)) + "\n";
    }

    private static String escaped(final String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    @Override
    public String toString() {
        return String.join("", families.values()) + "# EOF\n";   // a comment in plain text
    }
}
