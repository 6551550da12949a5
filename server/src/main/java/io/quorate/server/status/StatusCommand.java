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

        Asks each member in FILE directly, whether it is the leader or not. durable is the last
        entry that the member has stored safely, commit the last that it knows to be committed, and
        applied the last that its state machine has executed. last-term is the term of the last
        entry in its log.

        A sharded cluster has one line for each shard. GREEN means that all voters have every
        committed entry, YELLOW that a copy is missing or behind, and RED that there is no leader.

        Standard error shows the members' TCP ports for clients, which members keep the cluster from
        being GREEN and why, and the progress of a member that is loading a snapshot. For each shard
        without a leader, it names the member with the most complete log, and, if a majority is
        missing, the recover command for that member.

        Exits with code 1 if there is no leader, a member does not answer, or a member refuses its
        list of keys. With --json or --exit-codes, these cases have the codes 5, 6 and 11.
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
        out.set("tcpPorts", cluster.tcpPorts());
        if (!cluster.tcpPorts().isEmpty()) {
            out.note("clients connect to TCP " + String.join(",", cluster.tcpPorts()));
        }
        if (cluster.hasKeys() && !status.silent().isEmpty()) {
            out.note("a running member also shows as unreachable unless it and this client list"
                    + " each other's keys; check its log");
        }
        status.requireLeadersAndMembers();
        status.requireCurrentKeyLists();
    }
}
