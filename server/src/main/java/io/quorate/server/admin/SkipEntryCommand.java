package io.quorate.server.admin;

import io.quorate.node.Reply;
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
        UNSUPPORTED. A skip cannot be undone.

        If the members' message says that a timer failed, write hold-entries = ENTRY+timers, and
        add --timers to this command.

        Use +timers only if the message names a timer. If the timers have expired without failing,
        skipping them stops every member that has executed them. If the other members have gone on
        with those timers, remove +timers and restart the member that waits.

        At most 256 timers expire at one entry, so you may have to skip the next entry too. The
        timers of locks, watches and keys still expire, unless the entry was written before the
        cluster's upgrade from an older build. Then end the sessions of dead lock owners with
        "sessions --end ID --force", and delete the keys that should have expired.

        If you have skipped an entry without its timers, the members stop again, and this command
        may end with INDETERMINATE. If their new message names the same entry, add +timers to it. If
        it names a later one, add that one with +timers; its command is lost too. Then restart the
        members, and skip that entry with --timers. All members must run this build for that.

        Keep the hold-entries line until status shows that every member has a snapshot of a later
        entry. Without the line, a member stops at the entry again. A member that has already
        executed the entry stops when it learns of the skip, and logs what to do. With shards,
        status --json shows each shard's snapshot.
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
        final Reply reply = cluster.shard(shard).askLeader(client ->
                withTimers ? client.skipWithTimers(entry) : client.skip(entry));
        out.print("entry " + entry + " is skipped by every member; " + reply.text());
        out.set("entry", entry);
        out.set("shard", shard);
    }
}
