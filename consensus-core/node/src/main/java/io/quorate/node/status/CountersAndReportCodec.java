package io.quorate.node.status;

import io.quorate.node.NodeCounter;
import io.quorate.node.ProcessReport;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * A member's counters, and its {@link ProcessReport}, as bodies of replies to a client. Counters go
 * by their labels, so builds may differ in them.
 */
public final class CountersAndReportCodec {
    /** The level of a request for the status that asks for the counters instead. */
    public static final int COUNTERS_LEVEL = 2;
    /** The level that asks for the report. */
    public static final int REPORT_LEVEL = 3;

    private CountersAndReportCodec() {
    }

    /** Encodes the counters as the body of a reply. */
    public static byte[] encodeCounters(final ToLongFunction<NodeCounter> counters) {
        return ExtendedStatusCodec.encode(out -> {
            for (final NodeCounter counter : NodeCounter.values()) {
                out.writeUTF(counter.label());
                out.writeLong(counters.applyAsLong(counter));
            }
        });
    }

    /**
     * Decodes the counters by label, in the member's order; empty if the reply is a plain status.
     */
    public static Map<String, Long> decodeCounters(final byte[] body) {
        final Map<String, Long> counters = new LinkedHashMap<>();
        return ExtendedStatusCodec.decode(body, in -> {
            while (in.available() > 0) {
                counters.put(in.readUTF(), in.readLong());
            }
            return counters;
        }, () -> counters, "a member's counters are cut short");
    }

    /** Encodes the report as the body of a reply. */
    public static byte[] encode(final ProcessReport report) {
        return ExtendedStatusCodec.encode(out -> {
            out.writeUTF(report.platform());
            out.writeUTF(report.settings());
            out.writeUTF(report.log());
        });
    }

    /** Decodes a report; returns an empty one if the reply is a plain status. */
    public static ProcessReport decode(final byte[] body) {
        return ExtendedStatusCodec.decode(body,
                in -> new ProcessReport(in.readUTF(), in.readUTF(), in.readUTF()),
                () -> new ProcessReport("", "", ""), "a member's report is cut short");
    }
}
