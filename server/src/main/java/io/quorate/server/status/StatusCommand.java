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
        committed entry, YELLOW that a copy is missing or behind, and RED that there is no leader
        or that members disagree.

        Standard error shows the members' TCP ports for clients, which members keep the cluster from
        being GREEN and why, and the progress of a member that is loading a snapshot. For each shard
        without a leader, it names the member with the most complete log, and, if a majority is
        missing, the recover command for that member.

        Exits with code 5 if no member names a leader, with 6 if there is a leader but a member does
        not answer, with 11 if a member refuses its list of keys, and with 12 if members disagree.

        The answer of --json has these fields. A value that is not known is null.
          shards      for each shard: shard, health and leader; without a leader also mostComplete,
                      the member with the most complete log, and recover, the command for it
          members     for each member: id, address, up, version, security and shards
          tcpPorts    the addresses at which the members in FILE accept TCP clients
          requiredCutsOffNobody
                      true if all connections are encrypted

        Each of a member's shards has shard, role, membership, term, leader, first, last, durable,
        commit, applied, snapshot, keys, bytes, health, cluster, upgrade, loading, format,
        newestFormat and lastTerm. loading shows the progress of a snapshot, as bytes, received and
        restored.

        A member's security has these fields:
          members, clients   its security modes
          key                its public key
          clearTextCount     the number of its unencrypted connections
          clearText          those connections, each with member, address and reason
          unproved           the members that have not proved their keys to it
          listRefused        why it has refused its newest list of keys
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
        status.requireAgreement();
        status.requireLeadersAndMembers();
        status.requireCurrentKeyLists();
    }
}
