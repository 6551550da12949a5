package io.quorate.server.admin;

import io.quorate.client.ClientException;
import io.quorate.client.MissingRightException;
import io.quorate.client.NotAllowedException;
import io.quorate.internal.operator.AdminClient;
import io.quorate.raft.RefusalReason;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.MemberShardStatuses;
import io.quorate.shard.ShardedClient;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE transfer}: has another member lead a cluster, or all its shards. */
@Command(name = "transfer", header = "Transfers leadership to another member.")
public final class TransferCommand extends ClientVerb {
    private static final Duration SILENCE = Duration.ofSeconds(2);

    @Parameters(paramLabel = "ID", arity = "0..1",
            description = "The new leader's id. Default: the most suitable voter.")
    private int id;

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        try (ShardedClient client = cluster.connectToAllShards()) {
            if (cluster.shards() == 1) {
                out.print(transfer(client, 0, out));
            } else {
                new ShardLeadershipTransfers(cluster.shards(),
                        shard -> transfer(client, shard, out),
                        failure -> isHopeless(cluster, failure.call())).run(out);
            }
        }
    }

    private String transfer(final ShardedClient client, final int shard, final CommandOutput out) {
        final AdminClient admin = new AdminClient(client.shard(shard));
        try {
            final boolean isMoved = admin.transfer(id);
            out.add("shards", new Json().with("shard", shard).with("transferred", isMoved));
            return isMoved ? "handed over" + (id == 0 ? "" : " to member " + id)
                    : "member " + id + " is already the leader";
        } catch (final NotAllowedException e) {
            throw CommandFailedException.of(e, e.summary() + remedy(e.reason()));
        } catch (final ClientException e) {
            throw CommandFailedException.of(e, e.summary());
        } finally {
            if (admin.mayHaveActed()) {
                out.markPartlyDone();
            }
        }
    }

    private String remedy(final RefusalReason reason) {
        return switch (reason) {
            case NO_SUCCESSOR -> "; see \"status\" and \"members\"";
            case ABORTED -> "; " + (id == 0 ? "no voter took" : "member " + id + " did not take")
                    + " over within the election timeout: see \"status\"";
            default -> "";
        };
    }

    /**
     * Returns whether to give up on the remaining shards, because the target or the whole cluster
     * does not answer. Each further attempt would block its shard for a timeout.
     */
    private boolean isHopeless(final ClusterAccess cluster, final ClientException failure) {
        if (failure instanceof NotAllowedException refusal) {
            return refusal.reason() == RefusalReason.ABORTED && cluster.answers(SILENCE).stream()
                    .anyMatch(answer -> answer.member().id() == id && answer.isSilent());
        }
        return !(failure instanceof MissingRightException)
                && cluster.answers(SILENCE).stream().allMatch(MemberShardStatuses::isSilent);
    }
}
