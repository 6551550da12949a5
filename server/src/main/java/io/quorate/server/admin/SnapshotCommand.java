package io.quorate.server.admin;

import io.quorate.client.QuorateClient;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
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
@Command(name = "snapshot", header = "Takes a snapshot on one member or on all.",
        description = """

        Waits up to a minute for each member's snapshot; a large store may need a longer --timeout.
        A member that does not answer at all is reported as down after ten seconds, or after
        --timeout. That can also happen while it copies its state for an earlier snapshot.
        """)
public final class SnapshotCommand extends ClientVerb {
    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(1);
    private static final long PAUSE_NS = 20_000_000;
    private static final long PROGRESS_SECONDS = 5;
    private static final long SILENT_SECONDS = 2;        // a member that runs answers sooner

    @Parameters(paramLabel = "ID", arity = "0..1",
            description = "The member's id. Default: all members.")
    private int id;

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        cluster.eachShard(out, shard -> snapshots(shard, out));
    }

    /**
     * A member answers nothing while it copies its state. So it is first asked for its status, to
     * report one that is down after the usual timeout. The later calls outlast the wait.
     */
    private String snapshots(final ClusterAccess shard, final CommandOutput out) {
        final Duration timeout = client().timeout(WRITE_TIMEOUT);
        final ClusterAccess patient = shard.withTimeout(timeout.plus(shard.timeout()));
        final StringJoiner done = new StringJoiner(System.lineSeparator());
        for (final Peer member : shard.members(id)) {
            shard.askMember(member, QuorateClient::status);
            final Wait wait = new Wait(member.id(), timeout, System::nanoTime, out::note);
            final long entry = patient.askMember(member,
                    client -> CompletableFuture.completedFuture(take(client, wait)));
            out.markPartlyDone();
            done.add("member " + member.id() + ": snapshot of entry " + entry);
            out.add("snapshots", new Json().with("member", member.id())
                    .with("shard", shard.shardNumber()).with("entry", entry));
        }
        return done.toString();
    }

    /** Asks for a snapshot, and returns its last entry once it is written. */
    private static long take(final QuorateClient client, final Wait wait) {
        final long asked = wait.forReply(client.snapshot()).index();
        long entry;
        do {
            entry = wait.forReply(client.status()).positions().snapshot();
        } while (entry < asked);
        return entry;
    }

    /** The wait for one member's snapshot. It shows progress, and ends at the timeout. */
    static final class Wait {
        private final int member;
        private final Duration timeout;
        private final LongSupplier clockNs;
        private final Consumer<String> progress;
        private final long startNs;
        private Duration waited = Duration.ZERO;
        private long noteSeconds = PROGRESS_SECONDS;

        Wait(final int member, final Duration timeout, final LongSupplier clockNs,
                final Consumer<String> progress) {
            this.member = member;
            this.timeout = timeout;
            this.clockNs = clockNs;
            this.progress = progress;
            startNs = clockNs.getAsLong();
        }

        <T> T forReply(final CompletableFuture<T> call) {
            final Duration askedAfter = waited;
            do {
                waited = Duration.ofNanos(clockNs.getAsLong() - startNs);
                if (waited.compareTo(timeout) > 0) {
                    throw failure(waited.minus(askedAfter).toSeconds());
                }
                pause();
            } while (!call.isDone());
            return call.join();
        }

        private IllegalStateException failure(final long silentSeconds) {
            final String advice = "; the request is not cancelled, unless the member has"
                    + " restarted; see the member's log, or run the command again with a longer"
                    + " --timeout";
            if (silentSeconds < SILENT_SECONDS) {
                return new IllegalStateException("member " + member + " has not finished its"
                        + " snapshot within the timeout" + advice);
            }
            return new CommandFailedException(CommandFailureCode.MEMBER_DOWN, "member " + member
                    + " has not answered for " + silentSeconds + " s, because it is down or still"
                    + " copying its state" + advice);
        }

        private void pause() {
            if (waited.toSeconds() >= noteSeconds) {
                progress.accept("waiting for the snapshot of member " + member + ": "
                        + waited.toSeconds() + " s so far");
                noteSeconds = waited.toSeconds() + PROGRESS_SECONDS;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
