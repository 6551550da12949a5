package io.quorate.node.status;

import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation.Detail;
import io.quorate.node.Explanation.Finding;
import io.quorate.node.Explanation.Subject;
import io.quorate.node.Explanation;
import io.quorate.node.MemberStatus;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** An {@link Explanation} as the body of a reply to a client. */
public final class ExplanationCodec {
    /** The level of a request for the status that asks for the explanation instead. */
    public static final int LEVEL = 1;

    private ExplanationCodec() {
    }

    /** Encodes the explanation as the body of a reply. */
    public static byte[] encode(final Explanation explanation) {
        return ExtendedStatusCodec.encode(out -> {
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

    /** Reads a reply; a status becomes an explanation without findings. */
    public static Explanation decode(final byte[] body) {
        return ExtendedStatusCodec.decode(body, ExplanationCodec::explanation, () -> {
            final MemberStatus status = MemberStatus.of(body);
            return new Explanation(status.toString(), status.cluster(), List.of());
        }, "a member's explanation is cut short");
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
