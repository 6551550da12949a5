package io.quorate.server.admin;

import io.quorate.node.Reply;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE skip}: lets all members pass an entry that stops them. */
@Command(name = "skip", header = "Has no member execute an entry that stops them all.",
        description = """

        A state machine that throws stops its member, and each other member at the same entry.
        Add hold-entries = ENTRY to the file of every member, and start them: they elect a leader
        and apply all before that entry. Reads of level local are answered; other requests wait or
        are refused. Then run this command. A client that repeats the skipped command gets
        UNSUPPORTED.

        Keep the line until status shows that every member has a snapshot of a later entry.
        Without it a member stops at the entry again. One that has executed the entry stops at the
        decision, and says what to do.
        """)
public final class SkipEntryCommand extends ClientVerb {
    @Parameters(paramLabel = "ENTRY", description = "As the members' failure names it.")
    private long entry;

    @Option(names = "--shard", paramLabel = "SHARD",
            description = "The shard of that entry, in a cluster that has several.")
    private int shard;

    @Option(names = "--timers", description = "Skips the timers that expire with it, too.")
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
