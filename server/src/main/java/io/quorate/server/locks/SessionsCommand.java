package io.quorate.server.locks;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.locks.LockAdmin;
import io.quorate.locks.SessionInfo;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.Columns;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate client FILE sessions}: lists the sessions of lock owners, or ends one. */
@Command(name = "sessions", header = "Lists the sessions of lock owners, or ends one.",
        description = """
        --end tells the owner that its session is lost, and waits until the owner has released its
        locks or timed out. Only then are the locks granted again. If the cluster uses keys, --end
        needs the admin right.

        --end fails if the session is still there after its own timeout plus --timeout. With
        --force, it needs the admin right only for a session that another key has opened.
        """)
public final class SessionsCommand extends ClientVerb {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int POLLS_BEFORE_NOTE = 20;

    @Option(names = "--end", paramLabel = "SESSION", description = "Ends that session.")
    private Long ended;

    @Option(names = "--force", description = "With --end: grants its locks again at once. Use it"
            + " only if the owner has stopped; otherwise a lock may have two holders.")
    private boolean isForced;

    @Option(names = "--shard", paramLabel = "N",
            description = "Only this shard, numbered from 0. Required for --end in a sharded"
            + " cluster.")
    private Integer onlyShard;

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        if (onlyShard != null) {
            cluster.requireShard(onlyShard);
        }
        if (ended == null && isForced) {
            throw new BadInputException("--force needs --end SESSION");
        } else if (ended == null) {
            list(cluster, out);
        } else if (onlyShard == null && cluster.shards() > 1) {
            throw new BadInputException("each shard numbers its own sessions; add --shard N");
        } else if (ask(cluster.shard(onlyShard == null ? 0 : onlyShard),
                admin -> end(admin, cluster.timeout(), out))) {
            out.set("session", Long.toString(ended));
            out.print("session " + ended + " has ended");
        } else {
            throw new CommandFailedException(CommandFailureCode.FAILED, "there is no session "
                    + ended + "; it may have ended already, and \"sessions\" lists the open ones");
        }
    }

    static <T> T ask(final ClusterAccess shard, final Function<LockAdmin, T> question) {
        try (QuorateClient client = shard.connectToLocks()) {
            return question.apply(LockAdmin.of(client));
        } catch (final ClientException e) {
            throw CommandFailedException.of(e);
        }
    }

    private boolean end(final LockAdmin admin, final Duration timeout, final CommandOutput out) {
        final boolean isFound = isForced ? admin.forceEndSession(ended) : admin.endSession(ended);
        out.markPartlyDone();
        if (isFound && admin.exists(ended)) {
            awaitEnd(admin, timeout, out);
        }
        return isFound;
    }

    /** Waits for the session's own timeout, and then for {@code timeout}. */
    private void awaitEnd(final LockAdmin admin, final Duration timeout, final CommandOutput out) {
        final Duration wait = admin.sessions().stream().filter(session -> session.id() == ended)
                .map(SessionInfo::timeout).findAny().orElse(Duration.ZERO).plus(timeout);
        final long beganNs = System.nanoTime();
        for (int polls = 1; admin.exists(ended); polls++) {
            if (wait.compareTo(Duration.ofNanos(System.nanoTime() - beganNs)) < 0) {
                throw new CommandFailedException(CommandFailureCode.IN_DOUBT, "session " + ended
                        + " is still ending, although its timeout has passed; look at \"status\","
                        + " or add --force if you know that its owner has stopped");
            }
            if (polls == POLLS_BEFORE_NOTE) {
                out.note("waiting until the owner releases its locks, or its session times out");
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private void list(final ClusterAccess cluster, final CommandOutput out) {
        final Columns table =
                new Columns("shard", "session", "state", "timeout", "key", "address", "owner");
        out.set("sessions", List.of());
        IntStream.range(0, cluster.shards())
                .filter(shard -> onlyShard == null || onlyShard == shard)
                .forEach(shard -> ask(cluster.shard(shard), LockAdmin::sessions)
                        .forEach(session -> add(shard, session, table, out)));
        out.print(table);
    }

    /** JSON has the id as a string, because it can be too large for JavaScript's numbers. */
    private static void add(final int shard, final SessionInfo session, final Columns table,
            final CommandOutput out) {
        final String state = session.isEnding() ? "ending" : "open";
        final long timeoutMs = session.timeout().toMillis();
        table.row(shard, session.id(), state, timeoutMs + "ms", orDash(session.key()),
                orDash(session.address()), session.owner());
        out.add("sessions", new Json().with("shard", shard)
                .with("session", Long.toString(session.id())).with("state", state)
                .with("timeoutMs", timeoutMs).with("key", session.key())
                .with("address", session.address()).with("owner", session.owner()));
    }

    private static String orDash(final String text) {
        return text.isEmpty() ? "-" : text;
    }
}
