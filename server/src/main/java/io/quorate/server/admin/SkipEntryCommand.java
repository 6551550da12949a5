package io.quorate.server.admin;

import io.quorate.client.NotAllowedException;
import io.quorate.node.Reply;
import io.quorate.raft.RefusalReason;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE skip}: lets all members pass an entry that stops them. */
@Command(name = "skip", header = "Skips a log entry that stops every member.",
        description = """

        If the state machine throws an exception, every member stops at the same entry. Add
        hold-entries = ENTRY to every member's file, and start the members. They elect a leader and
        apply everything before that entry. They answer reads of level local; other requests wait or
        are refused. Then run this command. A client that retries the skipped command gets
        UNSUPPORTED.

        The skip is refused if a member has ever executed the entry successfully, or if none has
        failed or hung at it. It waits until every member pauses before the entry, and exits with
        code 6 if one does not in time. Run "members remove" for a member that will not return.

        If the members' message says that a timer failed, write hold-entries = ENTRY+timers, and
        add --timers to this command. At most 256 timers expire at one entry, so the members may
        fail at the next entry too. The timers of locks, watches and keys still expire, unless the
        entry was written before the cluster's upgrade from an older build. Then end the sessions of
        dead lock owners with "sessions --end ID --force", and delete the keys that should have
        expired.

        Keep the hold-entries line until status shows that every member has a snapshot of a later
        entry. Without the line, a member stops at the entry again. With shards, status --json shows
        each shard's snapshot.
        """)
public final class SkipEntryCommand extends ClientVerb {
    @Parameters(paramLabel = "ENTRY", description = "The index in the members' error message.")
    private long entry;

    @Option(names = "--shard", paramLabel = "SHARD",
            description = "The entry's shard, in a sharded cluster.")
    private int shard;

    @Option(names = "--timers", description = "Also skips the timers that expire at the entry.")
    private boolean withTimers;

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        cluster.requireShard(shard);
        final Reply reply = skip(cluster.shard(shard));
        out.print("entry " + entry + " is skipped by every member; " + reply.text());
        out.set("entry", entry);
        out.set("shard", shard);
    }

    private Reply skip(final ClusterAccess group) {
        try {
            return group.askLeader(client ->
                    withTimers ? client.skipWithTimers(entry) : client.skip(entry));
        } catch (final CommandFailedException e) {
            throw e.call() instanceof NotAllowedException refusal
                    && refusal.reason() == RefusalReason.BACK_PRESSURED
                            ? new CommandFailedException(CommandFailureCode.MEMBER_DOWN,
                                    e.getMessage())
                            : e;
        }
    }
}
