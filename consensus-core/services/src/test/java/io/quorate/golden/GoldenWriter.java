package io.quorate.golden;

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
    /** Longer than what a leader sends at once: commit d93fde2 takes nothing above a segment. */
    private static final String LONG = "256KiB";

    private GoldenWriter() {
    }

    /** Takes the kind of storage, the name of the directory's state, and where it is to lie. */
    public static void main(final String[] arguments) {
        final String storage = arguments[0];
        final String state = arguments[1];
        final Path directory = Path.of(arguments[2]);
        final boolean isPageCache = state.startsWith("page-cache");
        final NodeConfig config = GoldenMember.config(1, 1, storage,
                isPageCache ? Durability.PAGE_CACHE : Durability.FSYNC,
                directory.resolve("member-1")).bootstrap(true)
                .set("segment", state.equals("change") ? LONG : "64KiB").build();
        final GoldenMember member = GoldenMember.launch(config);
        switch (state) {
            case "snapshot" -> writeSnapshot(member);
            case "sessions" -> writeSessions(member);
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
        takeSnapshot(member.node(), member);
        member.runUntil(() -> counter(member.node(), NodeCounter.FIRST_INDEX) > 1);
        member.put(GoldenMember.KEYS - 49, GoldenMember.KEYS);
    }

    /** One session is in a snapshot, the other in the log behind it. */
    private static void writeSessions(final GoldenMember member) {
        member.openSession();
        member.put(1, GoldenMember.KEYS);
        takeSnapshot(member.node(), member);
        member.openSession();
    }

    private static void takeSnapshot(final RaftNode node, final GoldenMember member) {
        node.takeSnapshot();
        member.runUntil(() -> counter(node, NodeCounter.SNAPSHOT_INDEX) > 0);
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
        while (counter(first, NodeCounter.DURABLE_INDEX) < counter(first,
                NodeCounter.LAST_INDEX)) {
            first.doWork();                              // the other one hears nothing of it
        }
    }

    private static MembershipChange withSecondVoter(final MembershipView members) {
        return members.configuration().member(2) == null
                ? members.change().add(2, MemberRole.VOTER, "")
                : members.change().role(2, MemberRole.VOTER);
    }

    private static long counter(final RaftNode node, final NodeCounter counter) {
        return node.counters().get(counter);
    }
}
