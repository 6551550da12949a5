package io.quorate.node.status;

import io.quorate.node.Explanation.Detail;
import io.quorate.raft.ClusterFounding.Answer;
import io.quorate.raft.Configuration;
import io.quorate.raft.Raft;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Says why a member that has no cluster's log founds none, and what an operator can do. */
public final class BootstrapBlockedReport {
    private final int self;
    private final Configuration listed;
    private final SortedMap<Integer, Answer> answers;
    private final int logHolder;

    /** Takes what that member knows at this moment; on the node's thread. */
    public BootstrapBlockedReport(final int self, final Raft raft) {
        this.self = self;
        listed = raft.configuration();
        answers = raft.founding().answers();
        logHolder = raft.founding().logHolder();
    }

    /**
     * Returns whether this member cannot found a cluster yet, because another member has a log or
     * has not confirmed that it has none.
     */
    public boolean isWaiting() {
        return listed.member(self) != null && (logHolder != 0
                || answers.values().stream().anyMatch(answer -> answer != Answer.EMPTY));
    }

    /** Returns why this member cannot bootstrap a cluster, as text to follow its name. */
    String reason() {
        final List<Integer> holders = those(Answer.HAS_LOG);
        if (!holders.isEmpty()) {
            return "has an empty log and member " + holders.get(0) + " has one, so it starts no"
                    + " new cluster; have member " + holders.get(0) + " add it: members add "
                    + self + " " + address();
        }
        return logHolder != 0
                ? "has heard of the log of member " + logHolder + ", so it starts no new cluster"
                        + " and waits for that one"
                : "has an empty log, and founds a cluster when all listed members answer that they"
                        + " are empty and list the same members";
    }

    private String address() {
        final String address = listed.member(self).address();
        return address.isEmpty() ? "HOST:PORT" : address;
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
            case KNOWS_LOG -> "is empty, and has heard of a member that has a log";
            case LISTS_OTHERS -> "is empty, and lists other members or roles; give all files the"
                    + " same list";
            case JOINS -> "is to join a cluster; remove join = true there, or list it nowhere else";
        };
    }

    /** Returns advice on how to force the bootstrap; empty if forcing it would be refused. */
    List<String> remedy() {
        if (answers.containsValue(Answer.HAS_LOG) || answers.containsValue(Answer.LISTS_OTHERS)
                || answers.containsValue(Answer.JOINS)
                || answers.isEmpty() && listed.members().size() > 1) {
            return List.of();
        }
        final List<Integer> silent = those(Answer.SILENT);
        final String command = ", run \"quorate client FILE found\" or call RaftNode.found();"
                + " it takes " + majority();
        if (silent.isEmpty()) {
            return List.of("to found a new cluster without the data of that log" + command);
        }
        return List.of("the cluster begins by itself once all listed members run; wait for them",
                "to found a cluster without " + members(silent) + command,
                "WARNING: " + members(silent) + " must never have held data of this cluster;"
                        + " else there are two clusters, and both take writes");
    }

    /** Returns why an operator's request to force the cluster's bootstrap has failed. */
    public String refusal() {
        final String objections = answers.entrySet().stream()
                .filter(entry -> entry.getValue().isObjection())
                .map(entry -> "member " + entry.getKey() + " " + words(entry.getValue()))
                .collect(Collectors.joining("; "));
        if (!objections.isEmpty()) {
            return objections;
        }
        final List<Integer> silent = those(Answer.SILENT);
        return silent.isEmpty() ? "no election has ended in time; try again"
                : "it takes " + majority() + ", and there is no answer from " + members(silent)
                        + "; start more of them, and try again";
    }

    private String majority() {
        final long voters = listed.members().stream().filter(Configuration.Member::isVoter).count();
        return (voters / 2 + 1) + " of the " + voters + " listed voters";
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
