package io.quorate.internal.aeron.sockets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.driver.CongestionControl;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** 24 clients together sent more at a time than a member's socket buffer holds. */
class ClientFlowControlTest {
    private static final int BYTES = 1 << 20;
    private static final int TERM = 4 << 20;
    private static final int MTU = 1408;
    private static final int MEMBER = 1;
    private static final int OTHER_MEMBER = 2;
    private static final int STREAM_OF_A_PEER = 3;

    private final ClientFlowControl windows = new ClientFlowControl();

    ClientFlowControlTest() {
        windows.share(MEMBER);
        windows.share(OTHER_MEMBER);
    }

    private CongestionControl connect(final int streamId) {
        return windows.supplier().newInstance(0,
                UdpChannel.parse("aeron:udp?endpoint=127.0.0.1:9100"),
                streamId, 0, TERM, MTU, null, null, null,
                new MediaDriver.Context().initialWindowLength(2 * BYTES), null);
    }

    private static int window(final CongestionControl client) {
        return CongestionControl.receiverWindowLength(
                client.onTrackRebuild(0, 0, 0, 0, 0, 0, false));
    }

    @Test
    void clientsOfAMemberShareItsSocketBufferEqually() {
        final CongestionControl first = connect(MEMBER);
        assertEquals(BYTES, window(first));

        final List<CongestionControl> others = new ArrayList<>();
        for (int client = 2; client <= 24; client++) {
            others.add(connect(MEMBER));
            assertEquals(BYTES / client, window(first));
            assertEquals(BYTES / client, others.get(client - 2).initialWindowLength());
        }
        others.forEach(CongestionControl::close);
        assertEquals(BYTES, window(first));
    }

    @Test
    void aWindowIsAtLeastTwoDatagrams() {
        final CongestionControl first = connect(MEMBER);
        for (int client = 2; client <= 4_000; client++) {
            connect(MEMBER);
        }
        assertEquals(2 * MTU, window(first));
    }

    @Test
    void peersAndOtherMembersClientsDoNotReduceAShare() {
        final CongestionControl client = connect(MEMBER);
        assertEquals(BYTES, window(connect(OTHER_MEMBER)));
        assertEquals(2 * BYTES, window(connect(STREAM_OF_A_PEER)));
        assertEquals(BYTES, window(client));
    }
}
