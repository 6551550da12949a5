package io.quorate.transport.tcp;

import io.quorate.internal.sealing.SealingContext;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.internal.sockets.ListenAddress;
import io.quorate.port.ClientHandler;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.ClearText;
import io.quorate.security.TrustedKey;
import io.quorate.transport.tcp.Connection.End;
import io.quorate.wire.Message;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * A member's TCP port and the connections that it has accepted. It keeps them within its
 * {@link PortLimits}: when room is short, it closes strangers and stalled connections first, so
 * that they cannot keep members and working clients out.
 */
final class MemberPort {
    /** Client numbers begin here, above all that another transport gives. */
    static final long FIRST_NUMBER = 1L << 62;

    private static final int ACCEPTS_MAX = 32;           // in one poll
    private static final int RELEASED_MAX = 32;          // closed, and still holding a descriptor
    private static final int UPKEEP_FRAMES = 1024;       // in one poll
    private static final int WATCHED_MAX = 1024;         // links whose time is checked in one tick
    private static final int HANDSHAKES_MAX = 4096;      // of clients, under way
    private static final int LINKS_PER_LANE = 4;         // of one member: clones, and dead ones
    private static final long WARNING_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long LOOK_UP_NS = TimeUnit.SECONDS.toNanos(2);

    private final Endpoint endpoint;
    private final Sockets sockets;
    private final PortLimits limits;
    private final AddressResolver ownAddress;
    private final Consumer<Greeting> onCalled;           // null if members use another transport
    private final Int2ObjectHashMap<Member> members = new Int2ObjectHashMap<>();
    private final List<IncomingLink> links = new ArrayList<>();
    private final Long2ObjectHashMap<IncomingLink> clientByNumber = new Long2ObjectHashMap<>();
    private final Set<IncomingLink> strangers = new LinkedHashSet<>();   // the oldest first
    private final Set<IncomingLink> shakingHands = new HashSet<>();
    private final ArrayDeque<IncomingLink> newHellos = new ArrayDeque<>();
    private Listener listener;
    private long nextNumber = FIRST_NUMBER;
    private int clients;                                 // admitted; a relayed one counts twice
    private int relays;
    private int watched;                                 // the index that the next tick begins at
    private long warnedNs;
    private long lookedUpNs;

    /** Another member: where it is, and the connections that it has opened to this one. */
    private static final class Member {
        private final List<IncomingLink> links = new ArrayList<>();
        private String address = "";
        private AddressResolver resolver;                // null without an address
        private long pieces;                             // of its closed bulk links
    }

    /**
     * Listens at the member's TCP port, or closes the endpoint's sockets and throws.
     *
     * @param onCalled told of each member that connects; null to accept clients only
     */
    MemberPort(final Endpoint endpoint, final Settings settings,
            final Consumer<Greeting> onCalled) {
        this.endpoint = endpoint;
        this.onCalled = onCalled;
        sockets = endpoint.sockets;
        warnedNs = sockets.nowNs - WARNING_NS;
        lookedUpNs = sockets.nowNs;
        limits = PortLimits.of(endpoint.tcp.maxClients());
        try {
            final String address = ListenAddress.ofTcpPort(settings);
            ownAddress = new AddressResolver(address);
            listener = Listener.open(endpoint, ListenAddress.resolve(address));
            peers(settings.members());
        } catch (final RuntimeException e) {
            sockets.close();
            throw e;
        }
        if (endpoint.sealing != null) {
            SealingContext.rehearse();
        }
    }

    /** Sets the members that may call, and to which clients are relayed. */
    void peers(final List<Peer> peers) {
        for (final int id : List.copyOf(members.keySet())) {
            if (peers.stream().noneMatch(peer -> peer.id() == id)) {
                List.copyOf(members.get(id).links)
                        .forEach(link -> link.connection.close(End.CLOSED));
                members.remove(id);
            }
        }
        for (final Peer peer : peers) {
            if (peer.id() != endpoint.self) {
                locate(members.computeIfAbsent(peer.id(), (int id) -> new Member()), peer);
            }
        }
    }

    private void locate(final Member member, final Peer peer) {
        if (!peer.address().isEmpty() && !peer.address().equals(member.address)) {
            member.address = peer.address();
            member.resolver = endpoint.resolverOf(peer);
            if (member.resolver != null) {
                member.resolver.refresh(sockets.nowNs);  // so that no relay must wait for it
            }
        }
    }

    /** Finds the TCP port of a member; null if it has no usable address. */
    AddressResolver resolverOf(final int id) {
        return members.containsKey(id) ? members.get(id).resolver : null;
    }

    // ---- each poll ------------------------------------------------------------------------------

    /** Accepts connections, and reads greetings and relayed frames; returns the work done. */
    int upkeep() {
        final int work = accept() + sockets.receive(Lane.UPKEEP, UPKEEP_FRAMES);
        if (endpoint.hasKeyNews) {
            List.copyOf(links).forEach(IncomingLink::tendKeys);
        }
        if (!shakingHands.isEmpty() && (endpoint.hasHandshakeNews || endpoint.isTick)) {
            shakingHands.removeIf(link -> !link.tendKeys());
        }
        while (!newHellos.isEmpty()) {
            newHellos.remove().tendKeys();
        }
        if (endpoint.isTick) {
            watchTimes();
        }
        if (sockets.clientBytes > limits.clientBytes()) {
            freeMemory();
        }
        return work;
    }

    int pollClients(final ClientHandler handler, final int limit) {
        endpoint.requests = handler;
        return sockets.receive(Lane.CLIENT, limit);
    }

    private int accept() {
        int count = 0;
        try {
            for (SocketChannel channel = listener.accept(); channel != null;
                    channel = ++count < ACCEPTS_MAX ? listener.accept() : null) {
                add(channel);
            }
        } catch (final IOException e) {
            endpoint.counters.onError();
            warn("cannot accept a TCP connection: " + e.getMessage() + "; raise the open file"
                    + " limit");
        }
        return count;
    }

    private void add(final SocketChannel channel) throws IOException {
        sockets.freeReleased(RELEASED_MAX);
        if (links.size() + relays >= limits.connections()) {
            if (strangers.isEmpty()) {
                CloseHelper.quietClose(channel);
                endpoint.counters.onExpelled();
                return;
            }
            strangers.iterator().next().connection.close(End.SILENT);
        }
        final IncomingLink link = new IncomingLink(this, endpoint, channel, nextNumber);
        nextNumber += 2;
        link.index = links.size();
        links.add(link);
        strangers.add(link);
    }

    /** Checks all members' links, and the next part of the others, so a crowd costs little. */
    private void watchTimes() {
        listener.resume();
        for (final Member member : members.values()) {
            for (int i = member.links.size() - 1; i >= 0; i--) {
                member.links.get(i).watchTime(sockets.nowNs);
            }
        }
        for (int left = Math.min(links.size(), WATCHED_MAX); left > 0 && !links.isEmpty(); left--) {
            watched = watched > 0 && watched <= links.size() ? watched - 1 : links.size() - 1;
            links.get(watched).watchTime(sockets.nowNs);
        }
        if (links.isEmpty() && sockets.nowNs - lookedUpNs >= LOOK_UP_NS) {
            lookedUpNs = sockets.nowNs;
            followOwnName();
        }
    }

    /** Listens at the new address if this member's name has one, as after a pod has moved. */
    private void followOwnName() {
        ownAddress.refresh(sockets.nowNs);
        final InetSocketAddress found = ownAddress.get();
        if (found != null && !ownAddress.has(listener.address)) {
            try {
                final Listener moved = Listener.open(endpoint, found);
                listener.release();
                listener = moved;
            } catch (final TransportException ofAnotherHost) {
                return;                          // the name may change again
            }
        }
    }

    /**
     * Closes the connections whose bytes have stood still longest, until a quarter is free. It
     * spares those that only wait for their turn to write.
     */
    private void freeMemory() {
        final List<IncomingLink> holders = links.stream()
                .filter(link -> link.connection.limitedBytes() > 0
                        || link.relay != null && link.relay.limitedBytes() > 0)
                .filter(link -> !link.connection.isQueuedToWrite)
                .sorted(Comparator.comparingLong(link -> link.connection.movedNs() - sockets.nowNs))
                .toList();
        for (int i = 0; i < holders.size() && sockets.clientBytes > limits.clientBytes() / 4 * 3;
                i++) {
            holders.get(i).connection.close(End.SLOW);
        }
    }

    // ---- the life of a link ---------------------------------------------------------------------

    /** Returns the answer to a greeting. */
    int judge(final Greeting greeting) {
        final boolean isForOther = greeting.to() != 0 && greeting.to() != endpoint.self;
        if (greeting.version() != Greeting.VERSION) {
            return Greeting.OTHER_VERSION;
        }
        if (greeting.clusterId() != endpoint.clusterId) {
            return Greeting.OTHER_CLUSTER;
        }
        if (greeting.lane() != Lane.CLIENT) {
            return greeting.to() != endpoint.self ? Greeting.UNREACHABLE
                    : onCalled == null || !members.containsKey(greeting.from())
                            ? Greeting.UNKNOWN_CALLER : Greeting.WELCOME;
        }
        if (isForOther && (greeting.has(Greeting.RELAYED) || resolverOf(greeting.to()) == null)) {
            return Greeting.UNREACHABLE;
        }
        if (clients >= limits.clients()
                || isForOther && links.size() + relays >= limits.connections()) {
            endpoint.counters.onExpelled();
            warn("refusing new clients, because " + limits.clients() + " client TCP connections are"
                    + " open; raise transport.tcp.max-clients or the open file limit");
            return Greeting.FULL;
        }
        return Greeting.WELCOME;
    }

    void onRelayOpened() {
        relays++;
        sockets.freeReleased(RELEASED_MAX);
    }

    /** Notes a HELLO; returns false if too many wait already, and its sender must repeat it. */
    boolean beginHandshake(final IncomingLink link) {
        if (link.isClient() && shakingHands.size() >= HANDSHAKES_MAX) {
            return false;
        }
        shakingHands.add(link);
        newHellos.add(link);
        sockets.onProgress();
        return true;
    }

    void onAdmitted(final IncomingLink link) {
        final Member member = link.isClient() ? null : members.get(link.greeting.from());
        if (link.isClient() ? clients >= limits.clients() : member == null) {
            link.connection.close(End.CLOSED);   // that has changed during its handshake
            return;
        }
        link.isStranger = false;
        strangers.remove(link);
        if (link.isClient()) {
            clients += link.relay == null ? 1 : 2;
            clientByNumber.put(link.number, link);
            return;
        }
        link.connection.liftLimit();
        member.links.add(link);
        onCalled.accept(link.greeting);
        final List<IncomingLink> ofLane = member.links.stream()
                .filter(other -> other.greeting.lane() == link.greeting.lane()).toList();
        if (ofLane.size() > LINKS_PER_LANE) {
            ofLane.get(0).connection.close(End.CLOSED);
        }
    }

    /** Keeps a process's order: nothing of its earlier connections follows a frame of this one. */
    void closeOlderThan(final IncomingLink link) {
        for (final IncomingLink other : List.copyOf(members.get(link.greeting.from()).links)) {
            if (other.greeting.process() == link.greeting.process()
                    && other.greeting.lane() == link.greeting.lane()
                    && other.greeting.serial() - link.greeting.serial() < 0) {
                other.connection.close(End.CLOSED);
            }
        }
    }

    void onClosed(final IncomingLink link, final End end) {
        final IncomingLink last = links.removeLast();
        if (last != link) {
            last.index = link.index;
            links.set(link.index, last);
        }
        relays -= link.relay == null ? 0 : 1;
        if (link.isStranger) {
            strangers.remove(link);
        } else if (link.isClient()) {
            clients -= link.relay == null ? 1 : 2;
            clientByNumber.remove(link.number);
        } else {
            final Member member = members.get(link.greeting.from());
            member.links.remove(link);
            member.pieces += piecesOf(link);
        }
        if (end == End.FOREIGN || end == End.SLOW || end == End.SILENT && link.isStranger) {
            endpoint.counters.onExpelled();
            warn("closed a TCP connection from " + link.connection.remoteAddress() + switch (end) {
                case FOREIGN -> " that does not follow the protocol; check what is connecting to "
                        + Sockets.format(listener.address);
                case SLOW -> " that does not read its replies, or whose buffers are needed for"
                        + " other connections";
                default -> " that did not identify itself in time";
            });
        }
    }

    private void warn(final String text) {
        if (sockets.nowNs - warnedNs >= WARNING_NS) {
            warnedNs = sockets.nowNs;
            endpoint.warn(text);
        }
    }

    // ---- what the node asks ---------------------------------------------------------------------

    boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final IncomingLink link = clientByNumber.get(client & ~1L);
        if (link == null) {
            endpoint.counters.onLost();
        }
        return link == null || sockets.clientBytes <= limits.clientBytes()
                && link.reply(message, body, offset, length);
    }

    boolean pauseClient(final long client, final boolean isPaused) {
        final IncomingLink link = clientByNumber.get(client & ~1L);
        if (link != null) {
            link.pause(isPaused);
        }
        return true;
    }

    void disconnectClient(final long client) {
        final IncomingLink link = clientByNumber.get(client & ~1L);
        if (link != null && !link.connection.isEnding()) {
            endpoint.counters.onExpelled();
            warn("closes the TCP connection from " + link.connection.remoteAddress() + ", as there"
                    + " is no memory left for what it has not read; let clients read sooner, or"
                    + " raise -Xmx");
            link.connection.endBehindUnsent();
        }
    }

    TrustedKey clientKey(final long client) {
        final IncomingLink link = (client & 1) == 0 ? null : clientByNumber.get(client - 1);
        return link == null ? null : link.key();
    }

    String clientAddress(final long client) {
        final IncomingLink link = clientByNumber.get(client & ~1L);
        return link == null ? "" : link.connection.remoteAddress();
    }

    /** The clients that are connected in clear text although security is on. */
    List<ClearText> clearClients() {
        return links.stream().filter(link -> link.isClient() && link.whyClear() != null)
                .map(link -> new ClearText(0, link.connection.remoteAddress(), link.whyClear()))
                .toList();
    }

    /** Returns the newest link of that member on the control lane; null if it has none. */
    IncomingLink controlFrom(final int id) {
        final Member member = members.get(id);
        for (int i = member == null ? -1 : member.links.size() - 1; i >= 0; i--) {
            if (member.links.get(i).greeting.lane() == Lane.CONTROL) {
                return member.links.get(i);
            }
        }
        return null;
    }

    long piecesFrom(final int id) {
        final Member member = members.get(id);
        long pieces = member == null ? 0 : member.pieces;
        for (int i = 0; member != null && i < member.links.size(); i++) {
            pieces += piecesOf(member.links.get(i));
        }
        return pieces;
    }

    private static long piecesOf(final IncomingLink link) {
        return link.greeting.lane() == Lane.BULK ? link.connection.pieces : 0;
    }

    boolean isUnused() {
        return links.isEmpty();
    }
}
