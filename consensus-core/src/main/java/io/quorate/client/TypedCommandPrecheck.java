package io.quorate.client;

import io.quorate.Internal;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.util.concurrent.CompletableFuture;

/** A local read that is made on behalf of a typed command; its errors say so. */
@Internal
public final class TypedCommandPrecheck {
    private TypedCommandPrecheck() {
    }

    /** Runs the query at the member that the client asks. */
    public static CompletableFuture<Reply> send(final QuorateClient client, final byte[] query) {
        return client.future(CallKind.CHECK, ReadLevel.LOCAL.code(), query);
    }
}
