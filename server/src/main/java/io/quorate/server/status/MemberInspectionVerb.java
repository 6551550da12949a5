package io.quorate.server.status;

import io.quorate.client.QuorateClient;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.ParallelMemberQuery;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** An action that asks each member by itself, or one of them, and changes nothing. */
abstract class MemberInspectionVerb extends ClientVerb {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Parameters(paramLabel = "ID", arity = "0..1",
            description = "The member's id. Default: all members.")
    private int id;

    @Option(names = "--shard", paramLabel = "SHARD",
            description = "The shard to show. Default: all shards.")
    private Integer shard;

    @Override
    protected final Duration usualTimeout() {
        return TIMEOUT;
    }

    /** Sends {@code question} to the members and shards that the command line selects. */
    final <T> ParallelMemberQuery<T> ask(final ClusterAccess cluster,
            final Function<QuorateClient, CompletableFuture<T>> question) {
        if (shard != null) {
            cluster.requireShard(shard);
        }
        return new ParallelMemberQuery<>(cluster, cluster.members(id), shard != null
                ? List.of(shard)
                : IntStream.range(0, cluster.shards()).boxed().toList(), question);
    }
}
