package io.quorate.golden;

import io.quorate.kv.KeyValue;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.MembershipView;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.port.Durability;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * Writes one directory for {@link GoldenContract}, with whatever build is on the class path. To
 * keep the format of a build, run {@code .ci/golden COMMIT}.
 */
public final class GoldenWriter {
    /** The keys that "not-upgraded" adds: half of them before a snapshot, and half after it. */
    static final int LATER_KEYS = 20;

    private static final int SESSION_COMMANDS = 20;
    /** Longer than what a leader sends at once: commit d93fde2 takes nothing above a segment. */
    private static final String LONG = "256KiB";

    private GoldenWriter() {
    }

    /** Takes a name such as {@code mapped-snapshot}, and a folder. */
    public static void main(final String[] arguments) {
        final String storage = arguments[0].split("-", 2)[0];
        final String state = arguments[0].split("-", 2)[1];
        final Path directory = Path.of(arguments[1]);
        final boolean isPageCache = state.startsWith("page-cache");
        final NodeConfig config = GoldenMember.config(1, 1, storage,
                isPageCache ? Durability.PAGE_CACHE : Durability.FSYNC,
                directory.resolve("member-1")).bootstrap(true)
                .set("segment", state.equals("change") ? LONG : "64KiB").build();
        final GoldenMember member = GoldenMember.launch(config);
        switch (state) {
            case "snapshot" -> writeSnapshot(member);
            case "sessions" -> writeSessions(member);
            case "not-upgraded" -> addKeys(member);
            case "change" -> beginChange(member, storage, directory);
            default -> member.put(1, GoldenMember.KEYS);
        }
        if (state.endsWith("killed") || state.equals("change")) {
            Runtime.getRuntime().halt(0);
        }
        member.close();
    }

    /** Most keys are in the snapshot alone: the log before it is dropped. */
    private static void writeSnapshot(final GoldenMember member) {
        member.put(1, GoldenMember.KEYS - 50);
        member.takeSnapshot();
        member.runUntil(() -> member.counter(NodeCounter.FIRST_INDEX) > 1);
        member.put(GoldenMember.KEYS - 49, GoldenMember.KEYS);
    }

    /** One session is in a snapshot, the other in the log behind it. */
    private static void writeSessions(final GoldenMember member) {
        useSession(member);
        member.put(1, GoldenMember.KEYS);
        member.takeSnapshot();
        useSession(member);
    }

    /** The reply to the session's last command stays stored. */
    private static void useSession(final GoldenMember member) {
        final long session = member.openSession();
        for (int seq = 1; seq <= SESSION_COMMANDS; seq++) {
            member.submit(session, seq, KeyValue.put("session", "x"));
        }
    }

    private static void addKeys(final GoldenMember member) {
        member.put(GoldenMember.KEYS + 1, GoldenMember.KEYS + LATER_KEYS / 2);
        member.takeSnapshot();
        member.put(GoldenMember.KEYS + LATER_KEYS / 2 + 1, GoldenMember.KEYS + LATER_KEYS);
    }

    /** Member 2 is to vote, too: the log ends with the joint configuration, uncommitted. */
    private static void beginChange(final GoldenMember member, final String storage,
            final Path directory) {
        member.put(1, GoldenMember.KEYS);
        final RaftNode first = member.node();
        final RaftNode second = member.join(GoldenMember.config(2, 2, storage, Durability.FSYNC,
                directory.resolve("member-2")).join(true)
                .set("segment", LONG).build());
        member.runUntil(() -> first.membership().configuration().member(1).identity() != 0);
        while (!first.membership().configuration().isJoint()) {
            final CompletableFuture<ChangeAnswer> answer =
                    first.change(withSecondVoter(first.membership()));
            // It is refused if the leader is new, or slow.
            while (!answer.isDone() && !first.membership().configuration().isJoint()) {
                second.doWork();                         // first, so that it never gets the entry
                first.doWork();
            }
        }
        while (member.counter(NodeCounter.DURABLE_INDEX) < member.counter(NodeCounter.LAST_INDEX)) {
            first.doWork();                              // the other one hears nothing of it
        }
    }

    private static MembershipChange withSecondVoter(final MembershipView members) {
        return members.configuration().member(2) == null
                ? members.change().add(2, MemberRole.VOTER, "")
                : members.change().role(2, MemberRole.VOTER);
    }
}
