package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.client.MemberListPoller.Learning;
import io.quorate.internal.frames.History;
import io.quorate.port.InMemoryClientTransport;
import io.quorate.port.Transport;
import io.quorate.wire.ClientReply;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberListPollerTest {
    private final List<Integer> asked = new ArrayList<>();
    private int connecting;              // the member that accepts no request yet
    private long nowNs;
    private int silent;
    private int unconnected;
    private long cluster = 11;
    private final ClientSettings settings = ScriptedClient.settings(true);
    private final MemberTable known = new MemberTable(settings, new ScriptedChannel(), 0);
    private final MemberListPoller standby =
            new MemberListPoller(new Members(), settings, known, Learning.FROM_LOG);

    /** Records which members get requests. */
    private final class Members extends InMemoryClientTransport {
        @Override
        public boolean send(final int member, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            return member != connecting && asked.add(member);
        }

        @Override
        public boolean connect(final int member) {
            return member != unconnected;
        }

        @Override
        public int poll(final Transport.FrameHandler handler, final int limit) {
            return 0;
        }

        @Override
        public int frameCapacity() {
            return 1024;
        }

        @Override
        public void close() {
            // nothing to close
        }
    }

    @BeforeEach
    void begin() {
        standby.begin();
    }

    private void pass(final int milliseconds) {
        for (int ms = 0; ms < milliseconds; ms++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(1);
            final int before = asked.size();
            known.nowNs = nowNs;
            standby.tend(new History(cluster, 0, 0), false);
            asked.stream().skip(before).filter(id -> id != silent).map(known::find)
                    .forEach(member -> {
                        member.onMessage();
                        standby.onMembers(member, ClientReply.allocated());
                    });
        }
    }

    @Test
    void everyMemberIsContactedSoonAndThenPeriodically() {
        pass(300);
        assertEquals(List.of(1, 2, 3), asked);
        pass(1_500);
        assertEquals(3, asked.size());
        pass(700);
        assertEquals(List.of(1, 2, 3, 1, 2, 3), asked);
    }

    @Test
    void aMemberThatAcceptsNoRequestYetIsTriedAgainAndHoldsUpNoOther() {
        connecting = 1;
        pass(300);
        assertEquals(List.of(2, 3), asked);
        connecting = 0;
        pass(100);
        assertEquals(List.of(2, 3, 1), asked);
    }

    @Test
    void aPollWithoutAnAnswerIsRepeatedEverMoreSeldom() {
        silent = 2;
        pass(1_000);
        assertEquals(List.of(1, 2, 3, 2, 2, 2), asked);
    }

    @Test
    void aMemberIsPolledAsSoonAsItIsConnectedAgain() {
        pass(300);
        unconnected = 3;
        standby.askNow(known.find(3));           // as the channel does after a break
        pass(100);
        unconnected = 0;
        pass(20);
        assertEquals(List.of(1, 2, 3, 3), asked);
    }

    @Test
    void untilTheClusterHasAnIdentityOnlyMembersThatHaveAnsweredAreAsked() {
        cluster = 0;
        known.find(2).incarnation = 5;
        pass(300);
        assertEquals(List.of(2), asked);
        cluster = 11;
        pass(20);
        assertEquals(List.of(2, 1, 3), asked);
    }

    @Test
    void aShortLivedClientConnectsToNoSecondMember() {
        pass(80);
        assertEquals(List.of(), asked);
    }
}
