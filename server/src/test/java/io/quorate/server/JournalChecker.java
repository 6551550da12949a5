package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.client.QuorateClient;
import io.quorate.locks.Condition;
import io.quorate.server.JournalMember.Head;
import io.quorate.typed.Codec;
import io.quorate.typed.TypedClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Submits typed commands to one shard, and checks that each is applied exactly once. */
final class JournalChecker {
    private record Receipt(long id, Condition condition, Head head) {}

    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, Receipt> receipts = new ConcurrentHashMap<>();       // by position
    private final Head first;

    JournalChecker(final Head first) {
        this.first = first;
    }

    static Head readHead(final QuorateClient client) {
        return TypedClient.of(client, Codec.records()).read(new JournalMember.GetHead()).join();
    }

    /** Submits several commands at once, which must be applied in that order. */
    void appendBatch(final TypedClient client, final int size) {
        final List<CompletableFuture<Receipt>> calls =
                Stream.generate(() -> submit(client, null)).limit(size).toList();
        final List<Long> positions = calls.stream().map(this::acknowledge).toList();
        assertEquals(positions.stream().sorted().toList(), positions, "the order of commands");
    }

    /** Submits a command that only the holder of a lock may have applied. */
    void append(final TypedClient client, final Condition condition) {
        acknowledge(submit(client, condition));
    }

    private CompletableFuture<Receipt> submit(final TypedClient client, final Condition condition) {
        final JournalMember.Append command = new JournalMember.Append(ids.incrementAndGet());
        return (condition == null ? client.submit(command) : client.submit(command, condition))
                .thenApply(head -> new Receipt(command.id(), condition, head));
    }

    private long acknowledge(final CompletableFuture<Receipt> call) {
        try {
            final Receipt receipt = call.join();
            assertNull(receipts.put(receipt.head().count(), receipt),
                    () -> "an acknowledged command was replaced by " + receipt);
            return receipt.head().count();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** The highest position that was acknowledged. */
    long acknowledged() {
        return receipts.keySet().stream().reduce(first.count(), Math::max);
    }

    /** Replays the acknowledged commands up to a position; returns what members must have there. */
    Head replay(final long count) {
        final Map<String, Long> tokens = new HashMap<>();
        Head head = first;
        while (head.count() < count) {
            final Receipt receipt = receipts.get(head.count() + 1);
            assertNotNull(receipt, "a repeated or refused command was applied after " + head);
            head = head.after(receipt.id());
            assertEquals(head, receipt.head(), "the reply to a command");
            final Condition condition = receipt.condition();
            if (condition != null) {
                final long highest = tokens.merge(condition.lock(), condition.token(), Math::max);
                assertEquals(highest, condition.token(), "a former holder's command was applied");
            }
        }
        return head;
    }
}
