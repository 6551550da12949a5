package io.quorate.benchmarks.process;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.raft.MembershipChange;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/** Changes the members of a cluster, and tries again after a refusal as docs/OPERATIONS.md says. */
final class MembershipChanger {
    private static final long AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ProcessCluster cluster;
    private String refusal;

    MembershipChanger(final ProcessCluster cluster) {
        this.cluster = cluster;
    }

    /** Retries a membership change until it is made; throws after the cluster's timeout. */
    void make(final String what, final UnaryOperator<MembershipChange> wanted) {
        refusal = "";
        try (QuorateClient operator = cluster.connect(cluster.client().callTimeout(TIMEOUT))) {
            cluster.await(what, () -> attempt(operator, wanted));
        } catch (final IllegalStateException e) {
            throw new IllegalStateException(e.getMessage() + "; the newest refusal: " + refusal, e);
        }
    }

    private boolean attempt(final QuorateClient operator,
            final UnaryOperator<MembershipChange> wanted) {
        try {
            operator.change(wanted.apply(operator.members().join().change())).join();
            return true;
        } catch (final CompletionException e) {
            if (!(e.getCause() instanceof ClientException)) {
                throw e;
            }
            refusal = e.getCause().getMessage();
        } catch (final IllegalArgumentException e) {
            // The members are so already: an earlier attempt was carried out, or the member that
            // was asked is behind. The leader's answer decides.
            if (refusal.startsWith("INDETERMINATE")) {
                return true;
            }
            refusal = e.getMessage();
        }
        LockSupport.parkNanos(AGAIN_NS);
        return false;
    }
}
