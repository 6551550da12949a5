package io.quorate.transport.aeron;

import io.quorate.internal.aeron.client.ClientConnections;
import io.quorate.internal.aeron.driver.InterruptDeferral;
import io.quorate.port.ClientTransport;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.wire.Message;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * A client's transport on an Aeron media driver. For one thread: {@link #poll} also runs the Aeron
 * client and an invoked driver. If the Aeron client or the driver is lost, {@link #poll} reopens
 * all connections; until then, what is sent is lost.
 */
final class AeronClientTransport implements ClientTransport {
    private final ConnectionReopener<ClientConnections> reopener;
    private final int frameCapacity;
    private List<Peer> members;                  // null while they are those of the settings
    private int formerBreaks;                    // of connections whose driver was lost
    private boolean isClosed;

    AeronClientTransport(final ConnectionReopener<ClientConnections> reopener) {
        this.reopener = reopener;
        frameCapacity = reopener.current().frameCapacity();
    }

    @Override
    public int poll(final FrameHandler handler, final int limit) {
        if (isClosed) {
            return 0;
        }
        final boolean wasInterrupted = InterruptDeferral.suspend();
        try {
            final ClientConnections before = reopener.current();
            final ClientConnections open = reopener.renewed();
            if (open != before && before != null) {
                formerBreaks += before.renewals() + 1;
            }
            if (open != before && open != null && members != null) {
                open.members(members);
            }
            return open == null ? 0 : open.poll(handler, limit);
        } finally {
            InterruptDeferral.restore(wasInterrupted);
        }
    }

    @Override
    public boolean send(final int member, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final ClientConnections open = reopener.current();
        final boolean wasInterrupted = InterruptDeferral.suspend();
        try {
            return open == null || open.send(member, message, body, offset, length);
        } finally {
            InterruptDeferral.restore(wasInterrupted);
        }
    }

    @Override
    public boolean connect(final int member) {
        final ClientConnections open = reopener.current();
        final boolean wasInterrupted = InterruptDeferral.suspend();
        try {
            return open != null && !isClosed && open.connect(member);
        } finally {
            InterruptDeferral.restore(wasInterrupted);
        }
    }

    @Override
    public int breaksOf(final int member) {
        final ClientConnections open = reopener.current();
        return formerBreaks + (open == null ? 0 : open.renewals());
    }

    @Override
    public boolean isSealing() {
        return true;
    }

    @Override
    public boolean canChangeMembers() {
        return true;
    }

    @Override
    public void members(final List<Peer> next) {
        members = List.copyOf(next);
        final ClientConnections open = reopener.current();
        if (open != null && !isClosed) {
            open.members(members);
        }
    }

    @Override
    public void flush() {
        final ClientConnections open = reopener.current();
        if (open != null && !isClosed) {
            open.flush();
        }
    }

    @Override
    public boolean await(final long timeoutNs) {
        final ClientConnections open = reopener.current();
        return open != null && !isClosed && open.await(timeoutNs);
    }

    @Override
    public void wake() {
        final ClientConnections awaited = reopener.current();
        if (awaited != null) {
            awaited.wake();
        }
    }

    @Override
    public int frameCapacity() {
        return frameCapacity;
    }

    @Override
    public boolean isRefusedBy(final int member) {
        return false;
    }

    @Override
    public long arrivingNs(final int member) {
        return 0;
    }

    @Override
    public int unlistedMember() {
        return 0;
    }

    @Override
    public String routeTo(final String address) {
        return "";
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            reopener.close();
        }
    }
}
