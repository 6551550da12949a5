package io.quorate.internal.node.status;

import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation;
import io.quorate.node.Explanation.Detail;
import io.quorate.node.Explanation.Finding;
import io.quorate.node.Explanation.Subject;
import io.quorate.node.NodeCounter;
import io.quorate.node.ProcessReport;
import io.quorate.security.ClearText;
import io.quorate.security.SecurityMode;
import io.quorate.security.SecurityStatus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The bodies of the replies that a client can ask for in place of the plain status. Each begins
 * with a 0 where a status begins with the member's id.
 * Counters go by their labels, so builds may differ in them.
 */
public final class ExtendedStatusCodec {
    /** The level of a request for the status that asks for the explanation instead. */
    public static final int EXPLANATION_LEVEL = 1;
    /** The level of a request for the status that asks for the counters instead. */
    public static final int COUNTERS_LEVEL = 2;
    /** The level that asks for the report. */
    public static final int REPORT_LEVEL = 3;
    /** The level of a request for the status that asks for its security instead. */
    public static final int SECURITY_LEVEL = 4;
    /** Writes what follows the 0. */
    private interface FieldWriter {
        void write(DataOutputStream out) throws IOException;
    }

    /** Reads what follows the 0. */
    private interface FieldReader<T> {
        T read(DataInputStream in) throws IOException;
    }

    private ExtendedStatusCodec() {
    }

    /** Returns a body with these fields. */
    private static byte[] frame(final FieldWriter fields) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(0);
            fields.write(out);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a reply's body with {@code fields}.
     *
     * @throws IllegalArgumentException with the message {@code ifCutShort}
     */
    private static <T> T unframe(final byte[] body, final FieldReader<T> fields,
            final String ifCutShort) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(body))) {
            in.skipNBytes(Integer.BYTES);
            return fields.read(in);
        } catch (final IOException e) {
            throw new IllegalArgumentException(ifCutShort, e);
        }
    }

    /** Encodes the status as the body of a reply. */
    public static byte[] encode(final SecurityStatus status) {
        return frame(out -> {
            out.writeUTF(status.members().name());
            out.writeUTF(status.clients().name());
            out.writeUTF(status.key());
            out.writeInt(status.clearTextCount());
            out.writeByte(status.clearText().size());
            for (final ClearText other : status.clearText()) {
                out.writeInt(other.memberId());
                out.writeUTF(other.address());
                out.writeUTF(other.reason());
            }
            out.writeByte(status.unproved().size());
            for (final int id : status.unproved()) {
                out.writeInt(id);
            }
            out.writeUTF(status.refusal());
        });
    }

    /** Decodes the security status. */
    public static SecurityStatus decodeSecurity(final byte[] body) {
        return unframe(body,
                in -> new SecurityStatus(SecurityMode.valueOf(in.readUTF()),
                        SecurityMode.valueOf(in.readUTF()), in.readUTF(), in.readInt(),
                        readClearText(in), readIds(in), in.readUTF()),
                "a member's security status is truncated");
    }

    private static List<ClearText> readClearText(final DataInputStream in) throws IOException {
        final List<ClearText> clear = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            clear.add(new ClearText(in.readInt(), in.readUTF(), in.readUTF()));
        }
        return clear;
    }

    private static List<Integer> readIds(final DataInputStream in) throws IOException {
        final List<Integer> ids = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            ids.add(in.readInt());
        }
        return ids;
    }

    /** Encodes the counters as the body of a reply. */
    public static byte[] encodeCounters(final ToLongFunction<NodeCounter> counters) {
        return frame(out -> {
            for (final NodeCounter counter : NodeCounter.values()) {
                out.writeUTF(counter.label());
                out.writeLong(counters.applyAsLong(counter));
            }
        });
    }

    /** Decodes the counters by label, in the member's order. */
    public static Map<String, Long> decodeCounters(final byte[] body) {
        final Map<String, Long> counters = new LinkedHashMap<>();
        return unframe(body, in -> {
            while (in.available() > 0) {
                counters.put(in.readUTF(), in.readLong());
            }
            return counters;
        }, "a member's counters are truncated");
    }

    /** Encodes the report as the body of a reply. */
    public static byte[] encode(final ProcessReport report) {
        return frame(out -> {
            out.writeUTF(report.platform());
            out.writeUTF(report.settings());
            out.writeUTF(report.log());
        });
    }

    /** Decodes a report. */
    public static ProcessReport decodeReport(final byte[] body) {
        return unframe(body,
                in -> new ProcessReport(in.readUTF(), in.readUTF(), in.readUTF()),
                "a member's report is truncated");
    }

    /** Encodes the explanation as the body of a reply. */
    public static byte[] encode(final Explanation explanation) {
        return frame(out -> {
            out.writeUTF(explanation.node());
            out.writeUTF(explanation.cluster().name());
            out.writeInt(explanation.findings().size());
            for (final Finding finding : explanation.findings()) {
                out.writeUTF(finding.subject().name());
                out.writeUTF(finding.sentence());
                out.writeInt(finding.details().size());
                for (final Detail detail : finding.details()) {
                    out.writeInt(detail.member());
                    out.writeUTF(detail.sentence());
                }
            }
        });
    }

    /** Decodes an explanation. */
    public static Explanation decodeExplanation(final byte[] body) {
        return unframe(body, ExtendedStatusCodec::explanation,
                "a member's explanation is truncated");
    }

    private static Explanation explanation(final DataInputStream in) throws IOException {
        final String node = in.readUTF();
        final ClusterHealth cluster = ClusterHealth.valueOf(in.readUTF());
        final List<Finding> findings = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            findings.add(new Finding(subject(in.readUTF()), in.readUTF(), details(in)));
        }
        return new Explanation(node, cluster, findings);
    }

    /** Parses a finding's subject; an unknown one, from a newer build, becomes {@code HEALTH}. */
    private static Subject subject(final String name) {
        return Stream.of(Subject.values()).filter(subject -> subject.name().equals(name))
                .findFirst().orElse(Subject.HEALTH);
    }

    private static List<Detail> details(final DataInputStream in) throws IOException {
        final List<Detail> details = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            details.add(new Detail(in.readInt(), in.readUTF()));
        }
        return details;
    }
}
