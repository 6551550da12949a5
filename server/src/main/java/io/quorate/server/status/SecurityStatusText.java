package io.quorate.server.status;

import io.quorate.security.SecurityMode;
import io.quorate.security.SecurityStatus;
import io.quorate.server.client.MemberShardStatuses;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What {@code status} says of security: modes, clear text, and whether keys can be required. */
final class SecurityStatusText {
    private SecurityStatusText() {
    }

    /**
     * Returns the lines about security that {@code status} prints; none while no member has keys.
     */
    static List<String> of(final List<MemberShardStatuses> answers) {
        final List<MemberShardStatuses> told =
                answers.stream().filter(answer -> answer.security() != null).toList();
        final List<String> lines = new ArrayList<>();
        if (told.stream().allMatch(answer -> answer.security().members() == SecurityMode.OFF)) {
            return lines;
        }
        told.stream().collect(Collectors.groupingBy(answer -> modes(answer.security()),
                LinkedHashMap::new,
                Collectors.mapping(answer -> answer.member().id(), Collectors.toList())))
                .forEach((modes, ids) -> lines.add(modes + " on members " + ids));
        told.forEach(answer -> addTroubles("member " + answer.member().id(), answer.security(),
                lines));
        nextStep(answers).ifPresent(lines::add);
        return lines;
    }

    private static String modes(final SecurityStatus security) {
        return "security = " + security.members().label()
                + (security.clients() == security.members() ? ""
                        : ", security.clients = " + security.clients().label());
    }

    private static void addTroubles(final String member, final SecurityStatus security,
            final List<String> lines) {
        security.clearText()
                .forEach(other -> lines.add(member + " communicates in clear text with " + other));
        if (security.clearTextCount() > security.clearText().size()) {
            lines.add(member + " communicates in clear text with "
                    + (security.clearTextCount() - security.clearText().size()) + " more");
        }
        if (!security.unproved().isEmpty()) {
            lines.add(member + " has not verified the keys of members " + security.unproved()
                    + ": they are down, or one side does not list the other's key");
        }
        if (security.hasRefusedList()) {
            lines.add(member + " keeps its old list of keys: " + security.refusal());
        }
    }

    private static Optional<String> nextStep(final List<MemberShardStatuses> answers) {
        if (all(answers, security -> security.clients() == SecurityMode.REQUIRED)) {
            return Optional.empty();
        }
        if (couldRequire(answers)) {
            return Optional.of("security = required would cut off nobody who is connected");
        }
        return all(answers, SecurityStatus::hasAllMembersSealed)
                && !all(answers, security -> security.members() == SecurityMode.REQUIRED)
                        ? Optional.of("security = required would cut off only those clients;"
                                + " security.clients = accepted would keep them")
                        : Optional.empty();
    }

    /**
     * Whether {@code security = required} would work: all connections of all members are encrypted.
     */
    static boolean couldRequire(final List<MemberShardStatuses> answers) {
        return all(answers,
                security -> security.hasAllMembersSealed() && security.clearTextCount() == 0);
    }

    private static boolean all(final List<MemberShardStatuses> answers,
            final Predicate<SecurityStatus> isSo) {
        return answers.stream()
                .allMatch(answer -> answer.security() != null && isSo.test(answer.security()));
    }
}
