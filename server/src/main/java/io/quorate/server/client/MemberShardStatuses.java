package io.quorate.server.client;

import io.quorate.internal.sockets.Address;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation;
import io.quorate.node.MemberStatus;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.security.SecurityStatus;
import io.quorate.server.cli.BadInputException;
import io.quorate.shard.ShardedClient;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What one member says of its copy of each shard. All members and all shards are asked at once, so
 * the answers take one timeout at most, however many members are down.
 *
 * @param shards  by shard, null where no answer came; empty if the member could not be asked
 * @param problem why it could not be asked; null if it was
 * @param why     its explanation of the first shard that is not green, or else of a clone, by
 *                shard; empty if there is neither
 * @param security what it says of its keys and connections; null if it did not answer
 * @param members  the members in its log, by shard; a shard is missing if it has not told them
 */
public record MemberShardStatuses(Peer member, List<MemberStatus> shards, String problem,
        Map<Integer, Explanation> why, SecurityStatus security,
        Map<Integer, Configuration> members) {
    /** A host that needs no name server: none, or an address of IPv4 or IPv6. */
    private static final Pattern NO_NAME = Pattern.compile("[\\d.]*|.*:.*");
    /** A name server may block its caller for many seconds, so each task has a thread. */
    private static final Executor THREADS = task -> {
        final Thread thread = new Thread(task, "quorate-status");
        thread.setDaemon(true);
        thread.start();
    };

    /** The same of a member that has told neither its security nor the members in its log. */
    public MemberShardStatuses(final Peer member, final List<MemberStatus> shards,
            final String problem, final Map<Integer, Explanation> why) {
        this(member, shards, problem, why, null, Map.of());
    }

    /** Finds the addresses of a host. */
    @FunctionalInterface
    public interface NameService {
        void lookUp(String host) throws UnknownHostException;
    }

    /**
     * Asks each of these members.
     *
     * @throws BadInputException if none can be asked; the message says why
     */
    public static List<MemberShardStatuses> of(final RemoteCluster cluster,
            final List<Peer> members, final Duration timeout, final NameService names) {
        final List<CompletableFuture<MemberShardStatuses>> asked = members.stream()
                .map(member -> CompletableFuture
                        .supplyAsync(() -> ask(cluster, member, timeout, names), THREADS))
                .toList();
        final List<MemberShardStatuses> answers = asked.stream().map(MemberShardStatuses::await)
                .toList();
        if (answers.stream().allMatch(answer -> answer.problem != null)) {
            throw new BadInputException(answers.get(0).problem);
        }
        return answers;
    }

    private static MemberShardStatuses await(final CompletableFuture<MemberShardStatuses> asked) {
        try {
            return asked.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static MemberShardStatuses ask(final RemoteCluster cluster, final Peer member,
            final Duration timeout, final NameService names) {
        if (!cluster.hasEntrance() && !isResolved(member, timeout, names)) {
            return new MemberShardStatuses(member, List.of(), "member." + member.id() + " = "
                    + member.address() + " names a host that cannot be resolved; correct it, or"
                    + " check the name service", Map.of());
        }
        try (ShardedClient client = cluster.connectTo(member, timeout)) {
            final List<CompletableFuture<MemberStatus>> asked = IntStream.range(0, cluster.shards())
                    .mapToObj(shard -> client.shard(shard).status().exceptionally(silence -> null))
                    .toList();
            final CompletableFuture<SecurityStatus> security =
                    client.shard(0).security().exceptionally(silence -> null);
            final List<MemberStatus> shards = asked.stream().map(CompletableFuture::join).toList();
            return new MemberShardStatuses(member, shards, null, why(client, shards),
                    security.join(), membersIn(client, shards));
        } catch (final TransportException e) {
            return new MemberShardStatuses(member, List.of(), e.getMessage(), Map.of());
        }
    }

    private static Map<Integer, Configuration> membersIn(final ShardedClient client,
            final List<MemberStatus> shards) {
        final Map<Integer, Configuration> found = new ConcurrentHashMap<>();
        IntStream.range(0, shards.size())
                .filter(shard -> shards.get(shard) != null
                        && shards.get(shard).positions().configuration() > 0)
                .mapToObj(shard -> client.shard(shard).members()
                        .thenAccept(view -> found.put(shard, view.configuration()))
                        .exceptionally(silence -> null))
                .toList().forEach(CompletableFuture::join);
        return found;
    }

    private static Map<Integer, Explanation> why(final ShardedClient client,
            final List<MemberStatus> shards) {
        for (int shard = 0; shard < shards.size(); shard++) {
            if (shards.get(shard) != null && shards.get(shard).cluster() != ClusterHealth.GREEN) {
                final Explanation why =
                        client.shard(shard).explain().exceptionally(silence -> null).join();
                return why == null ? Map.of() : Map.of(shard, why);
            }
        }
        return shards.get(0) == null ? Map.of() : ofAddresses(client);
    }

    /**
     * Returns shard 0's explanation if it reports an address problem, such as a cloned member;
     * otherwise an empty map. One shard is enough, as all have the same addresses.
     */
    private static Map<Integer, Explanation> ofAddresses(final ShardedClient client) {
        final Explanation why = client.shard(0).explain().exceptionally(silence -> null).join();
        return why != null && why.findings().stream()
                .anyMatch(finding -> finding.subject() == Explanation.Subject.ADDRESSES)
                        ? Map.of(0, why) : Map.of();
    }

    /**
     * Whether the member's host name resolves within {@code timeout}. The JVM caches the answer for
     * the transport.
     */
    private static boolean isResolved(final Peer member, final Duration timeout,
            final NameService names) {
        final String host = Address.hostOf(member.address());
        return NO_NAME.matcher(host).matches() || CompletableFuture.supplyAsync(() -> {
            try {
                names.lookUp(host);
                return true;
            } catch (final UnknownHostException e) {
                return false;
            }
        }, THREADS).completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS).join();
    }

    /** The status of the member's copy of a shard; null if it did not answer. */
    public MemberStatus of(final int shard) {
        return shards.isEmpty() ? null : shards.get(shard);
    }

    /** The members in the member's log of a shard; none if it has not told them. */
    public Configuration membersOf(final int shard) {
        return members.getOrDefault(shard, Configuration.EMPTY);
    }

    /** The member's version of Quorate, if it has answered. */
    public Optional<String> version() {
        return shards.stream().filter(Objects::nonNull).map(MemberStatus::version).findFirst();
    }

    /** Whether the member answered for no shard. */
    public boolean isSilent() {
        return shards.stream().allMatch(Objects::isNull);
    }
}
