package io.quorate.internal.node.status;

import io.quorate.internal.raft.ClusterFounding.Answer;
import io.quorate.node.Explanation.Detail;
import io.quorate.raft.Configuration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Says why a member without a cluster's log waits, and what an operator can do. It advises founding
 * only if all listed members have answered that they are empty.
 */
final class FoundingExplainer {
    private final int self;
    private final Configuration listed;
    private final SortedMap<Integer, Answer> answers;
    private final int logHolder;
    private final boolean waitsForOrder;
    private final boolean isEmpty;

    FoundingExplainer(final MemberReport report) {
        self = report.standing().id();
        listed = report.standing().configuration();
        isEmpty = report.standing().log().lastIndex() == 0;
        answers = report.foundingAnswers();
        logHolder = report.logHolder();
        waitsForOrder = report.waitsForOrder();
    }

    /** Whether this member lacks an order, a log that another has, or the answers of all. */
    boolean isWaiting() {
        return listed.member(self) != null && (waitsForOrder || logHolder != 0
                || answers.values().stream().anyMatch(answer -> answer != Answer.EMPTY));
    }

    /** Returns why this member waits, as text to follow its name. */
    String reason() {
        final List<Integer> holders = those(Answer.HAS_LOG);
        if (!holders.isEmpty()) {
            return "has an empty log and member " + holders.getFirst() + " has a log with entries,"
                    + " so it does not start a new cluster";
        } else if (logHolder != 0) {
            return "has learned that member " + logHolder + " has a log, so it waits for that"
                    + " member instead of starting a new cluster";
        }
        return waitsForOrder
                ? "has an empty log, and waits until you found a cluster or a leader takes it in"
                : "has an empty log, and founds a cluster when all listed members answer that they"
                        + " are empty and list the same members";
    }

    /** What each other listed member has answered. */
    List<Detail> details() {
        return answers.entrySet().stream()
                .map(entry -> new Detail(entry.getKey(), words(entry.getValue()))).toList();
    }

    private static String words(final Answer answer) {
        return switch (answer) {
            case SILENT -> "does not answer";
            case EMPTY -> "is empty, and lists the same members";
            case HAS_LOG -> "has a log";
            case KNOWS_LOG -> "is empty, and knows of a member that has a log";
            case LISTS_OTHERS -> "is empty, and lists other members or roles; list the same"
                    + " members in every member's file";
            case JOINS -> "is set to join an existing cluster; remove join = true from its"
                    + " file, or remove it from the other members' files";
        };
    }

    /** Returns the operator's next step. */
    String advice() {
        final List<Integer> silent = those(Answer.SILENT);
        final String address = listed.member(self).address();
        if (answers.containsValue(Answer.HAS_LOG) || !isEmpty || hasUnlistedHolder()) {
            return "check that this member has the right directory; if it has lost its disk, run"
                    + " \"members replace " + self + "\", and if it is new, \"members add " + self
                    + " " + (address.isEmpty() ? "HOST:PORT" : address) + "\". Both need a leader,"
                    + " so start all other members; if a majority has lost its disks, follow"
                    + " docs/operate/repair.md#lost-majority";
        } else if (!silent.isEmpty()) {
            return "start " + members(silent) + ", or check why there is no answer";
        } else if (answers.containsValue(Answer.LISTS_OTHERS)
                || answers.containsValue(Answer.JOINS)) {
            return "correct the files as named above, and restart those members";
        }
        return "all listed members are empty. If the cluster is new, run \"quorate client FILE"
                + " found\" or call found(). If it has had data, check the members' directories"
                + " instead, or restore a backup";
    }

    private boolean hasUnlistedHolder() {
        return logHolder != 0 && listed.member(logHolder) == null;
    }

    /** Returns why an order has failed that allowed the members {@code without} to be silent. */
    String refusal(final Set<Integer> without) {
        final String objections = answers.entrySet().stream()
                .filter(entry -> entry.getValue().isObjection())
                .map(entry -> "member " + entry.getKey() + " " + words(entry.getValue()))
                .collect(Collectors.joining("; "));
        final List<Integer> silent =
                those(Answer.SILENT).stream().filter(id -> !without.contains(id)).toList();
        if (logHolder != 0 && answers.getOrDefault(logHolder, Answer.SILENT) == Answer.SILENT) {
            return "member " + self + " has learned that member " + logHolder + " has a log, so the"
                    + " cluster exists; start that member. If its data is lost, empty the"
                    + " directories of the others, and found the cluster then";
        } else if (!objections.isEmpty()) {
            return objections;
        }
        return silent.isEmpty() ? "no election finished in time; try again"
                : "member " + self + " gets no answer from " + members(silent)
                        + "; start all members, check their ports and keys, and try again";
    }

    private List<Integer> those(final Answer answer) {
        return answers.entrySet().stream().filter(entry -> entry.getValue() == answer)
                .map(Map.Entry::getKey).toList();
    }

    private static String members(final List<Integer> ids) {
        return (ids.size() == 1 ? "member " : "members ")
                + ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
