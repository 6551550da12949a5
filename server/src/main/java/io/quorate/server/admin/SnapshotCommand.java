package io.quorate.server.admin;

import io.quorate.client.QuorateClient;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.time.Duration;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE snapshot}: has members take snapshots, and waits for them. */
@Command(name = "snapshot", header = "Takes a snapshot on one member or on all.")
public final class SnapshotCommand extends ClientVerb {
    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(1);
    private static final long PAUSE_NS = 20_000_000;
    private static final long PROGRESS_SECONDS = 5;

    @Parameters(paramLabel = "ID", arity = "0..1",
            description = "The member's id. Default: all members.")
    private int id;

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        cluster.eachShard(out, shard -> snapshots(shard, out));
    }

    private String snapshots(final ClusterAccess shard, final CommandOutput out) {
        final Duration timeout = client().cluster(WRITE_TIMEOUT).timeout();
        final StringJoiner done = new StringJoiner(System.lineSeparator());
        for (final Peer member : shard.members(id)) {
            final long asked = shard.askMember(member, QuorateClient::snapshot).index();
            final long entry = shard.askMember(member, client -> CompletableFuture.completedFuture(
                    await(member.id(), asked, () -> client.status().join().positions().snapshot(),
                            timeout, System::nanoTime, out::note)));
            done.add("member " + member.id() + ": snapshot of entry " + entry);
            out.add("snapshots", new Json().with("member", member.id())
                    .with("shard", shard.shardNumber()).with("entry", entry));
        }
        return done.toString();
    }

    /**
     * Waits until a member's {@code newest} snapshot covers the entry {@code asked}, and returns
     * the last entry of that snapshot.
     */
    static long await(final int member, final long asked, final LongSupplier newest,
            final Duration timeout, final LongSupplier clockNs, final Consumer<String> progress) {
        final long startNs = clockNs.getAsLong();
        long noteSeconds = PROGRESS_SECONDS;
        for (long entry = newest.getAsLong();; entry = newest.getAsLong()) {
            if (entry >= asked) {
                return entry;
            }
            final Duration waited = Duration.ofNanos(clockNs.getAsLong() - startNs);
            if (waited.compareTo(timeout) > 0) {
                throw new IllegalStateException("member " + member + " has not finished its"
                        + " snapshot of entry " + asked + " within the timeout, but the request"
                        + " is not cancelled; watch \"status\" and the member's log, or run the"
                        + " command again with a longer --timeout");
            }
            if (waited.toSeconds() >= noteSeconds) {
                progress.accept("waiting for the snapshot of member " + member + ": "
                        + waited.toSeconds() + " s so far");
                noteSeconds = waited.toSeconds() + PROGRESS_SECONDS;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
