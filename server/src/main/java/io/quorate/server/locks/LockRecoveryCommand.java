package io.quorate.server.locks;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.locks.LockRecovery;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate client FILE locks}: shows and ends the wait for locks, and raises tokens. */
@Command(name = "locks", header = "Shows whether locks are granted after a recovery or a restore.",
        description = """

        After "recover" and "backup restore", the cluster grants no lock until locks.max-timeout has
        passed, because earlier owners may still believe that they hold their locks. This command
        shows how much of that wait is left. If you give both options, the token floor is set before
        the wait ends.
        """)
public final class LockRecoveryCommand extends ClientVerb {
    @Option(names = "--end-wait", description = "Grants locks now. Use it only if all earlier"
            + " owners have stopped; otherwise a lock may have two holders.")
    private boolean endsWait;

    @Option(names = "--token-floor", paramLabel = "TOKEN",
            description = "Makes all later fencing tokens higher than TOKEN. This cannot be"
            + " undone.")
    private Long tokenFloor;

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        cluster.eachShard(out, shard -> {
            try (QuorateClient client = shard.connectToLocks()) {
                return run(LockRecovery.of(client), shard.shardNumber(), out);
            } catch (final ClientException e) {
                throw CommandFailedException.of(e);
            } catch (final IllegalArgumentException e) {
                throw new BadInputException(e.getMessage(), e);
            }
        });
    }

    private String run(final LockRecovery locks, final int shard, final CommandOutput out) {
        if (tokenFloor != null) {
            locks.raiseTokensAbove(tokenFloor);
            out.markPartlyDone();
        }
        if (endsWait) {
            locks.endWait();
            out.markPartlyDone();
        }
        final Duration wait = locks.remainingWait();
        out.add("shards", new Json().with("shard", shard).with("waitMs", wait.toMillis()));
        return (tokenFloor == null ? "" : "tokens are above " + tokenFloor + " from now on; ")
                + (wait.isZero() ? "locks are granted" : LockRecovery.explain(wait));
    }
}
