package io.quorate.transport.tcp;

import io.quorate.port.ClientTransport;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.wire.Message;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

/**
 * A client's connections with {@code transport.client = auto}: TCP, and the members' own transport
 * to each member that has never answered by TCP. That one is opened only when it is needed, because
 * a media driver takes time and shared memory.
 *
 * <p>A member is tried on the other transport once it has been silent by TCP for a quarter of a
 * second.
 */
final class FallbackClientTransport implements ClientTransport {
    /** Longer than most commands need to be done with the members that do answer. */
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final TcpClientTransport tcp;
    private final Function<List<Peer>, ClientTransport> opening;
    private final Int2ObjectHashMap<Long> neededNs = new Int2ObjectHashMap<>();
    private final IntHashSet viaOther = new IntHashSet();
    private final Int2IntHashMap returns = new Int2IntHashMap(0);
    private List<Peer> members;
    private volatile ClientTransport other;              // null until it is needed
    private boolean isOtherUnusable;

    FallbackClientTransport(final TcpClientTransport tcp, final List<Peer> members,
            final Function<List<Peer>, ClientTransport> opening) {
        this.tcp = tcp;
        this.members = members;
        this.opening = opening;
    }

    /** Returns the transport on which that member is to be asked now. */
    private ClientTransport to(final int member) {
        final OutgoingLink link = tcp.linkTo(member);
        if (link == null || link.wasEverWelcome) {
            if (!viaOther.isEmpty() && viaOther.remove(member)) {
                returns.put(member, returns.get(member) + other.breaksOf(member) + 1);
            }
            return tcp;
        }
        final long nowNs = System.nanoTime();
        if (nowNs - neededNs.computeIfAbsent(member, (int first) -> nowNs) < DELAY_NS
                || !openOther() || !other.connect(member)) {
            return tcp;
        }
        viaOther.add(member);
        return other;
    }

    private boolean openOther() {
        if (other == null && !isOtherUnusable) {
            try {
                other = opening.apply(members);
            } catch (final RuntimeException e) {
                isOtherUnusable = true;
                System.getLogger(getClass().getPackageName()).log(Level.WARNING, "a member does not"
                        + " answer over TCP, and the fallback to the members' own transport cannot"
                        + " be opened: " + e.getMessage());
            }
        }
        return other != null;
    }

    @Override
    public boolean connect(final int member) {
        return to(member).connect(member);
    }

    @Override
    public boolean send(final int member, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return to(member).send(member, message, body, offset, length);
    }

    @Override
    public int poll(final FrameHandler handler, final int limit) {
        return tcp.poll(handler, limit) + (other == null ? 0 : other.poll(handler, limit));
    }

    @Override
    public boolean isRefusedBy(final int member) {
        return tcp.isRefusedBy(member);
    }

    @Override
    public int breaksOf(final int member) {
        return tcp.breaksOf(member) + returns.get(member)
                + (viaOther.contains(member) ? other.breaksOf(member) : 0);
    }

    @Override
    public long arrivingNs(final int member) {
        return tcp.arrivingNs(member);
    }

    @Override
    public void members(final List<Peer> next) {
        members = List.copyOf(next);
        tcp.members(members);
        if (other != null) {
            other.members(members);
        }
    }

    @Override
    public void flush() {
        tcp.flush();
        if (other != null) {
            other.flush();
        }
    }

    /** With members on both transports the caller must poll, as it can wait for only one. */
    @Override
    public boolean await(final long timeoutNs) {
        return viaOther.isEmpty() && tcp.await(timeoutNs);
    }

    @Override
    public void wake() {
        tcp.wake();
    }

    @Override
    public String routeTo(final String address) {
        return tcp.routeTo(address) + (other == null ? "" : " and UDP " + address);
    }

    @Override
    public int frameCapacity() {
        return tcp.frameCapacity();
    }

    @Override
    public boolean canChangeMembers() {
        return true;
    }

    @Override
    public boolean isSealing() {
        return true;
    }

    @Override
    public int unlistedMember() {
        return 0;
    }

    @Override
    public void close() {
        final ClientTransport opened = other;
        try (opened) {
            tcp.close();
        }
    }
}
