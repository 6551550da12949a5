package io.quorate.node.health;

import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation.Detail;
import io.quorate.node.Explanation.Finding;
import io.quorate.node.Explanation.Subject;
import io.quorate.node.Explanation;
import io.quorate.node.MemberStatus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * An {@link Explanation} as the body of a reply to a client. It begins with a 0 where a status
 * begins with the member's id: a member that does not know the request answers with its status.
 */
public final class ExplanationCodec {
    /** The level of a request for the status that asks for the explanation instead. */
    public static final int LEVEL = 1;

    private ExplanationCodec() {
    }

    /** Encodes the explanation as the body of a reply. */
    public static byte[] encode(final Explanation explanation) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(0);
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
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Reads a reply; a status becomes an explanation without findings. */
    public static Explanation decode(final byte[] body) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(body))) {
            if (in.readInt() != 0) {
                final MemberStatus status = MemberStatus.of(body);
                return new Explanation(status.toString(), status.cluster(), List.of());
            }
            final String node = in.readUTF();
            final ClusterHealth cluster = ClusterHealth.valueOf(in.readUTF());
            final List<Finding> findings = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                findings.add(new Finding(subject(in.readUTF()), in.readUTF(), details(in)));
            }
            return new Explanation(node, cluster, findings);
        } catch (final IOException e) {
            throw new IllegalArgumentException("a member's explanation is cut short", e);
        }
    }

    /** Parses a subject. An unknown one, from a newer build, counts as health. */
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
