package io.quorate.server.locks;

import io.quorate.locks.LockAdmin;
import io.quorate.locks.LockClaim;
import io.quorate.server.cli.Columns;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code quorate client FILE holders}: lists who holds and who waits for locks. */
@Command(name = "holders", header = "Lists who holds each lock, and who waits for it.",
        description = """
        The list includes leaderships, which are locks too. Waiters are listed in queue order. To
        take a lock away, pass its holder's session to "sessions --end".

        A list of more than 64 KiB is read in pages. If a long queue moves meanwhile, a waiter can
        be missing from it.
        """)
public final class HoldersCommand extends ClientVerb {
    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        final Columns table = new Columns("shard", "session", "state", "token", "lock", "owner");
        out.set("claims", List.of());
        for (int shard = 0; shard < cluster.shards(); shard++) {
            for (final LockClaim claim : SessionsCommand.ask(cluster.shard(shard),
                    LockAdmin::claims)) {
                final String state = claim.isHeld() ? "holds" : "waits";
                table.row(shard, claim.session(), state, claim.isHeld() ? claim.token() : "-",
                        claim.lock(), claim.owner());
                out.add("claims", new Json().with("shard", shard).with("lock", claim.lock())
                        .with("state", state).with("token", claim.token())
                        .with("session", Long.toString(claim.session()))
                        .with("owner", claim.owner()));
            }
        }
        out.print(table);
    }
}
