package io.quorate.transport.aeron;

import io.quorate.Await;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Member 2 has two addresses, with a process at each. */
@Timeout(240)
class MovedPeerTest {
    private final List<Peer> free = FreePorts.members(3);
    private final Peer one = free.get(0);
    private final Peer here = free.get(1);
    private final Peer there = new Peer(2, free.get(2).address());
    private final List<Transport> open = new ArrayList<>();
    private final List<AeronDriver> drivers = new ArrayList<>();    // one for each process

    @AfterEach
    void closeAll() {
        open.forEach(Transport::close);
        drivers.forEach(AeronDriver::close);
    }

    private Transport open(final int self, final Peer two) {
        final AeronDriver driver = TestDrivers.invoked(AeronContract.SILENCE_NS);
        drivers.add(driver);
        open.add(new AeronTransportFactory(driver)
                .open(KeylessSettings.of(AeronTransportFactory.UDP, 5,
                        self, List.of(one, two), Map.of(), 1024)));
        return open.getLast();
    }

    /** Waits until the receiver has had a message of each sender. */
    private void awaitHeard(final Transport receiver, final int to, final Transport... senders) {
        final AppendReply sent = AppendReply.allocated();
        final AppendReply received = new AppendReply();
        final Set<Long> heard = new HashSet<>();
        Await.until("member " + to + " to hear " + senders.length + " processes", () -> {
            for (int i = 0; i < senders.length; i++) {
                senders[i].send(to, sent.term(i));
                senders[i].poll((buffer, offset, length) -> {}, 10);
            }
            receiver.poll((buffer, offset, length) -> {
                received.wrap(buffer, offset, length);
                heard.add(received.term());
            }, 10);
            return heard.size() == senders.length;
        });
    }

    @Test
    void theOriginalIsStillHeardBesideANewerProcess() {
        final Transport first = open(1, here);
        final Transport original = open(2, here);
        awaitHeard(first, 1, original);
        final Transport clone = open(2, there);
        awaitHeard(first, 1, original, clone);
        awaitHeard(first, 1, original, clone);
        awaitHeard(original, 2, first);
    }

    @Test
    void messagesGoToTheAddressThatWasSetLast() {
        final Transport first = open(1, here);
        final Transport atFirstAddress = open(2, here);
        final Transport atSecondAddress = open(2, there);
        first.peers(List.of(there));
        awaitHeard(atSecondAddress, 2, first);
        first.peers(List.of(here));
        awaitHeard(atFirstAddress, 2, first);
        awaitHeard(first, 1, atFirstAddress);
    }
}
