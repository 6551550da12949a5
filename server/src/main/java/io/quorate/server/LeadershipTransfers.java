package io.quorate.server;

import io.quorate.client.QuorateClient;
import io.quorate.node.Outcome;
import io.quorate.raft.Refusal;
import java.io.PrintWriter;
import java.time.Duration;

/** {@code quorate client FILE transfer}: has another member lead a cluster, or all its shards. */
final class LeadershipTransfers {
    private static final Duration SILENCE = Duration.ofSeconds(2);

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
        if (cluster.shards() == 1) {
            out.println(transfer(cluster));
            return;
        }
        // The clients of all shards use one media driver, which ends with the last of them.
        final QuorateClient keepsDriver = cluster.connect(cluster.members(0));
        try {
            new ShardTransfers(cluster.shards(), shard -> transfer(cluster.shard(shard)),
                    this::isHopeless).run(out);
        } finally {
            keepsDriver.close();
        }
    }

    private String transfer(final ClusterAccess group) {
        try {
            final boolean isMoved = new TransferAttempts(group.timeout(),
                    () -> group.ask(client -> client.transfer(id)), () -> leads(group)).run();
            return isMoved ? "handed over" + (id == 0 ? "" : " to member " + id)
                    : "member " + id + " leads already";
        } catch (final IllegalStateException e) {
            throw new IllegalStateException(e.getMessage() + remedy(e));
        }
    }

    private boolean leads(final ClusterAccess group) {
        return id != 0 && group.ask(QuorateClient::status).leaderId() == id;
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
