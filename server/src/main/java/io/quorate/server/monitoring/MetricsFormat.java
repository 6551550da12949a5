package io.quorate.server.monitoring;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text formats of {@code /metrics}. They have the same samples, and differ in comments. */
enum MetricsFormat {
    /** Prometheus' own format, which every scraper reads. */
    PROMETHEUS("text/plain", "0.0.4"),
    /** Describes a counter under its name without {@code _total}. */
    OPEN_METRICS("application/openmetrics-text", "1.0.0");

    private static final Pattern QUALITY = Pattern.compile("(?i);\\s*q=([01](\\.\\d*)?|\\.\\d+)");

    private final String mediaType;
    private final String version;

    MetricsFormat(final String mediaType, final String version) {
        this.mediaType = mediaType;
        this.version = version;
    }

    /** Chooses OpenMetrics if the Accept headers name it and do not prefer plain text. */
    static MetricsFormat acceptedBy(final List<String> headers) {
        final double quality = OPEN_METRICS.qualityIn(headers);
        return quality > 0 && quality >= PROMETHEUS.qualityIn(headers) ? OPEN_METRICS : PROMETHEUS;
    }

    private double qualityIn(final List<String> headers) {
        double best = 0;
        for (final String range : String.join(",", headers).split(",", -1)) {
            if (range.split(";", 2)[0].strip().equalsIgnoreCase(mediaType)) {
                final Matcher quality = QUALITY.matcher(range);
                best = Math.max(best, quality.find() ? Double.parseDouble(quality.group(1)) : 1);
            }
        }
        return best;
    }

    String contentType() {
        return mediaType + "; version=" + version + "; charset=utf-8";
    }
}
