package io.quorate.server.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyPage;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.server.cli.AnyText;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.cli.Printable;
import io.quorate.server.client.ClusterAccess;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE list}: prints the keys of all shards in order, page by page. */
@Command(name = "list",
        header = "Prints all keys, or those with a prefix, one per line.",
        description = """

        Keys are sorted by their bytes. They are read in pages of up to 1000, and each page is as up
        to date as a get. A key that is put or deleted meanwhile may or may not be listed. A key
        that has control codes or is not UTF-8 is quoted as in Bash: $'two\\nlines'.
        """)
public final class ListKeysCommand extends StoreVerb {
    @Parameters(paramLabel = "PREFIX", arity = "0..1",
            description = "Only keys that start with PREFIX. Default: all keys.")
    private String prefix = "";

    @Option(names = "--after", paramLabel = "KEY", parameterConsumer = AnyText.class,
            description = "Starts after this key, which may be quoted as list prints it."
            + " With --json or --base64, quotes have no special meaning.")
    private String after = "";

    @Option(names = "--limit", paramLabel = "N", description = "Prints at most N keys.")
    private long limit = Long.MAX_VALUE;

    @Override
    protected boolean isOutputTheResult() {
        return true;
    }

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        if (limit < 1) {
            throw new BadInputException("--limit " + limit + " would list nothing; use 1 or more");
        }
        final List<byte[]> keys = new ArrayList<>();
        final List<QuorateClient> shards = new ArrayList<>();
        try {
            for (int shard = 0; shard < cluster.shards(); shard++) {
                shards.add(cluster.shard(shard).connectToStore());
            }
            forEachKey(shards,
                    client().isJson() ? keys::add : key -> out.print(Printable.line(key)));
        } finally {
            setJsonFields(keys, out);
            CloseHelper.closeAll(shards);
        }
    }

    private static void setJsonFields(final List<byte[]> keys, final CommandOutput out) {
        out.set("keys", keys.stream().map(key -> new String(key, UTF_8)).toList());
        if (!keys.stream().allMatch(Json::isText)) {
            out.set("keysBase64", keys.stream().map(Base64.getEncoder()::encodeToString).toList());
        }
    }

    private void forEachKey(final List<QuorateClient> shards, final Consumer<byte[]> action) {
        final PriorityQueue<Cursor> next = new PriorityQueue<>((one, other) ->
                Arrays.compareUnsigned(one.keys.peek(), other.keys.peek()));
        shards.stream().map(Cursor::new).filter(Cursor::hasKey).forEach(next::add);
        for (long printed = 0; printed < limit && !next.isEmpty(); printed++) {
            final Cursor cursor = next.remove();
            action.accept(cursor.keys.remove());
            if (cursor.hasKey()) {
                next.add(cursor);
            }
        }
    }

    /** The keys of one shard that were read and are not printed yet. */
    private final class Cursor {
        private final QuorateClient shard;
        private final Deque<byte[]> keys = new ArrayDeque<>();
        private byte[] last = bytesOfListed(after);
        private boolean hasMore = true;

        Cursor(final QuorateClient shard) {
            this.shard = shard;
        }

        /** Whether there is another key; reads the next page if need be. */
        boolean hasKey() {
            if (keys.isEmpty() && hasMore) {
                final KeyPage page = read();
                keys.addAll(page.keys());
                hasMore = page.hasMore();
                last = keys.peekLast();
            }
            return !keys.isEmpty();
        }

        private KeyPage read() {
            final byte[] reply = ClusterAccess.join(shard.read(ReadLevel.LINEARIZABLE,
                    KeyValue.list(bytesOf(prefix), last))).bytes();
            return switch (KeyValue.status(reply)) {
                case OK -> KeyPage.of(reply);
                case TOO_LONG -> throw new IllegalStateException("the next key is too long for a"
                        + " reply; raise max-reply in the members' files");
                default -> throw new IllegalStateException("the members run a KeyValueMachine,"
                        + " which cannot list keys; only a KeyValueStore can");
            };
        }
    }
}
