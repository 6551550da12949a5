package io.quorate.typed;

import io.quorate.client.NotAllowedException;
import io.quorate.client.QuorateClient;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.lang.reflect.Type;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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
 * <p>A command that the members cannot read fails alone, before it enters the log. For that, the
 * client asks them before its first command of a class. With {@link Codec#records} it also asks
 * before the first use of each field, constant and width of a number.
 *
 * <p>The client asks all voters, and the observers in its configuration. A client that is limited
 * to its listed members, or connected to nodes in its own process, asks only those. If all report
 * the client's own types, it never checks that class again. You may notice these effects:
 * <ul>
 * <li>Typed commands wait while a check runs, so untyped ones can overtake them. The release of a
 *     lock does not. A check has its own call timeout.
 * <li>The client waits for a silent member for two response timeouts, but at most for a quarter of
 *     the call timeout. It then stops waiting for that member for 20 response timeouts, or until it
 *     hears from it.
 * <li>A check reaches the state machine as a query. If that throws, the command is refused.
 * <li>Waiting commands that use the same new field or constant fail with the refused one.
 * </ul>
 *
 * <p>A member whose program differs from the leader's can still stop at a command that it cannot
 * read. That happens if it was not asked or did not answer, if it was rolled back after the check,
 * or if it rejects only some values of a field, as in a stricter constructor.
 */
public final class TypedClient implements AutoCloseable {
    private final QuorateClient client;
    private final Codec codec;
    private final MemberChecks checks;
    private final InOrderSubmitter order;

    private TypedClient(final QuorateClient client, final Codec codec) {
        this.client = client;
        this.codec = codec;
        checks = new MemberChecks(client);
        order = new InOrderSubmitter(client, checks);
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
        return submit(command, bytes -> wrapper.wrap(bytes).clone(), wrapper::unwrap);
    }

    private <R> CompletableFuture<R> submit(final Command<R> command,
            final UnaryOperator<byte[]> wrap, final UnaryOperator<byte[]> unwrap) {
        final Type reply = ReplyTypeResolver.OF_COMMANDS.get(StoredNames.classOf(command));
        final EncodedCall call = new EncodedCall(command, codec, wrap);
        if (codec instanceof RecordCodec records && !checks.isValidated()) {
            try {
                call.requireReadable(records);
            } catch (final CodecException e) {
                return CompletableFuture.failedFuture(e);        // as if the leader had refused it
            }
        }
        return order.submit(call).exceptionally(TypedClient::rethrow)
                .thenApply(answer -> decode(unwrap.apply(answer.bytes()), reply));
    }

    /** A leader refuses this way if its reason is too long for the log. */
    private static Reply rethrow(final Throwable failure) {
        final Throwable cause =
                failure instanceof CompletionException ? failure.getCause() : failure;
        throw new CompletionException(cause instanceof NotAllowedException
                ? new CodecException(cause.getMessage()) : cause);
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
        final EncodedCall call = new EncodedCall(query, codec, UnaryOperator.identity());
        return (checks.isKnownQuery(call) ? client.calls().readUncopied(level, call.sent)
                : checks.claimName(call, level)
                        .thenCompose(claimed -> client.calls().readUncopied(level, call.sent)))
                .thenApply(answer -> decode(answer.bytes(), reply));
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

    /**
     * Encodes a command as a client does.
     *
     * @hidden
     */
    public static byte[] bytesOf(final Command<?> command, final Codec codec) {
        return RequestFormat.of(command, codec, null).bytes();
    }
}
