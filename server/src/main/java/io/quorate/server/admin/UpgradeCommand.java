package io.quorate.server.admin;

import io.quorate.client.QuorateClient;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.time.Duration;
import picocli.CommandLine.Command;

/** {@code quorate client FILE upgrade}: lets the cluster write the formats of this build. */
@Command(name = "upgrade",
        header = "Switches the cluster to the new formats, once all members run the new build.",
        description = """

        A cluster keeps its old formats when its members get a new build, so that each member can go
        back to the old build. After this command, no member can go back. Run it after each change
        of the build. It does nothing if the cluster already uses the formats of this build.
        Otherwise it is refused while any member runs an old build or is down.

        Shards are upgraded one after the other. If a member fails midway, the earlier shards stay
        upgraded, so no member can go back; run the command again for the rest.

        Run it with the new build, because an old client can mistake an earlier upgrade for this
        one. A refusal does not prove that the old formats are still in use, because an earlier call
        may have succeeded. The field "format" of "status --json" shows the formats in use.
        """)
public final class UpgradeCommand extends ClientVerb {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Override
    protected Duration usualTimeout() {
        return TIMEOUT;
    }

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        // The clients of all shards use one media driver, which ends with the last of them.
        final QuorateClient keepsDriver = cluster.connect(cluster.members(0));
        try (keepsDriver) {
            cluster.eachLeader(out, shard -> upgrade(shard, out));
        }
    }

    private static String upgrade(final ClusterAccess shard, final CommandOutput out) {
        try {
            shard.administer(admin -> {
                admin.upgrade();
                return null;
            });
        } catch (final RuntimeException e) {
            if (shard.shardNumber() > 0) {
                out.note("some shards are upgraded, so no member can go back to the old build");
            }
            throw e;
        }
        out.markPartlyDone();
        return shard.shards() == 1 ? "the cluster is upgraded" : "upgraded";
    }
}
