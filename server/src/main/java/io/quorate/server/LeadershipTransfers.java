package io.quorate.server;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.node.Outcome;
import io.quorate.raft.Refusal;
import io.quorate.shard.ShardedClient;
import java.io.PrintWriter;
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

    /** @param id the member that is to lead; 0 for the best one */
    LeadershipTransfers(final ClusterAccess cluster, final int id) {
        this.cluster = cluster;
        this.id = id;
    }

    /**
     * Prints what was done.
     *
     * @throws IllegalStateException if something was not; the message says why
     */
    void run(final PrintWriter out) {
        try (ShardedClient client = cluster.connectToAllShards()) {
            if (cluster.shards() == 1) {
                out.println(transfer(client.shard(0)));
            } else {
                new ShardTransfers(cluster.shards(), shard -> transfer(client.shard(shard)),
                        this::isHopeless).run(out);
            }
        }
    }

    private String transfer(final QuorateClient group) {
        try {
            await(group.status());       // finds a member that runs: a transfer is never resent
            final boolean isMoved =
                    new TransferAttempts(cluster.timeout(), () -> await(group.transfer(id)),
                            () -> id != 0 && await(group.status()).leaderId() == id).run();
            return isMoved ? "handed over" + (id == 0 ? "" : " to member " + id)
                    : "member " + id + " leads already";
        } catch (final IllegalStateException e) {
            throw new IllegalStateException(e.getMessage() + remedy(e));
        }
    }

    /** Leaves out which leader has refused, so that equal refusals of shards read alike. */
    private static <T> T await(final CompletableFuture<T> call) {
        try {
            return call.join();
        } catch (final CompletionException e) {
            if (e.getCause() instanceof ClientException failure) {
                throw new IllegalStateException(failure.outcome() == Outcome.REFUSED
                        ? ASKED.matcher(failure.getMessage()).replaceFirst("")
                        : failure.getMessage());
            }
            throw e;
        }
    }

    private String remedy(final IllegalStateException refusal) {
        if (TransferAttempts.is(refusal, Refusal.NO_SUCCESSOR)) {
            return id == 0 ? "; no other healthy voter answers: see \"status\""
                    : "; member " + id + " is no voter: see \"members\"";
        }
        return refusal.getMessage().startsWith(TransferAttempts.ABORTED)
                ? "; " + (id == 0 ? "no voter took" : "member " + id + " did not take")
                        + " over within the election timeout: see \"status\""
                : "";
    }

    /**
     * Whether no member answers, or the one that is to lead does not. Each further attempt would
     * take a timeout, and a shard takes no commands during its attempt.
     */
    private boolean isHopeless(final String refusal) {
        if (!refusal.startsWith(Outcome.REFUSED + ":")) {
            return cluster.answers(SILENCE).stream().allMatch(MemberAnswer::isSilent);
        }
        return refusal.startsWith(TransferAttempts.ABORTED) && cluster.answers(SILENCE).stream()
                .anyMatch(answer -> answer.member().id() == id && answer.isSilent());
    }
}
