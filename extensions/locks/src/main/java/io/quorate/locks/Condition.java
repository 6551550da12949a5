package io.quorate.locks;

import io.quorate.client.QuorateClient;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.protocol.ResponseStatus;
import io.quorate.typed.CommandWrapper;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * That a lock is held with a token. The cluster checks it when it applies a write, so no pause of
 * the writer gets around it. It may be passed to other processes.
 *
 * @param lock  the name of the lock, or of the leadership
 * @param token as {@link Lock#token} or {@link Term#token} gave it
 */
public record Condition(String lock, long token) implements CommandWrapper {
    /** Checks the name and the token. */
    public Condition {
        LockNameValidator.check("a lock's name", lock);
        if (token <= 0) {
            throw new IllegalArgumentException("a token must be greater than 0, not " + token);
        }
    }

    /**
     * Executes a command of the service's own state machine once, if the condition holds. For a
     * typed command, call {@code typedClient.submit(command, condition)}.
     *
     * @return the state machine's reply; or, as the cause of a failure, a {@link LockLostException}
     *         or what {@link QuorateClient#submit(byte[])} fails with
     */
    public CompletableFuture<byte[]> submit(final QuorateClient client, final byte[] command) {
        return client.calls().submitUncopied(wrap(command))
                .thenApply(reply -> unwrap(reply.bytes()));
    }

    /**
     * Returns the bytes that execute {@code command} if the condition holds.
     *
     * @throws IllegalArgumentException if the command has a condition already
     */
    @Override
    public byte[] wrap(final byte[] command) {
        if (CoordinatorRequest.isOne(new UnsafeBuffer(command), 0, command.length)) {
            throw new IllegalArgumentException("conditions cannot be nested: the command for the"
                    + " lock '" + lock + "' has one already; guard it with one lock only");
        }
        return guard(CoordinatorRequest.of(Opcode.GUARDED).withBody(command))
                .encode();
    }

    /**
     * Extracts the service's reply; throws a {@link LockLostException} if the command was refused.
     */
    @Override
    public byte[] unwrap(final byte[] reply) {
        return Store.bodyOf(check(CoordinatorConnection.decode(reply)));
    }

    CoordinatorRequest guard(final CoordinatorRequest request) {
        return request.withName(lock).withNumber(token);
    }

    CoordinatorResponse check(final CoordinatorResponse response) {
        if (response.status() == ResponseStatus.NOT_HELD) {
            throw new LockLostException("the write was refused: the lock '" + lock
                    + "' is no longer held with token " + token);
        }
        return response;
    }
}
