package io.quorate.server.client;

import io.quorate.client.QuorateClient;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.Json;
import io.quorate.shard.ShardedClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;

/**
 * One question to several members at once, for each of their shards. So the answers take one
 * timeout at most, however many members are down.
 *
 * @param <T> what a member answers
 */
public final class ParallelMemberQuery<T> {
    /** What one member has said of its copy of one shard. */
    public record Said<T>(Peer member, int shard, T answer) {
        /** Returns the JSON fields that identify the answering member and shard. */
        public Json source() {
            return new Json().with("member", member.id()).with("shard", shard);
        }
    }

    private final List<Said<T>> answers = new ArrayList<>();
    private final Set<Integer> silent = new TreeSet<>();

    /** Asks those members about those shards, and waits for the answers. */
    public ParallelMemberQuery(final ClusterAccess cluster, final List<Peer> members,
            final List<Integer> shards,
            final Function<QuorateClient, CompletableFuture<T>> question) {
        final List<ShardedClient> clients = new ArrayList<>();
        final List<Said<CompletableFuture<T>>> calls = new ArrayList<>();
        try {
            for (final Peer member : members) {
                try {
                    final ShardedClient client = cluster.connectToAllShardsOf(member);
                    clients.add(client);
                    shards.forEach(shard -> calls
                            .add(new Said<>(member, shard, question.apply(client.shard(shard)))));
                } catch (final TransportException unknownHost) {
                    silent.add(member.id());
                }
            }
            calls.forEach(this::await);
        } finally {
            CloseHelper.closeAll(clients);
        }
    }

    private void await(final Said<CompletableFuture<T>> call) {
        try {
            answers.add(new Said<>(call.member, call.shard, ClusterAccess.join(call.answer)));
        } catch (final CommandFailedException e) {
            if (e.failure() != CommandFailureCode.NO_LEADER) {
                throw e;
            }
            silent.add(call.member.id());
        }
    }

    /** The answers, by member and then by shard. */
    public List<Said<T>> answers() {
        return answers;
    }

    /** Throws if a member has not answered. */
    public void requireAll() {
        if (!silent.isEmpty()) {
            throw silenceOf(silent);
        }
    }

    /**
     * Creates the failure of a verb that needed an answer from the members {@code ids} and got
     * none.
     */
    public static CommandFailedException silenceOf(final Collection<Integer> ids) {
        return new CommandFailedException(CommandFailureCode.MEMBER_DOWN, "no answer from "
                + ids.stream().map(id -> "member " + id).collect(Collectors.joining(", "))
                + "; check that " + (ids.size() == 1 ? "it is" : "they are")
                + " running, or use a longer --timeout; if a member has left the cluster, delete"
                + " its line from the file instead");
    }
}
