package io.quorate.internal.waits;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.node.ReadLevel;
import io.quorate.port.StateMachine;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.function.Executable;

/** A state machine that runs a test's code on its member's thread, when it gets a query. */
public final class TaskMachine implements StateMachine {
    private volatile Runnable task = () -> {};

    /** Has the member run the code; the future ends as the code does. */
    public CompletableFuture<Void> start(final RaftNode node, final Runnable code) {
        Await.until("a member that answers reads",
                () -> node.counters().get(NodeCounter.APPLIED_INDEX) > 0);
        final CompletableFuture<Void> ended = CompletableFuture.runAsync(code, next -> task = next);
        node.submitter(1).read(ReadLevel.LOCAL, 0, new UnsafeBuffer(new byte[1]), 0, 1);
        return ended.orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Asserts that a wait is refused with these words. */
    public static void assertRefused(final String words, final Executable wait) {
        final String message = assertThrows(IllegalStateException.class, wait).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        return 0;
    }

    @Override
    public int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        task.run();                              // does nothing the second time
        return 0;
    }
}
