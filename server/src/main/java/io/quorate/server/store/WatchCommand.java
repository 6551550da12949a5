package io.quorate.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.locks.Change;
import io.quorate.locks.State;
import io.quorate.locks.Store;
import io.quorate.locks.Watcher;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.cli.Printable;
import io.quorate.server.client.ClusterAccess;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE watch}: prints the keys with a prefix, and then their changes. */
@Command(name = "watch", header = "Prints the keys with a prefix, and then each change.",
        description = """

        Each line begins with a version that you can pass to --from. "VERSION state N" means that
        the next N lines list all matching keys. That line comes first, and again if changes were
        missed. The other lines are "VERSION put KEY VALUE" and "VERSION delete KEY". In a sharded
        cluster, each line begins with "shard N", and states and ordering apply to each shard
        separately. Control codes, bytes that are not UTF-8, and spaces in a key are quoted as in
        Bash: $'two\\nlines'.
        """)
public final class WatchCommand extends StoreVerb {
    @Parameters(paramLabel = "PREFIX", arity = "0..1",
            description = "Only keys that start with PREFIX. Default: all keys.")
    private String prefixArgument = "";

    @Option(names = "--from", paramLabel = "VERSION",
            description = "Resumes an earlier watch of the same prefix after this version.")
    private long from;

    @Option(names = "--limit", paramLabel = "N", description = "Exits after N lines.")
    private long linesLeft = Long.MAX_VALUE;

    private final CompletableFuture<String> failure = new CompletableFuture<>();    // null: done

    @Override
    protected boolean isOutputTheResult() {
        return true;
    }

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        if (linesLeft < 1) {
            throw new BadInputException("--limit " + linesLeft + " would print nothing; use 1 or"
                    + " more");
        }
        if (from != 0 && cluster.shards() > 1) {
            throw new BadInputException("--from takes one version, but each of the "
                    + cluster.shards() + " shards has its own; omit --from");
        }
        final byte[] prefix = bytesOf(prefixArgument);
        final Deque<AutoCloseable> open = new ArrayDeque<>();
        try {
            for (int shard = 0; shard < cluster.shards(); shard++) {
                final QuorateClient client = cluster.shard(shard).connectToLocks();
                open.push(client);
                open.push(Store.of(client).watch(leadingText(prefix), from,
                        new Printer(out, prefix, shard, cluster.shards() > 1)));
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

    /** Returns the part before the first byte that is not UTF-8, because members watch text. */
    private static String leadingText(final byte[] prefix) {
        final CharBuffer text = CharBuffer.allocate(prefix.length);
        UTF_8.newDecoder().decode(ByteBuffer.wrap(prefix), text, true);
        return text.flip().toString();
    }

    /** Prints the changes of one shard. */
    private final class Printer implements Watcher {
        private final CommandOutput out;
        private final byte[] prefix;
        private final int shard;
        private final String lineStart;

        Printer(final CommandOutput out, final byte[] prefix, final int shard,
                final boolean hasShards) {
            this.out = out;
            this.prefix = prefix;
            this.shard = shard;
            lineStart = hasShards ? "shard " + shard + " " : "";
        }

        @Override
        public void onState(final State state) {
            final List<Change> entries = state.entries().stream().filter(this::hasPrefix).toList();
            final int keys = entries.size();
            final long version = keys == 0 ? state.version() : 0;
            synchronized (out) {
                print(version + " state " + keys, event("state", version).with("keys", keys));
                for (int i = 0; i < keys; i++) {
                    printChange(entries.get(i), i == keys - 1 ? state.version() : 0);
                }
            }
        }

        @Override
        public void onChange(final Change change) {
            if (hasPrefix(change)) {
                printChange(change, change.version());
            }
        }

        private boolean hasPrefix(final Change change) {
            final int mismatch = Arrays.mismatch(prefix, change.keyBytes());
            return mismatch < 0 || mismatch == prefix.length;
        }

        private void printChange(final Change change, final long version) {
            final String kind = change.isRemoval() ? "delete" : "put";
            print(version + " " + kind + " " + Printable.field(change.keyBytes())
                    + (change.isRemoval() ? "" : " " + Printable.line(change.bytes())),
                    event(kind, version).withBytes("key", change.keyBytes())
                            .withBytes("value", change.bytes()));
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
