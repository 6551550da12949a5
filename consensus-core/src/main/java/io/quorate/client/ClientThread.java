package io.quorate.client;

import io.quorate.internal.calls.CallKind;
import io.quorate.internal.node.member.Destination;
import io.quorate.internal.waits.LoopThread;
import io.quorate.internal.waits.WaitGuard;
import io.quorate.node.ReadLevel;
import java.util.function.Supplier;

/** Records which thread runs a client, and guards the waits for the client's calls. */
final class ClientThread {
    final LoopThread loop = new LoopThread();
    private final WaitGuard forLeader;
    private final WaitGuard forAnyMember;

    ClientThread(final Channel channel) {
        final Supplier<Destination> destination =
                () -> channel instanceof LocalChannel local ? local.destination()
                        : channel instanceof NetworkChannel network ? network.destination() : null;
        forLeader = withOwnThread(Destination.guard(destination, true));
        forAnyMember = withOwnThread(Destination.guard(destination, false));
    }

    private WaitGuard withOwnThread(final WaitGuard ofMembers) {
        return orRanLast -> loop.isCurrent(orRanLast) ? misuse() : ofMembers.conflict(orRanLast);
    }

    private String misuse() {
        return loop.isCurrent(false)
                ? "a callback runs on the client's own thread, which cannot wait for another reply"
                        + " of this client; return that call's future to thenCompose, or set"
                        + " ClientBuilder.callbacks(executor)"
                : "this thread runs an inline client, so it cannot wait for a reply of that client;"
                        + " call doWork() until the call has ended, or wait on another thread";
    }

    WaitGuard guardOf(final CallKind kind, final int level) {
        return switch (kind) {
            case STATUS, MEMBERS, SNAPSHOT -> forAnyMember;
            case READ -> ReadLevel.ofCode(level).needsLeader() ? forLeader : forAnyMember;
            default -> forLeader;
        };
    }
}
