package io.quorate.transport.tcp;

import io.quorate.internal.sockets.AddressResolver;
import io.quorate.port.ClientTransport;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.transport.tcp.Connection.End;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

/**
 * A client's TCP connections, one to each member that it has needed. They go to the members' own
 * TCP ports, or all to the addresses of {@code transport.tcp.connect}.
 */
final class TcpClientTransport implements ClientTransport {
    private static final long SCOUT_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Endpoint endpoint;
    private final Sockets sockets;
    private final List<AddressResolver> entrances;       // empty for the members' own ports
    private final Int2ObjectHashMap<String> addresses = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<OutgoingLink> byMember = new Int2ObjectHashMap<>();
    private final Int2IntHashMap formerBreaks = new Int2IntHashMap(-1);
    private final List<OutgoingLink> links = new ArrayList<>();
    private OutgoingLink scout;                          // null while it is not needed
    private boolean isScoutReported;                     // its member, as an unlisted one
    private long connectedNs;                            // when a link was last open, or none used
    private boolean isClosed;

    TcpClientTransport(final Settings settings, final NanoClock clock) {
        endpoint = new Endpoint(settings, new TransportCounters(), null, clock);
        sockets = endpoint.sockets;
        entrances = endpoint.tcp.entrances().stream().map(AddressResolver::new).toList();
        connectedNs = sockets.nowNs;
        members(settings.members());
    }

    @Override
    public void members(final List<Peer> members) {
        for (final int id : List.copyOf(addresses.keySet())) {
            if (members.stream().noneMatch(member -> member.id() == id && (!entrances.isEmpty()
                    || member.address().equals(addresses.get(id))))) {
                forget(id);
            }
        }
        members.forEach(member -> addresses.put(member.id(), member.address()));
    }

    private void forget(final int member) {
        addresses.remove(member);
        final OutgoingLink link = byMember.remove(member);
        if (link != null) {
            link.disconnect();
            links.remove(link);
            formerBreaks.put(member, formerBreaks.getOrDefault(member, 0) + link.breaks);
        }
    }

    /** Returns the link to a member, and opens it if it is new; null if there can be none. */
    OutgoingLink linkTo(final int member) {
        final OutgoingLink known = byMember.get(member);
        final String address = known != null || isClosed ? null : addresses.get(member);
        if (address == null || address.isEmpty() && entrances.isEmpty()) {
            return known;
        }
        final AddressResolver own =
                entrances.isEmpty() ? endpoint.resolverOf(new Peer(member, address)) : null;
        if (own == null && entrances.isEmpty()) {
            addresses.put(member, "");           // so that it warns only once
            return null;
        }
        final OutgoingLink link = new OutgoingLink(endpoint, member, Lane.CLIENT,
                own == null ? entrances : List.of(own));
        byMember.put(member, link);
        links.add(link);
        sockets.onProgress();
        return link;
    }

    /** Like {@link #connect}, but opens nothing. */
    boolean isOpenTo(final int member) {
        return byMember.containsKey(member) && byMember.get(member).isOpen();
    }

    @Override
    public boolean connect(final int member) {
        final OutgoingLink link = linkTo(member);
        return link != null && link.isOpen();
    }

    @Override
    public boolean send(final int member, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final OutgoingLink link = linkTo(member);
        return link == null || link.isOpen() && link.send(message, body, offset, length);
    }

    @Override
    public int poll(final FrameHandler handler, final int limit) {
        if (isClosed) {
            return 0;
        }
        endpoint.frames = handler;
        endpoint.beginPoll();
        final int frames =
                sockets.receive(Lane.UPKEEP, limit) + sockets.receive(Lane.CLIENT, limit);
        boolean isConnected = links.isEmpty();
        for (int i = 0; i < links.size(); i++) {
            links.get(i).tend();
            isConnected |= links.get(i).isOpen();
        }
        if (!entrances.isEmpty()) {
            tendScout(isConnected);
        }
        return frames + sockets.takeProgress();
    }

    /** Connects to whichever member answers at the entrances, while all known ones are silent. */
    private void tendScout(final boolean isConnected) {
        connectedNs = isConnected ? sockets.nowNs : connectedNs;
        if (scout != null && scout.member != 0) {
            keepScout();
        } else if (sockets.nowNs - connectedNs >= SCOUT_DELAY_NS) {
            scout = scout == null ? new OutgoingLink(endpoint, 0, Lane.CLIENT, entrances) : scout;
            scout.tend();
        } else if (scout != null) {
            scout.disconnect();
            scout = null;
        }
    }

    /**
     * Uses the scout's connection for the member that it has reached, because a balancer might send
     * the next one to a member that cannot relay. The client has one poll to list that member.
     */
    private void keepScout() {
        final int member = scout.member;
        final String address = addresses.get(member);
        if (address == null && !isScoutReported) {
            isScoutReported = true;
            scout.answeredInstead = member;
            return;
        }
        if (address == null || isOpenTo(member)) {
            scout.disconnect();
        } else {
            forget(member);
            addresses.put(member, address);
            byMember.put(member, scout);
            links.add(scout);
            sockets.onProgress();
        }
        scout = null;
        isScoutReported = false;
        connectedNs = sockets.nowNs;
    }

    @Override
    public String routeTo(final String address) {
        try {
            return "TCP " + (entrances.isEmpty() ? endpoint.tcp.addressOf(address)
                    : String.join(" or ", endpoint.tcp.entrances()));
        } catch (final TransportException warnedOfAlready) {
            return "";
        }
    }

    @Override
    public boolean isRefusedBy(final int member) {
        final OutgoingLink link = byMember.get(member);
        return link != null && !link.wasEverWelcome && link.lastEnd == End.BROKEN;
    }

    @Override
    public int breaksOf(final int member) {
        final OutgoingLink link = byMember.get(member);
        return formerBreaks.getOrDefault(member, 0) + (link == null ? 0 : link.breaks);
    }

    @Override
    public long arrivingNs(final int member) {
        final OutgoingLink link = byMember.get(member);
        return link == null ? 0 : link.arrivingNs();
    }

    @Override
    public int unlistedMember() {
        int other = scout == null ? 0 : takeUnlisted(scout);
        for (int i = 0; other == 0 && !entrances.isEmpty() && i < links.size(); i++) {
            other = takeUnlisted(links.get(i));
        }
        return other;
    }

    private int takeUnlisted(final OutgoingLink link) {
        final int other = link.answeredInstead;
        link.answeredInstead = 0;
        return other > 0 && !addresses.containsKey(other) ? other : 0;
    }

    @Override
    public void flush() {
        sockets.flush();
    }

    @Override
    public boolean await(final long timeoutNs) {
        return !isClosed && sockets.await(timeoutNs);
    }

    @Override
    public void wake() {
        sockets.wake();
    }

    @Override
    public int frameCapacity() {
        return TcpTransport.FRAME_CAPACITY;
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
    public void close() {
        if (!isClosed) {
            isClosed = true;
            sockets.close();
        }
    }
}
