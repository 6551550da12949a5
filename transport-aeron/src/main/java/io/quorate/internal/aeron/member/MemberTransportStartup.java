package io.quorate.internal.aeron.member;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import io.quorate.internal.aeron.driver.AeronOptions;
import io.quorate.internal.aeron.driver.DriverConnection;
import io.quorate.internal.aeron.driver.DriverConnection.DriverLease;
import io.quorate.internal.aeron.driver.SharedMemorySpaceCheck;
import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.internal.aeron.streams.PeerAddressLookups;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.internal.sealing.SealingContext;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.BitUtil;

/**
 * Opens a member's connections: the Aeron client, the subscriptions, and the publications to all
 * peers whose address is known. If any of it fails, it closes everything and throws the reason. A
 * peer that cannot be resolved or reached is tried again later.
 */
public final class MemberTransportStartup {
    // A stream has three buffers of its term's length; the longest frame is an eighth of one.
    private static final int CONTROL_TERM = 256 << 10;
    private static final int FRAMES_PER_TERM = 8;
    private static final int BULK_TERM_MIN = 1 << 20;    // half of it may be under way
    private static final int HEADS = 512;                // headers of a message, at most
    // Finds the operating system's reason in Aeron's message about a socket that failed.
    private static final Pattern SOCKET_REASON =
            Pattern.compile(".*channel error - (.*?)(?: \\(at .*)?: aeron:.*");

    private final Settings settings;
    private final AeronOptions options;
    private final MemberAddresses endpoints;
    private final DriverLease lease;
    private final TransportCounters counters;
    private final String name;
    private final int incarnation = StreamIds.newIncarnation();
    private final Map<Integer, Integer> publicationsByStream = new HashMap<>();
    private DriverConnection connection;
    private SealingContext sealing;                             // null without keys

    /**
     * Prepares it; {@link #open} does the work.
     *
     * @param lease returned when the connections are closed or cannot be opened
     */
    public MemberTransportStartup(final Settings settings, final AeronOptions options,
            final MemberAddresses endpoints, final DriverLease lease,
            final TransportCounters counters) {
        this.settings = settings;
        this.options = options;
        this.endpoints = endpoints;
        this.lease = lease;
        this.counters = counters;
        this.name = name(settings);
    }

    /** The member's name in errors, logs and the driver's counters. */
    public static String name(final Settings settings) {
        return "member " + settings.self() + " of cluster " + settings.clusterId();
    }

    public MemberConnections open() {
        try {
            lease.driver().register(name);
        } catch (final RuntimeException failure) {
            lease.giveBack().run();
            throw failure;
        }
        try {
            connection = new DriverConnection(new DriverLease(lease.driver(), this::leave), name);
        } catch (final RuntimeException failure) {
            leave();
            throw failure;
        }
        try {
            return connect();
        } catch (final RuntimeException failure) {
            throw connection.closeAfter(failure);
        }
    }

    private void leave() {
        lease.driver().unregister(name);
        lease.giveBack().run();
    }

    private MemberConnections connect() {
        if (settings.keyring().isOn()) {
            sealing = new SealingContext(settings.keyring(), counters, lease.driver()::wake,
                    text -> AeronErrors.warn(name + ": " + text));
            SealingContext.rehearse();
        }
        final MemberConnections opened = new MemberConnections(connection, counters, options.mtu(),
                settings.self(), sealing);
        final List<Peer> others = settings.members().stream()
                .filter(member -> member.id() != settings.self()).toList();
        final int ends = endpoints.isUdp() ? 2 : 1;
        SharedMemorySpaceCheck.require(lease.driver().directory(), name, others.size(),
                ends * (SharedMemorySpaceCheck.ofStream(CONTROL_TERM)
                        + SharedMemorySpaceCheck.ofStream(bulkTerm(settings))),
                2 * SharedMemorySpaceCheck.ofStream(StreamIds.CLIENT_TERM));
        final PeerAddressLookups lookups =
                new PeerAddressLookups(endpoints::lookUp, endpoints::isNumber, connection.errors());
        final long nowNs = System.nanoTime();
        others.forEach(peer -> lookups.expect(peer, nowNs));
        final List<PeerConnection> links = new ArrayList<>();
        lookups.pollResolved(nowNs, (peer, endpoint) -> {
            endpoints.put(peer, endpoint);
            links.add(new PeerConnection(peer, endpoint));
        });
        links.forEach(link -> listen(link, opened));
        links.forEach(this::publish);
        opened.clients(clientEndpoint(opened));
        opened.watchBy(new ListenAddressWatch(endpoints.self(), endpoints, AeronErrors::warn));
        if (endpoints.loopbackEndpoint() != null) {
            AeronErrors.info(name + ": " + endpoints.self().address() + " resolves to "
                    + endpoints.loopbackEndpoint()
                    + " on this host, which other hosts cannot reach; the member also listens at "
                    + endpoints.channel(settings.self()).endpoint());
        }
        opened.links(links.toArray(PeerConnection[]::new), lookups,
                (peer, endpoint) -> link(peer, endpoint, opened), this::publishAt);
        return opened;
    }

    /** Connects a member that was looked up while the duty cycle runs. */
    private PeerConnection link(final Peer peer, final String endpoint,
            final MemberConnections opened) {
        final PeerConnection link = new PeerConnection(peer, endpoint);
        listen(link, opened);
        publishAt(link, endpoint);
        return link;
    }

    /** Adds the publications to a member's new endpoint, without waiting. */
    private void publishAt(final PeerConnection link, final String endpoint) {
        endpoints.put(link.toPeer(), endpoint);
        link.arriveAt(endpoint);
        link.publishAsync(publication(link, StreamIds.CONTROL, CONTROL_TERM),
                publication(link, StreamIds.BULK, bulkTerm(settings)), System.nanoTime());
    }

    private ClientFacingEndpoint clientEndpoint(final MemberConnections opened) {
        lease.driver().shareAmongClients(StreamIds.streamId(settings.clusterId(), 0,
                settings.self(), StreamIds.CLIENTS));
        final ReplyPublications replies = new ReplyPublications(connection.aeron(), endpoints,
                options.mtu(), counters, connection.errors());
        final ClientFacingEndpoint clients = sealing == null
                ? new UnencryptedClients(endpoints, replies, settings.clusterId())
                : new EncryptedClients(endpoints, replies, settings.clusterId(), sealing,
                        lease.driver().runner(), opened::hurry);
        try {
            return clients.listen(connection.aeron(), settings.self());
        } catch (final AeronException refused) {
            throw new TransportException("cannot listen for clients on "
                    + endpoints.describe(settings.self()) + ": " + reason(refused), refused);
        }
    }

    private void listen(final PeerConnection link, final MemberConnections opened) {
        final String channel = endpoints.listenChannel().build();
        final FragmentHandler frames = opened::onFrame;
        if (sealing != null) {
            link.sealBy(new PeerHandshakes(sealing, connection, endpoints, settings, link.peer(),
                    opened::hurry));
        }
        final PeerSubscription control = subscription(link, StreamIds.CONTROL, channel, frames);
        try {
            link.subscribe(control, subscription(link, StreamIds.BULK, channel, frames));
        } catch (final TransportException refused) {
            control.close();
            throw refused;
        }
        if (sealing != null) {
            link.sealing().listen(channel);
        }
    }

    private PeerSubscription subscription(final PeerConnection link, final int lane,
            final String channel, final FragmentHandler frames) {
        final int streamId = StreamIds.streamId(settings.clusterId(), link.peer(), settings.self(),
                lane);
        try {
            return new PeerSubscription(connection.aeron(), channel, streamId, frames,
                    link::onPeerConnected,
                    sealing == null ? null : link.sealing().receiving(lane, frames));
        } catch (final AeronException refused) {
            throw new TransportException("cannot listen on " + endpoints.describe(settings.self())
                    + ": " + reason(refused) + "; stop the process that uses the port, or give"
                    + " member " + settings.self() + " a free port on this host; behind NAT, set"
                    + " transport.listen", refused);
        }
    }

    private static String reason(final AeronException refused) {
        final Matcher socket = SOCKET_REASON.matcher(refused.getMessage());
        return socket.matches() ? socket.group(1) : refused.getMessage();
    }

    /** Adds the publications to a peer. If there is no route to it now, they are retried later. */
    private void publish(final PeerConnection link) {
        try {
            link.publish(publication(link, StreamIds.CONTROL, CONTROL_TERM),
                    publication(link, StreamIds.BULK, bulkTerm(settings)), System.nanoTime());
        } catch (final AeronException refused) {
            if (SOCKET_REASON.matcher(refused.getMessage()).matches()) {
                connection.errors().onError(refused);
                return;
            }
            throw new TransportException("cannot send to " + endpoints.describe(link.peer()) + ": "
                    + reason(refused) + "; correct the address, or free up space in "
                    + lease.driver().directory(), refused);
        }
    }

    private PeerPublication publication(final PeerConnection link, final int lane,
            final int termLength) {
        final ChannelUriStringBuilder channel = endpoints.channel(link.peer())
                .mtu(lane == StreamIds.CONTROL ? controlMtu() : options.mtu())
                .termLength(termLength);
        final int streamId =
                StreamIds.streamId(settings.clusterId(), settings.self(), link.peer(), lane);
        return new PeerPublication(connection, channel, streamId, () -> nextSession(streamId),
                counters, sealing == null ? null : link.sealing().sending(lane));
    }

    /** The next session id on that stream, also after a peer was removed and added again. */
    private int nextSession(final int streamId) {
        return StreamIds.sessionId(incarnation, publicationsByStream.merge(streamId, 1,
                Integer::sum) - 1);
    }

    /**
     * Returns the datagram length of the control stream. It is small, as longer datagrams would
     * need longer Aeron terms.
     */
    private int controlMtu() {
        return Math.min(options.mtu(), CONTROL_TERM / FRAMES_PER_TERM);
    }

    /**
     * Returns the Aeron term length for the bulk stream: just enough for the longest frames. Longer
     * terms would cause more page faults while a member catches up.
     */
    public static int bulkTerm(final Settings settings) {
        return Math.max(BULK_TERM_MIN, BitUtil.findNextPositivePowerOfTwo(
                FRAMES_PER_TERM * (settings.longestBody() + HEADS)));
    }
}
