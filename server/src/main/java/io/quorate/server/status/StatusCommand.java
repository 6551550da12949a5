package io.quorate.server.status;

import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.time.Duration;
import picocli.CommandLine.Command;

/** {@code quorate client FILE status}: see {@link ClusterStatus}. */
@Command(name = "status",
        header = "Prints role, term, leader, positions and version of each member.",
        description = """

        Each member that FILE names is asked by itself, whether it leads or not. durable is what
        its disk has kept, commit what it knows to be agreed, applied what its state has seen.
        With shards there is a line for each: GREEN, all voters have what was committed; YELLOW,
        a copy is missing or behind; RED, nobody leads. Standard error says who keeps the cluster
        from being GREEN and why, and how far a member is with a snapshot that it loads.

        last-term is the term of the log's last entry. Without a leader, standard error names the
        member with the most complete log, for each shard, and the recover command for it.

        Exits with code 1 while there is no leader, a member does not answer, or a member refuses
        its list of keys; with --json or --exit-codes, with 5, 6 or 11.
        """)
public final class StatusCommand extends ClientVerb {
    /** With the start of a JVM and of a media driver, the command ends within two seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @Override
    protected Duration usualTimeout() {
        return TIMEOUT;
    }

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        final ClusterStatus status = ClusterStatus.of(cluster);
        status.print(out);
        if (cluster.hasKeys() && !status.silent().isEmpty()) {
            out.note("a member that runs is unreachable too unless it and this client list each"
                    + " other's keys; its log tells");
        }
        status.requireLeadersAndMembers();
        status.requireCurrentKeyLists();
    }
}
