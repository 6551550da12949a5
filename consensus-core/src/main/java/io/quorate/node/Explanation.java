package io.quorate.node;

import io.quorate.raft.Role;
import java.util.List;
import java.util.Locale;

/**
 * Why a node or its cluster makes no progress, as seen from that node at one moment.
 * {@link #toString} is meant for people.
 *
 * @param node     the state of the node that explains
 * @param cluster  the health of the cluster as far as this node knows
 * @param findings what waits; empty if nothing does
 */
public record Explanation(String node, ClusterHealth cluster, List<Finding> findings) {
    private static final int SUBJECT_WIDTH = 11;

    /** What a finding is about. */
    public enum Subject {
        /** No leader is known. */
        LEADER,
        /** Entries are not committed. */
        COMMITS,
        /** Committed entries are not applied. */
        APPLYING,
        /** Reads are not answered. */
        READS,
        /** The members are changing. */
        MEMBERS,
        /** The node is not fit to lead. */
        HEALTH,
        /** Requests are refused, as a circuit breaker has tripped. */
        OVERLOAD,
        /** The node has stopped. */
        STOPPED,
        /** A member has a clone, or listens where nobody looks for it. */
        ADDRESSES,
        /** Entries or snapshots were found damaged, on the node's disk or as they arrived. */
        DAMAGE,
        /** Members have executed the log differently. */
        DIVERGENCE;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Something that waits, in a sentence, with the part that each member plays. */
    public record Finding(Subject subject, String sentence, List<Detail> details) {
        /** Keeps a copy. */
        public Finding {
            details = List.copyOf(details);
        }
    }

    /** The part that a member plays in a finding. */
    public record Detail(int member, String sentence) {
    }

    /** Keeps a copy. */
    public Explanation {
        findings = List.copyOf(findings);
    }

    /** The explanation of a node that has stopped. */
    static Explanation ofStopped(final Role role, final Throwable failure) {
        return new Explanation("stopped; it was a " + role, ClusterHealth.RED, List.of(
                new Finding(Subject.STOPPED, failure == null ? "it was closed normally"
                        : "it failed: " + failure, List.of())));
    }

    /** Explains a node that is in a slow call, and has no stand-in. */
    static Explanation ofSilent(final String call) {
        return new Explanation("silent, as one of its parts allows no second thread",
                ClusterHealth.RED,
                List.of(new Finding(Subject.APPLYING, "this member " + call, List.of())));
    }

    /** One line for the node, one for the cluster, one for each finding and each detail. */
    @Override
    public String toString() {
        final StringBuilder lines = new StringBuilder();
        line(lines, "node", node);
        line(lines, "cluster", cluster + ", " + (findings.stream()
                .anyMatch(finding -> finding.subject() == Subject.DIVERGENCE)
                        ? "the members disagree" : cluster.sentence()));
        for (final Finding finding : findings) {
            line(lines, finding.subject().label(), finding.sentence());
            for (final Detail detail : finding.details()) {
                line(lines, "", "member " + pad(Integer.toString(detail.member()), 3)
                        + detail.sentence());
            }
        }
        if (findings.isEmpty()) {
            line(lines, "", "nothing is waiting");
        }
        return lines.toString();
    }

    private static void line(final StringBuilder lines, final String subject,
            final String sentence) {
        lines.append((pad(subject, SUBJECT_WIDTH) + sentence).stripTrailing()).append('\n');
    }

    private static String pad(final String text, final int width) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }
}
