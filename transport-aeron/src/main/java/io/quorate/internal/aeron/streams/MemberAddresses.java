package io.quorate.internal.aeron.streams;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.quorate.internal.sockets.Address;
import io.quorate.internal.sockets.ListenAddress;
import io.quorate.internal.sockets.OwnHostAddressResolver;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The addresses of all members. Host names are looked up before a connection is opened, so that the
 * media driver never waits for a name service. At the start only the member's own address must be
 * known; the others are {@link #put} as they are looked up.
 */
public final class MemberAddresses {
    /** The name of the transport that uses the addresses. */
    public static final String UDP = "aeron-udp";

    private static final Pattern LINK_LOCAL = Pattern.compile("(?i)\\[?fe[89ab][0-9a-f]:.*:.*");

    private final String transport;
    private final boolean isUdp;
    private final NameService names;
    private final Map<Integer, String> byMember = new HashMap<>();
    private final List<Peer> neighbours;         // none for a client, which may use loopback
    private Peer self;                           // null for a client
    private String loopbackEndpoint;
    private String listenEndpoint;               // null unless transport.listen is set

    /** Looks up the IP address of a host, which may take seconds. */
    @FunctionalInterface
    public interface NameService {
        InetAddress find(String host) throws UnknownHostException;
    }

    /**
     * Checks all addresses, and looks up the member's own.
     *
     * @throws TransportException if an address is not valid
     */
    public MemberAddresses(final Settings settings) {
        this(settings, InetAddress::getByName);
    }

    /** The same, with another name service. */
    public MemberAddresses(final Settings settings, final NameService names) {
        this.names = names;
        transport = settings.name();
        isUdp = transport.equals(UDP);
        neighbours = settings.self() == 0 ? List.of() : settings.members();
        for (final Peer member : settings.members()) {
            requireValid(member);
            if (member.id() == settings.self()) {
                findSelf(member);
            }
        }
        if (settings.self() != 0 && byMember.isEmpty()) {
            throw new TransportException("member " + settings.self() + " is not among the members "
                    + settings.members().stream().map(Peer::id).toList()
                    + "; add member." + settings.self() + " = host:port");
        }
        ListenAddress.given(settings).ifPresent(this::listenAt);
    }

    private void listenAt(final String address) {
        if (!isUdp) {
            throw new TransportException("transport.listen has no effect with transport = "
                    + transport + "; remove it");
        }
        final InetSocketAddress found = ListenAddress.resolve(address);
        listenEndpoint = format(found.getAddress(), found.getPort());
        loopbackEndpoint = null;
    }

    /** Whether the member listens at another address than the one by which it is known. */
    public boolean listensElsewhere() {
        return listenEndpoint != null;
    }

    /** Returns the channel at which this member listens. */
    public ChannelUriStringBuilder listenChannel() {
        return listenEndpoint == null ? channel(self.id())
                : channel(self.id()).endpoint(listenEndpoint);
    }

    private void findSelf(final Peer member) {
        self = member;
        if (!isUdp) {
            put(member, transport);
            return;
        }
        final InetAddress found = resolve(member);
        put(member, endpoint(member, found));
        final String named = format(found, portOf(member));
        loopbackEndpoint = named.equals(byMember.get(member.id())) ? null : named;
    }

    /** The member that uses these addresses. */
    public Peer self() {
        return self;
    }

    /**
     * Returns an extra loopback endpoint for local clients, if the member's name resolves to
     * loopback on its own host; else null.
     */
    public String loopbackEndpoint() {
        return loopbackEndpoint;
    }

    /** Sets the address of a member that is new or has moved. */
    public void put(final Peer member, final String endpoint) {
        byMember.put(member.id(), endpoint);
    }

    /**
     * Looks up a member's address. Any thread may call it; it may wait for a name service.
     *
     * @throws TransportException if the address is not valid or the host is unknown
     */
    public String lookUp(final Peer member) {
        return isUdp ? endpoint(member, resolve(member)) : transport;
    }

    /** Whether a member's address is an IP address, which needs no look-up. */
    public boolean isNumber(final Peer member) {
        final String host = Address.hostOf(member.address());
        return !isUdp || host.isEmpty() || Address.isNumeric(host);
    }

    /** Returns the channel with a member's address, for sending to it. */
    public ChannelUriStringBuilder channel(final int member) {
        final ChannelUriStringBuilder channel = new ChannelUriStringBuilder();
        return isUdp
                ? channel.media(CommonContext.UDP_MEDIA).endpoint(byMember.get(member))
                : channel.media(CommonContext.IPC_MEDIA);
    }

    public boolean isUdp() {
        return isUdp;
    }

    /** Whether a client's address for replies is valid: an IP address and a port only. */
    public boolean isEndpointOfClient(final String endpoint) {
        return isUdp ? endpoint.matches("[0-9.]{7,15}:\\d{1,5}|\\[[0-9a-fA-F:.%]+\\]:\\d{1,5}")
                : endpoint.isEmpty();
    }

    /** Returns the Aeron channel on which a client at {@code endpoint} receives its replies. */
    public ChannelUriStringBuilder channelToClient(final String endpoint) {
        final ChannelUriStringBuilder channel = new ChannelUriStringBuilder();
        return isUdp ? channel.media(CommonContext.UDP_MEDIA).endpoint(endpoint)
                : channel.media(CommonContext.IPC_MEDIA);
    }

    /**
     * Returns this host's address on the route to {@code member}, with port 0 for any free port.
     */
    public String freeEndpoint(final Peer member) {
        if (!isUdp) {
            return "";
        }
        final String to = byMember.get(member.id());
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(Address.parse(to).resolve());
            return format(socket.getLocalAddress(), 0);
        } catch (final IOException noWay) {
            throw new TransportException("member." + member.id() + " = " + to
                    + " cannot be reached from this host: " + noWay.getMessage(), noWay);
        }
    }

    /** The member's address as the configuration has it: key and value. */
    public String describe(final int member) {
        return listenEndpoint != null && member == self.id()
                ? "transport.listen = " + listenEndpoint
                : "member." + member + " = " + byMember.get(member);
    }

    private String endpoint(final Peer member, final InetAddress found) {
        return format(OwnHostAddressResolver.forMembers(
                Address.hostOf(member.address()), found,
                neighbours, names::find), portOf(member));
    }

    private static String format(final InetAddress host, final int port) {
        return Address.of(host, port).toString();
    }

    private void requireValid(final Peer member) {
        if (isUdp) {
            portOf(member);
            if (LINK_LOCAL.matcher(member.address()).matches()) {
                throw linkLocal(member);
            }
        }
    }

    /**
     * Creates the exception that refuses a link-local address, whose interface name differs between
     * hosts and is dropped by Aeron.
     */
    private static TransportException linkLocal(final Peer member) {
        return new TransportException("member." + member.id() + " = " + member.address()
                + " is a link-local IPv6 address, which members cannot connect to; use a global or"
                + " unique local address, such as [fd00::7]:9100");
    }

    private static int portOf(final Peer member) {
        try {
            return Address.parse(member.address()).port();
        } catch (final IllegalArgumentException e) {
            throw new TransportException("member." + member.id() + " = " + member.address() + " "
                    + e.getMessage(), e);
        }
    }

    private InetAddress resolve(final Peer member) {
        requireValid(member);
        try {
            final InetAddress found = names.find(Address.hostOf(member.address()));
            if (found instanceof Inet6Address && found.isLinkLocalAddress()) {
                throw linkLocal(member);
            }
            return found;
        } catch (final UnknownHostException unknown) {
            throw new TransportException("member." + member.id() + " = " + member.address()
                    + " names a host that cannot be resolved; correct the name, or check DNS",
                    unknown);
        }
    }
}
