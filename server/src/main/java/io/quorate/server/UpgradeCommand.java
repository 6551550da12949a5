package io.quorate.server;

import io.quorate.client.QuorateClient;
import io.quorate.node.MemberStatus;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;

/** {@code quorate client FILE upgrade}: lets the cluster write the formats of this build. */
@Command(name = "upgrade",
        header = "Lets the cluster write the new formats, once all members run the new build.",
        description = """

        A cluster keeps its formats when its members get a new build, so that each can go back
        to the old one. After this command none can. Give it after each change of the build. It
        is refused, and changes nothing, while any member runs an old build or is down. It does
        nothing if the cluster has the formats of this build already.
        """)
final class UpgradeCommand extends ClientVerb {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Override
    Duration usualTimeout() {
        return TIMEOUT;
    }

    @Override
    void run(final ClusterAccess cluster, final CommandOutput out) {
        // The clients of all shards use one media driver, which ends with the last of them.
        final QuorateClient keepsDriver = cluster.connect(cluster.members(0));
        try (keepsDriver) {
            cluster.eachShard(out, shard -> {
                shard.askLeader(QuorateClient::upgrade);
                return cluster.shards() == 1 ? "the cluster is upgraded" : "upgraded";
            });
        }
    }

    /**
     * Returns the advice of {@code status} on old builds and on a pending upgrade, if there is any.
     */
    static Optional<String> advice(final int shards, final List<MemberShardStatuses> answers) {
        final String old = answers.stream()
                .filter(answer -> answer.shards().stream().filter(Objects::nonNull)
                        .anyMatch(status -> status.formats().isOldBuild()))
                .map(answer -> "member " + answer.member().id()).collect(Collectors.joining(", "));
        if (!old.isEmpty()) {
            return Optional.of("an old build runs on " + old);
        }
        final boolean isDue = IntStream.range(0, shards).anyMatch(shard ->
                answers.stream().anyMatch(answer -> leadsWithoutUpgrade(answer.of(shard))));
        return Optional.of("the cluster is not upgraded, so members can go back to the old build;"
                + " \"quorate client FILE upgrade\" ends that").filter(advice -> isDue);
    }

    /**
     * Whether the member leads and reports that the cluster is not upgraded. False for a leader
     * that has committed nothing yet.
     */
    private static boolean leadsWithoutUpgrade(final MemberStatus status) {
        return status != null && status.leaderId() == status.id()
                && status.positions().commit() > 0
                && status.formats().isUpgradeDue();
    }
}
