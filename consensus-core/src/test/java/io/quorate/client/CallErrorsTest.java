package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.calls.CallKind;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The type and the words of each failure, in virtual time. */
class CallErrorsTest {
    private static final long STEP_NS = 7_000_000;

    private final ScriptedChannel silence = new ScriptedChannel();
    private final ClientBuilder builder =
            QuorateClient.builder(7).member(2, "beta:9001").callTimeout(Duration.ofSeconds(3));
    private long nowNs;

    private Throwable failureOf(final Function<QuorateClient, CompletableFuture<?>> making) {
        try (QuorateClient client = builder.connect(silence, () -> nowNs)) {
            final CompletableFuture<?> call = making.apply(client);
            while (!call.isDone()) {
                assertTrue(nowNs < Duration.ofSeconds(10).toNanos(), "the call does not end");
                nowNs += STEP_NS;
                client.doWork();
            }
            return assertThrows(CompletionException.class, call::join).getCause();
        }
    }

    private ClientException exception(final CallKind kind, final Outcome outcome) {
        final ClientSettings settings = ScriptedClient.settings(true);
        return new CallExceptionFactory(kind, Reply.of(outcome, 0, 0, new byte[0]),
                new MemberTable(settings, silence, nowNs), 2).exception(false);
    }

    @ParameterizedTest
    @EnumSource
    void eachFailureNamesTheKindOfCallAndWhoWasAsked(final CallKind kind) {
        Stream.of(Outcome.NOT_LEADER, Outcome.BACK_PRESSURED, Outcome.INDETERMINATE,
                Outcome.TOO_LARGE, Outcome.SESSIONS_FULL, Outcome.UNSUPPORTED, Outcome.REFUSED,
                Outcome.ANSWER_TOO_LONG).map(outcome -> exception(kind, outcome).getMessage())
                .forEach(message -> assertTrue(
                        message.contains(kind.toString()) && message.contains("member 2"),
                        message));
    }

    @Test
    void aRefusedTransferIsNotAllowedAndARefusedReadHasFailed() {
        assertInstanceOf(NotAllowedException.class, exception(CallKind.TRANSFER, Outcome.REFUSED));
        assertInstanceOf(QueryFailedException.class, exception(CallKind.READ, Outcome.REFUSED));
    }

    @Test
    void aReadThatNobodyAnswersIsNotInDoubt() {
        final Throwable failure = failureOf(client -> client.read(ReadLevel.LEASE, new byte[1]));

        assertInstanceOf(NobodyAnsweredException.class, failure);
        assertTrue(failure.getMessage().contains("the read"), failure::getMessage);
    }

    @Test
    void aTransferWithoutAnAnswerIsInDoubtAndNamesTheAddress() {
        final Throwable failure = failureOf(client -> client.transfer(3));

        assertInstanceOf(InDoubtException.class, failure);
        assertTrue(failure.getMessage().matches(
                ".*the transfer of leadership may or may not have been.*member 2 at beta:9001.*"),
                failure::getMessage);
    }

    @Test
    void aCallEndsEvenIfTheExecutorOfCallbacksIsShutDown() {
        builder.callbacks(task -> {
            throw new RejectedExecutionException();
        });

        assertInstanceOf(NobodyAnsweredException.class, failureOf(QuorateClient::status));
    }

    /** A client of shards is made of inline clients. */
    @Test
    void aCallbackOfAnInlineClientCannotWaitForItsOwnThread() {
        final Throwable failure = failureOf(client -> client.status()
                .handle((status, none) -> client.status().join()));

        assertEquals(IllegalStateException.class, failure.getClass());
    }
}
