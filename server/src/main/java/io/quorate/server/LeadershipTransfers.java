package io.quorate.server;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.node.Outcome;
import io.quorate.raft.Refusal;
import io.quorate.shard.ShardedClient;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

/** {@code quorate client FILE transfer}: has another member lead a cluster, or all its shards. */
final class LeadershipTransfers {
    private static final Duration SILENCE = Duration.ofSeconds(2);
    private static final Pattern ASKED = Pattern.compile(" \\([^()]*sent to [^()]*\\)$");

    private final ClusterAccess cluster;
    private final int id;
    private final CommandOutput out;

    /** @param id the member that is to lead; 0 for the best one */
    LeadershipTransfers(final ClusterAccess cluster, final int id, final CommandOutput out) {
        this.cluster = cluster;
        this.id = id;
        this.out = out;
    }

    /**
     * Transfers the leadership of the cluster or of all its shards, and prints the results.
     *
     * @throws IllegalStateException if a transfer has failed
     */
    void run() {
        try (ShardedClient client = cluster.connectToAllShards()) {
            if (cluster.shards() == 1) {
                out.print(transfer(client, 0));
            } else {
                new ShardLeadershipTransfers(cluster.shards(), shard -> transfer(client, shard),
                        this::isHopeless).run(out);
            }
        }
    }

    private String transfer(final ShardedClient client, final int shard) {
        final QuorateClient group = client.shard(shard);
        try {
            await(group.status());       // finds a member that runs: a transfer is never resent
            final boolean isMoved =
                    new TransferRetries(cluster.timeout(), () -> await(group.transfer(id)),
                            () -> id != 0 && await(group.status()).leaderId() == id).run();
            out.add("shards", new Json().with("shard", shard).with("transferred", isMoved));
            return isMoved ? "handed over" + (id == 0 ? "" : " to member " + id)
                    : "member " + id + " leads already";
        } catch (final IllegalStateException e) {
            throw new CommandFailedException(CommandFailureCode.of(e), e.getMessage() + remedy(e));
        }
    }

    /**
     * Waits for a call's result. Strips the leader's name from a refusal's message, so that equal
     * refusals of different shards can be grouped.
     */
    private static <T> T await(final CompletableFuture<T> call) {
        try {
            return call.join();
        } catch (final CompletionException e) {
            if (e.getCause() instanceof ClientException failure) {
                throw failure.outcome() != Outcome.REFUSED ? CommandFailedException.of(failure)
                        : new CommandFailedException(CommandFailedException.of(failure).failure(),
                                ASKED.matcher(failure.getMessage()).replaceFirst(""));
            }
            throw e;
        }
    }

    private String remedy(final IllegalStateException refusal) {
        if (TransferRetries.is(refusal, Refusal.NO_SUCCESSOR)) {
            return id == 0 ? "; no other healthy voter answers: see \"status\""
                    : "; member " + id + " is no voter: see \"members\"";
        }
        return refusal.getMessage().startsWith(TransferRetries.ABORTED)
                ? "; " + (id == 0 ? "no voter took" : "member " + id + " did not take")
                        + " over within the election timeout: see \"status\""
                : "";
    }

    /**
     * Returns whether to give up on the remaining shards, because the target or the whole cluster
     * does not answer. Each further attempt would block its shard for a timeout.
     */
    private boolean isHopeless(final String refusal) {
        if (!refusal.startsWith(Outcome.REFUSED + ":")) {
            return cluster.answers(SILENCE).stream().allMatch(MemberShardStatuses::isSilent);
        }
        return refusal.startsWith(TransferRetries.ABORTED) && cluster.answers(SILENCE).stream()
                .anyMatch(answer -> answer.member().id() == id && answer.isSilent());
    }
}
