package io.quorate.internal.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.port.TransportFactory.Peer;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemberAddressMergerTest {
    private static final Peer OLD = new Peer(1, "a:1");
    private static final Peer MOVED = new Peer(1, "a:2");
    private static final Peer NEW = new Peer(2, "b:1");

    private final MemberAddressMerger members = new MemberAddressMerger();

    @BeforeEach
    void connectTwoShards() {
        members.update("first", List.of(OLD), 0);
        members.update("second", List.of(OLD), 0);
    }

    @Test
    void whatOneShardLearnsCountsThoughAnotherKeepsTheOldAddress() {
        assertEquals(List.of(MOVED), members.update("second", List.of(MOVED), 0));
        assertEquals(List.of(MOVED, NEW),
                members.update("first", List.of(OLD, NEW), 2 * MemberAddressMerger.STAY_NS));
    }

    @Test
    void anAddressStaysForASecondBeforeAnotherIsTried() {
        members.update("first", List.of(MOVED), 0);
        members.update("second", List.of(MOVED), 0);
        assertEquals(List.of(MOVED), members.update("first", List.of(OLD), 1));
        assertEquals(List.of(OLD),
                members.update("second", List.of(OLD), MemberAddressMerger.STAY_NS));
    }

    @Test
    void aMemberIsKeptUntilNoShardNamesIt() {
        members.update("first", List.of(OLD, NEW), 0);
        members.update("second", List.of(OLD, NEW), 0);
        assertEquals(List.of(OLD, NEW), members.update("first", List.of(OLD), 0));
        assertEquals(List.of(OLD), members.update("second", List.of(OLD), 0));
    }
}
