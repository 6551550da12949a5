package io.quorate.node.status;

import io.quorate.node.MembershipView;
import io.quorate.raft.Configuration.Member;
import io.quorate.raft.MemberRole;
import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Logs who joins, leaves, changes its role or moves, once that is committed. */
final class MembershipChangeLogger {
    private final LazyLogSink log;
    private long seenIndex;
    private Map<Integer, String> members;

    MembershipChangeLogger(final MembershipView atStart, final LazyLogSink log) {
        seenIndex = atStart.index();
        members = describe(atStart);
        this.log = log;
    }

    /** Logs what has changed since the last call. */
    void report(final MembershipView newest, final long commitIndex) {
        if (newest.index() == seenIndex || newest.index() > commitIndex
                || newest.configuration().isJoint()) {
            return;
        }
        seenIndex = newest.index();
        final Map<Integer, String> now = describe(newest);
        if (!now.equals(members)) {
            log.log(Level.INFO, "has new members: ", differences(members, now),
                    "; now they are ", now.values());
            members = now;
        }
    }

    private static String differences(final Map<Integer, String> before,
            final Map<Integer, String> now) {
        final StringBuilder text = new StringBuilder();
        now.forEach((id, member) -> {
            if (!member.equals(before.get(id))) {
                text.append(text.isEmpty() ? "" : ", ").append(id)
                        .append(before.containsKey(id) ? " changed" : " joined");
            }
        });
        before.keySet().stream().filter(id -> !now.containsKey(id)).forEach(id ->
                text.append(text.isEmpty() ? "" : ", ").append(id).append(" left"));
        return text.toString();
    }

    private static Map<Integer, String> describe(final MembershipView view) {
        final Map<Integer, String> members = new TreeMap<>();
        for (final Member member : view.configuration().members()) {
            if (member.after() != MemberRole.NONE) {
                members.put(member.id(), member.id() + " "
                        + member.after().toString().toLowerCase(Locale.ROOT)
                        + (member.address().isEmpty() ? "" : " at " + member.address()));
            }
        }
        return members;
    }
}
