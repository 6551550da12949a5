package io.quorate.server.client;

import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.calls.CallKind;
import io.quorate.internal.operator.AdminClient;
import io.quorate.node.MembershipView;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.shard.ShardMap;
import io.quorate.shard.ShardedClient;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Calls of an operator or client to the cluster that a file names: to its leader, or to one member.
 * In a cluster with shards they go to one shard, the first unless {@link #shard} chose another.
 */
public final class ClusterAccess {
    /** A JVM that has just started loads the ciphers for its first handshake. */
    private static final Duration HANDSHAKES = Duration.ofSeconds(3);
    /** A client that falls back to Aeron waits for TCP first, and then starts a media driver. */
    private static final Duration FALLBACK = Duration.ofSeconds(2);
    /** A balancer may pick a member that hangs, and a client gives that up after three seconds. */
    private static final Duration OTHER_ENTRANCE = Duration.ofSeconds(4);

    private final RemoteCluster cluster;
    private final Duration timeout;
    private final int shard;
    private final List<Peer> members;            // with which a client begins

    /** @throws BadInputException if the file names no cluster; the message says why */
    public ClusterAccess(final Path file, final Duration timeout) {
        this(described(file, timeout), timeout, 0, null);
    }

    private static RemoteCluster described(final Path file, final Duration timeout) {
        final RemoteCluster read = RemoteCluster.of(file);
        try {
            return read.withMembers(timeout.plus(HANDSHAKES));
        } catch (final ClientException e) {
            throw CommandFailedException.of(e);
        }
    }

    private ClusterAccess(final RemoteCluster cluster, final Duration timeout, final int shard,
            final List<Peer> members) {
        this.members = members == null ? cluster.members() : members;
        this.cluster = cluster;
        this.timeout = timeout;
        this.shard = shard;
    }

    /**
     * Returns this access, with extra time for handshakes if the cluster file turns security on.
     */
    public ClusterAccess withTimeForHandshakes() {
        return hasKeys() ? withTimeout(timeout.plus(HANDSHAKES)) : this;
    }

    /** Returns this access with another timeout for its calls. */
    public ClusterAccess withTimeout(final Duration other) {
        return new ClusterAccess(cluster, other, shard, members);
    }

    /** Whether the file turns security on. */
    public boolean hasKeys() {
        return cluster.hasKeys();
    }

    /** Returns the members' TCP ports for clients, as far as the file says that there are any. */
    public List<String> tcpPorts() {
        return cluster.members().stream().flatMap(member -> cluster.tcpPortOf(member).stream())
                .toList();
    }

    /** Returns the number of shards; 1 for an unsharded cluster. */
    public int shards() {
        return cluster.shards();
    }

    /** The shard that the calls go to, from 0. */
    public int shardNumber() {
        return shard;
    }

    /** Refuses a {@code --shard} that the cluster does not have. */
    public void requireShard(final int number) {
        if (number < 0 || number >= shards()) {
            throw new BadInputException("--shard " + number + " does not exist; the file sets"
                    + " shards = " + shards() + ", and shards are numbered from 0");
        }
    }

    /** Access to another shard, counted from 0. */
    public ClusterAccess shard(final int other) {
        return new ClusterAccess(cluster, timeout, other, members);
    }

    /** Access to the shard that has this key. */
    public ClusterAccess ofKey(final String key) {
        return ofKey(key.getBytes(StandardCharsets.UTF_8));
    }

    public ClusterAccess ofKey(final byte[] key) {
        return shard(ShardMap.shardOf(key, shards()));
    }

    /**
     * Runs {@code action} on each shard in order, and prints each result.
     *
     * @param action returns what was done, and calls {@link CommandOutput#markPartlyDone} if it has
     *               changed anything
     * @throws IllegalStateException if a shard refuses; the message names it and those done before
     */
    public void eachShard(final CommandOutput out, final Function<ClusterAccess, String> action) {
        for (int next = 0; next < shards(); next++) {
            try {
                final String done = action.apply(shard(next));
                out.print(shards() == 1 ? done : "shard " + next + ": " + done);
            } catch (final CancellationException e) {
                // No advice to run the command again, which would undo the other change.
                throw shards() == 1 ? e : new CancellationException(inShard(next, e,
                        "so they may differ from this one"));
            } catch (final IllegalStateException e) {
                throw shards() == 1 ? e : new CommandFailedException(CommandFailureCode.of(e),
                        inShard(next, e, "so run the command again for the rest"));
            } catch (final BadInputException e) {
                // The exit code of bad input promises that nothing has run.
                throw next == 0 ? e : new IllegalStateException(inShard(next, e,
                        "so they differ from this one; if \"members add\" did not finish, remove"
                                + " the member and add it again"));
            }
        }
    }

    private String inShard(final int failed, final RuntimeException failure, final String advice) {
        return "shard " + failed + " of " + shards() + ": " + failure.getMessage()
                + (failed == 0 ? "" : "; the earlier shards are done, " + advice);
    }

    /** The same for actions of leaders. It finds out only once which addresses are of use. */
    public void eachLeader(final CommandOutput out, final Function<ClusterAccess, String> action) {
        withoutSilent().eachShard(out, action);
    }

    /** Returns an access whose clients, one for each shard, need not all wait for a dead host. */
    private ClusterAccess withoutSilent() {
        final List<Peer> answering = shards() == 1 ? List.of() : askLeader(client -> client.calls()
                .broadcast(CallKind.MEMBERS, 0, new byte[0])
                .thenApply(_ -> client.calls().answering()));
        return answering.isEmpty() ? this : new ClusterAccess(cluster, timeout, shard, answering);
    }

    /** Returns member {@code id} from the cluster file, or all its members if {@code id} is 0. */
    public List<Peer> members(final int id) {
        final List<Peer> found = cluster.members().stream()
                .filter(member -> id == 0 || member.id() == id).toList();
        if (found.isEmpty()) {
            throw new BadInputException("member " + id + " is not listed in the file; choose from "
                    + cluster.members().stream().map(Peer::id).toList());
        }
        return found;
    }

    /**
     * Makes calls to the key-value store, through a client that is closed afterwards.
     *
     * @throws IllegalStateException if the call has failed
     */
    public <T> T askStore(final Function<QuorateClient, CompletableFuture<T>> question) {
        return ask(connectToStore(), question);
    }

    /** Makes calls through a client that finds the leader, even if the file does not list it. */
    public <T> T askLeader(final Function<QuorateClient, CompletableFuture<T>> question) {
        return ask(connect(), question);
    }

    /** Runs an operator's request through a client that is closed afterwards. */
    public <T> T administer(final Function<AdminClient, T> request) {
        try (QuorateClient client = connect()) {
            return request.apply(new AdminClient(client));
        } catch (final ClientException e) {
            throw CommandFailedException.of(e);
        }
    }

    /** Returns the members in the leader's log, or in another member's if there is no leader. */
    public MembershipView membership() {
        return administer(AdminClient::newestMembers);
    }

    /** The same for each shard. It finds out only once which addresses are of use. */
    public List<MembershipView> memberships() {
        return IntStream.range(0, shards()).mapToObj(withoutSilent()::shard)
                .map(ClusterAccess::membership).toList();
    }

    /** Makes a call to {@code member} only, and returns its result. */
    public <T> T askMember(final Peer member,
            final Function<QuorateClient, CompletableFuture<T>> question) {
        try {
            return ask(connect(List.of(member)), question);
        } catch (final CommandFailedException e) {
            throw e.failure() == CommandFailureCode.NO_LEADER
                    ? new CommandFailedException(CommandFailureCode.MEMBER_DOWN, e.getMessage())
                    : e;
        }
    }

    private static <T> T ask(final QuorateClient client,
            final Function<QuorateClient, CompletableFuture<T>> question) {
        try (client) {
            return question.apply(client).join();
        } catch (final CompletionException e) {
            throw inWords(e);
        }
    }

    /**
     * Waits for a call.
     *
     * @throws IllegalStateException if the call has failed
     */
    public static <T> T join(final CompletableFuture<T> call) {
        try {
            return call.join();
        } catch (final CompletionException e) {
            throw inWords(e);
        }
    }

    private static RuntimeException inWords(final CompletionException failure) {
        return failure.getCause() instanceof ClientException refusal
                ? CommandFailedException.of(refusal) : failure;
    }

    /** Connects a client of all shards, which share their connections. */
    public ShardedClient connectToAllShards() {
        return cluster.connectToAll(members, timeout);
    }

    /** How long a call is tried. */
    public Duration timeout() {
        return timeout;
    }

    /**
     * Asks each member in the cluster file for the status of all shards; waits up to
     * {@code silence}.
     */
    public List<MemberShardStatuses> answers(final Duration silence) {
        return answers(cluster.members(), silence);
    }

    /** The same for some of the members. */
    public List<MemberShardStatuses> answers(final List<Peer> members, final Duration silence) {
        return MemberShardStatuses.of(cluster, members,
                silence.plus(cluster.hasEntrance() ? OTHER_ENTRANCE
                        : cluster.mayFallBack() ? FALLBACK : Duration.ZERO),
                InetAddress::getAllByName);
    }

    /** Returns the role and the priority that the file gives a member, if it lists it. */
    public Optional<Configuration.Member> listed(final int id) {
        return Optional.ofNullable(cluster.listed(id));
    }

    /** A client of all shards that asks that member alone. */
    ShardedClient connectToAllShardsOf(final Peer member) {
        return cluster.connectTo(member, timeout);
    }

    /**
     * Connects a client of this shard, which follows changes of the members and their addresses.
     */
    public QuorateClient connect() {
        return RemoteCluster.connect(cluster.client(shard).callTimeout(timeout), members);
    }

    /**
     * Connects as {@link #connect()} does, for requests to the key-value store.
     *
     * @throws BadInputException if this shard has none
     */
    public QuorateClient connectToStore() {
        return connectChecked(ServiceCheck::requireStore);
    }

    /** The same for locks and watches. */
    public QuorateClient connectToLocks() {
        return connectChecked(ServiceCheck::requireLocks);
    }

    private QuorateClient connectChecked(final Consumer<QuorateClient> check) {
        final QuorateClient client = connect();
        try {
            check.accept(client);
            return client;
        } catch (final RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /** A client that asks those members and no others. */
    public QuorateClient connect(final List<Peer> members) {
        return RemoteCluster.connect(cluster.client(shard).callTimeout(timeout).onlyListedMembers(),
                members);
    }
}
