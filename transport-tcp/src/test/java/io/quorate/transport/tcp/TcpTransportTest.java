package io.quorate.transport.tcp;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.Transport;
import io.quorate.port.TransportContract;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.Keyring;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;

/** The contract of a transport, over TCP. */
class TcpTransportTest extends TransportContract {
    /** Long enough for a member to have stopped waiting for a peer's earlier process. */
    private static final long START_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final List<Peer> members = FreePorts.members(3);
    private final CachedNanoClock clock = new CachedNanoClock();
    private boolean isTimeVirtual;

    @Override
    protected Transport open(final int member) {
        final Settings settings = new Settings("tcp", 77, member, members, Map.of(),
                Settings.BODY_MAX, keyringOf(member));
        clock.advance(START_NS);
        return isTimeVirtual ? new TcpTransport(settings, clock)
                : new TcpTransportFactory().open(settings);
    }

    @Override
    protected void useVirtualTime() {
        isTimeVirtual = true;
    }

    Keyring keyringOf(final int member) {
        return Keyring.OFF;
    }

    @Override
    protected String address(final int member) {
        return members.get(member - 1).address();
    }
}
