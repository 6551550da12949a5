package io.quorate.node.health;

import io.quorate.node.NodeCounter;
import io.quorate.node.ProcessReport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * A member's counters, and its {@link ProcessReport}, as bodies of replies to a client. Each begins
 * with a 0 where a status begins with the member's id: a member that does not know the request
 * answers with its status. Counters go by their labels, so builds may differ in them.
 */
public final class ReportCodec {
    /** The level of a request for the status that asks for the counters instead. */
    public static final int COUNTERS_LEVEL = 2;
    /** The level that asks for the report. */
    public static final int REPORT_LEVEL = 3;

    private ReportCodec() {
    }

    /** Encodes the counters as the body of a reply. */
    public static byte[] encodeCounters(final ToLongFunction<NodeCounter> counters) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(0);
            for (final NodeCounter counter : NodeCounter.values()) {
                out.writeUTF(counter.label());
                out.writeLong(counters.applyAsLong(counter));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes the counters by label, in the member's order; empty if the reply is a plain status.
     */
    public static Map<String, Long> decodeCounters(final byte[] body) {
        final Map<String, Long> counters = new LinkedHashMap<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(body))) {
            final boolean isStatus = in.readInt() != 0;
            while (!isStatus && in.available() > 0) {
                counters.put(in.readUTF(), in.readLong());
            }
        } catch (final IOException e) {
            throw new IllegalArgumentException("a member's counters are cut short", e);
        }
        return counters;
    }

    /** Encodes the report as the body of a reply. */
    public static byte[] encode(final ProcessReport report) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(0);
            out.writeUTF(report.platform());
            out.writeUTF(report.settings());
            out.writeUTF(report.log());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Decodes a report; returns an empty one if the reply is a plain status. */
    public static ProcessReport decode(final byte[] body) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(body))) {
            return in.readInt() != 0 ? new ProcessReport("", "", "")
                    : new ProcessReport(in.readUTF(), in.readUTF(), in.readUTF());
        } catch (final IOException e) {
            throw new IllegalArgumentException("a member's report is cut short", e);
        }
    }
}
