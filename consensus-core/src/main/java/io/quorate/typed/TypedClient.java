package io.quorate.typed;

import io.quorate.client.QuorateClient;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * A client of a {@link TypedStateMachine}. Commands are executed once and in the order of their
 * submission, as those of the {@link QuorateClient} below it. Any thread may call.
 * <pre>
 *   try (TypedClient client = TypedClient.connect(cluster, Codec.records())) {
 *       Optional&lt;Job&gt; job = client.submit(new Take("worker-1")).join();
 *   }
 * </pre>
 * A future fails with a {@link RefusedException} of the state machine, a
 * {@link io.quorate.client.ClientException} or a {@link CodecException}.
 *
 * <p>A command that a member cannot read would stop it. So before the first command of a class,
 * the client asks a member whether it can, and the call fails if not. With {@link Codec#records}
 * it also asks before the first use of each field and constant.
 */
public final class TypedClient implements AutoCloseable {
    private final QuorateClient client;
    private final Codec codec;
    private final InOrderSubmitter order;
    /** The classes, fields and constants that a member has read. */
    private final Set<Object> checked = ConcurrentHashMap.newKeySet();

    private TypedClient(final QuorateClient client, final Codec codec) {
        this.client = client;
        this.codec = codec;
        order = new InOrderSubmitter(client);
    }

    /** Connects to that cluster over the network. */
    public static TypedClient connect(final ClusterConfig cluster, final Codec codec) {
        return of(QuorateClient.connect(cluster), codec);
    }

    /** Creates a typed client on top of {@code client}. Closing it closes {@code client} too. */
    public static TypedClient of(final QuorateClient client, final Codec codec) {
        return new TypedClient(client, codec);
    }

    /**
     * Executes a command once.
     *
     * @throws CodecException if the command cannot be encoded
     */
    public <R> CompletableFuture<R> submit(final Command<R> command) {
        return submit(command, UnaryOperator.identity(), UnaryOperator.identity());
    }

    /**
     * Executes a command once, inside {@code wrapper}, such as the condition that a lock is held.
     */
    public <R> CompletableFuture<R> submit(final Command<R> command, final CommandWrapper wrapper) {
        return submit(command, wrapper::wrap, wrapper::unwrap);
    }

    private <R> CompletableFuture<R> submit(final Command<R> command,
            final UnaryOperator<byte[]> wrap, final UnaryOperator<byte[]> unwrap) {
        final Class<?> type = StoredNames.classOf(command);
        final Type reply = ReplyTypeResolver.OF_COMMANDS.get(type);
        final Set<Object> used = new HashSet<>();
        final byte[] payload = encode(command, used);
        final CompletableFuture<?> check = checked.containsAll(used) ? null
                : client.checkCommand(RequestFormat.check(StoredNames.of(type), payload))
                        .thenAccept(answer -> onChecked(answer, used));
        return order.submit(wrap.apply(RequestFormat.call(StoredNames.of(type), payload)), check)
                .thenApply(answer -> decode(unwrap.apply(answer.bytes()), reply));
    }

    private void onChecked(final Reply answer, final Set<Object> used) {
        ResponseFormat.valueOf(answer.bytes(), codec);
        checked.addAll(used);
    }

    /** Runs a query that sees every command that was answered before this call. */
    public <R> CompletableFuture<R> read(final Query<R> query) {
        return read(ReadLevel.LINEARIZABLE, query);
    }

    /**
     * Runs a query at that level.
     *
     * @throws CodecException if the query cannot be encoded
     */
    public <R> CompletableFuture<R> read(final ReadLevel level, final Query<R> query) {
        final Class<?> type = StoredNames.classOf(query);
        final Type reply = ReplyTypeResolver.OF_QUERIES.get(type);
        return client.read(level,
                RequestFormat.call(StoredNames.of(type), encode(query, new HashSet<>())))
                .thenApply(answer -> decode(answer.bytes(), reply));
    }

    private byte[] encode(final Object call, final Set<Object> used) {
        final Class<?> type = StoredNames.classOf(call);
        used.add(type);
        try {
            return codec instanceof RecordCodec records ? records.encode(call, type, used::add)
                    : codec.encode(call, type);
        } catch (final Exception e) {
            throw new CodecException(type.getName() + " cannot be encoded, and was not sent", e);
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})     // the type is R
    private <R> R decode(final byte[] reply, final Type type) {
        return (R) ResponseFormat.decode(ResponseFormat.valueOf(reply, codec),
                type, codec);
    }

    /** Returns the underlying client, for the status, membership changes and the like. */
    public QuorateClient untyped() {
        return client;
    }

    /** Closes the underlying client. Idempotent. */
    @Override
    public void close() {
        client.close();
    }
}
