package io.quorate.internal.calls;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The commands that were submitted but have not reached their client yet, such as typed ones that
 * wait for a check. A client keeps the order of what it gets, so a command that must not overtake
 * them only has to reach it later. Any thread may call.
 */
public final class HeldCommands {
    /** Completes when all that is held for a client has been passed on, and is then removed. */
    private static final Map<ClientCalls, CompletableFuture<?>> HELD = new ConcurrentHashMap<>();

    private HeldCommands() {
    }

    /** Notes a command that is held until {@code passedOn} completes, normally or not. */
    public static void add(final ClientCalls client, final CompletableFuture<?> passedOn) {
        final CompletableFuture<?> all = HELD.merge(client, passedOn.handle((_, _) -> null),
                (earlier, last) -> CompletableFuture.allOf(earlier, last));
        var _ = all.thenRun(() -> HELD.remove(client, all));
    }

    /** Runs {@code submit} once the commands that are held now have been passed on. Never waits. */
    public static void after(final ClientCalls client, final Runnable submit) {
        final CompletableFuture<?> earlier = HELD.get(client);
        if (earlier == null) {
            submit.run();
        } else {
            add(client, earlier.thenRun(submit));
        }
    }
}
