package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.MemberStatus;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upgrade in virtual time. Member 1 runs this build and knows no leader; member 2 answers. */
class UpgradeRequestTest {
    private final ScriptedChannel channel = new ScriptedChannel();
    private final List<Integer> ordered = new ArrayList<>();
    private byte[] confirmation;
    private boolean isFound;
    private long nowNs;
    private final QuorateClient client = QuorateClient.builder(7).member(1, "a:1").member(2, "b:1")
            .connect(channel, () -> nowNs);

    @Test
    void theConfirmationOfAnEarlierVersionDoesNotCount() {
        confirmation = new byte[] {Message.NEWEST_VERSION - 1};
        assertRefused("a member runs an old build");
        assertEquals(List.of(1, 2), ordered);
    }

    @ParameterizedTest
    @ValueSource(bytes = {Message.NEWEST_VERSION, Message.NEWEST_VERSION + 1})
    void theConfirmationOfThisVersionOrALaterOneCounts(final byte version) {
        confirmation = new byte[] {version};
        assertEquals(Outcome.ANSWERED, upgrade().outcome());
    }

    private void assertRefused(final String reason) {
        final String message = assertInstanceOf(NotAllowedException.class,
                assertThrows(CompletionException.class, this::upgrade).getCause()).getMessage();
        assertTrue(message.contains("the cluster was not upgraded: " + reason), message);
    }

    private Reply upgrade() {
        final CompletableFuture<Reply> call = client.upgrade();
        while (!call.isDone()) {
            nowNs += 5_000_000;
            assertTrue(nowNs < 500_000_000, "it does not end");
            client.doWork();
            channel.answerAll(this::answerTo);
        }
        return call.join();
    }

    private Reply answerTo(final String request) {
        final int member = request.charAt(0) - '0';
        if (request.endsWith("kind " + ClientRequest.STATUS)) {
            isFound = true;
            return Reply.of(Outcome.ANSWERED, 0, 0, new byte[MemberStatus.LENGTH]);
        }
        assertTrue(isFound, "the order is never resent, so it waits until a member has answered");
        assertTrue(request.endsWith("kind " + ClientRequest.UPGRADE), request);
        ordered.add(member);
        return member == 1 ? Reply.of(Outcome.NOT_LEADER, 0, 0, new byte[0])
                : Reply.of(Outcome.ANSWERED, 0, 0, confirmation);
    }
}
