package io.quorate.server.admin;

import io.quorate.client.QuorateClient;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE snapshot}: has members take snapshots, and waits for them. */
@Command(name = "snapshot", header = "Takes a snapshot on one member or on all.")
public final class SnapshotCommand extends ClientVerb {
    @Parameters(paramLabel = "ID", arity = "0..1",
            description = "The member's id. Default: all members.")
    private int id;

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        cluster.eachShard(out, shard -> snapshots(shard, out));
    }

    private String snapshots(final ClusterAccess shard, final CommandOutput out) {
        final StringJoiner done = new StringJoiner(System.lineSeparator());
        for (final Peer member : shard.members(id)) {
            final long asked = shard.askMember(member, QuorateClient::snapshot).index();
            final long entry = shard.awaitMember(member, at -> at.positions().snapshot() >= asked)
                    .positions().snapshot();
            done.add("member " + member.id() + ": snapshot of entry " + entry);
            out.add("snapshots", new Json().with("member", member.id())
                    .with("shard", shard.shardNumber()).with("entry", entry));
        }
        return done.toString();
    }
}
