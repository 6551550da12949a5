package io.quorate.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyPage;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE list}: prints the keys of all shards in order, page by page. */
@Command(name = "list",
        header = "Prints the keys, or those with a prefix, one a line.",
        description = """

        Keys come in the order of their bytes. They are read in pages of up to 1000, each as
        fresh as a get; a key that is put or deleted meanwhile may be listed or not.
        """)
final class ListKeysCommand extends ClientVerb {
    @Parameters(paramLabel = "PREFIX", arity = "0..1", defaultValue = "",
            description = "What the keys begin with; all keys unless given.")
    private String prefix;

    @Option(names = "--after", paramLabel = "KEY", defaultValue = "",
            description = "Begins behind this key, such as the last one that was printed.")
    private String after;

    @Option(names = "--limit", paramLabel = "N", description = "Prints that many keys at most.")
    private long limit = Long.MAX_VALUE;

    @Override
    void run(final ClusterAccess cluster, final CommandOutput out) {
        if (limit < 1) {
            throw new BadInputException("--limit " + limit + " lists nothing; say 1 or more");
        }
        out.set("keys", List.of());
        final List<QuorateClient> shards = new ArrayList<>();
        try {
            for (int shard = 0; shard < cluster.shards(); shard++) {
                shards.add(cluster.shard(shard).connect(cluster.members(0)));
            }
            print(shards, out);
        } finally {
            CloseHelper.closeAll(shards);
        }
    }

    private void print(final List<QuorateClient> shards, final CommandOutput out) {
        final PriorityQueue<Cursor> next = new PriorityQueue<>((one, other) ->
                Arrays.compareUnsigned(one.keys.peek(), other.keys.peek()));
        shards.stream().map(Cursor::new).filter(Cursor::hasKey).forEach(next::add);
        for (long printed = 0; printed < limit && !next.isEmpty(); printed++) {
            final Cursor cursor = next.remove();
            final String key = new String(cursor.keys.remove(), UTF_8);
            out.print(key);
            out.add("keys", key);
            if (cursor.hasKey()) {
                next.add(cursor);
            }
        }
    }

    /** The keys of one shard that were read and are not printed yet. */
    private final class Cursor {
        private final QuorateClient shard;
        private final Deque<byte[]> keys = new ArrayDeque<>();
        private byte[] last = after.getBytes(UTF_8);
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
                    KeyValue.list(prefix.getBytes(UTF_8), last))).bytes();
            return switch (KeyValue.status(reply)) {
                case OK -> KeyPage.of(reply);
                case TOO_LONG -> throw new IllegalStateException("the next key is longer than a"
                        + " reply may be; raise max-reply in the members' files");
                default -> throw new IllegalStateException("the member that was asked lists no"
                        + " keys: it runs an old build, or another store than \"quorate node\"");
            };
        }
    }
}
