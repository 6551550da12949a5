package io.quorate.server;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.locks.Change;
import io.quorate.locks.Session;
import io.quorate.locks.State;
import io.quorate.locks.Watcher;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE watch}: prints the keys with a prefix, and then their changes. */
@Command(name = "watch", header = "Prints the keys with a prefix, and then each change.",
        description = """

        Each line begins with a version for --from. "VERSION state N" says that the next N lines
        are all keys there are; it comes first, and again if changes were missed. The others are
        "VERSION put KEY VALUE" and "VERSION delete KEY". With shards each line begins with
        "shard N", and states and order hold within one shard.
        """)
final class WatchCommand extends ClientVerb {
    @Parameters(paramLabel = "PREFIX", arity = "0..1", defaultValue = "",
            description = "What the keys begin with; all keys unless given.")
    private String prefix;

    @Option(names = "--from", paramLabel = "VERSION",
            description = "Goes on behind that line of an earlier watch of the same prefix.")
    private long from;

    @Option(names = "--limit", paramLabel = "N", description = "Ends after that many lines.")
    private long linesLeft = Long.MAX_VALUE;

    private final CompletableFuture<String> failure = new CompletableFuture<>();    // null: done

    @Override
    void run(final ClusterAccess cluster, final CommandOutput out) {
        if (linesLeft < 1) {
            throw new BadInputException("--limit " + linesLeft + " prints nothing; say 1 or more");
        }
        if (from != 0 && cluster.shards() > 1) {
            throw new BadInputException("--from takes one version, and each of the "
                    + cluster.shards() + " shards has its own; leave it out");
        }
        final Deque<AutoCloseable> open = new ArrayDeque<>();
        try {
            for (int shard = 0; shard < cluster.shards(); shard++) {
                final QuorateClient client = cluster.shard(shard).connect();
                open.push(client);
                final Session session = Session.builder(client, "watch").withoutListener().open();
                open.push(session);
                session.watch(prefix, from, new Printer(out, shard, cluster.shards() > 1));
            }
            if (failure.join() != null) {
                throw new CommandFailedException(CommandFailureCode.FAILED, failure.join());
            }
        } catch (final ClientException e) {
            throw CommandFailedException.of(e);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        } finally {
            CloseHelper.closeAll(open);
        }
    }

    /** Prints the changes of one shard. */
    private final class Printer implements Watcher {
        private final CommandOutput out;
        private final int shard;
        private final String lineStart;

        Printer(final CommandOutput out, final int shard, final boolean hasShards) {
            this.out = out;
            this.shard = shard;
            lineStart = hasShards ? "shard " + shard + " " : "";
        }

        @Override
        public void onState(final State state) {
            final int keys = state.entries().size();
            final long version = keys == 0 ? state.version() : 0;
            synchronized (out) {
                print(version + " state " + keys, event("state", version).with("keys", keys));
                state.entries().forEach(this::onChange);
            }
        }

        @Override
        public void onChange(final Change change) {
            final String kind = change.isRemoval() ? "delete" : "put";
            print(change.version() + " " + kind + " " + change.key()
                    + (change.isRemoval() ? "" : " " + change.value()),
                    event(kind, change.version()).with("key", change.key())
                            .with("value", change.value()));
        }

        private Json event(final String kind, final long version) {
            return new Json().with("event", kind).with("shard", shard).with("version", version);
        }

        private void print(final String text, final Json object) {
            synchronized (out) {
                if (!failure.isDone()) {
                    out.event(lineStart + text, object);
                    if (--linesLeft == 0 || out.isBroken()) {
                        failure.complete(null);
                    }
                }
            }
        }

        @Override
        public void onFailure(final String reason) {
            failure.complete(reason);
        }
    }
}
