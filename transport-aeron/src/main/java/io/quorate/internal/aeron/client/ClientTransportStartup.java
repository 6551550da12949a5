package io.quorate.internal.aeron.client;

import io.aeron.logbuffer.FragmentHandler;
import io.quorate.internal.aeron.client.ClientConnection.RequestAddress;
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
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;

/**
 * Opens a client's connections. A member that cannot be resolved or reached is tried again while
 * the client uses the others.
 */
public final class ClientTransportStartup {
    private final Settings settings;
    private final AeronOptions options;
    private final MemberAddresses endpoints;
    private final DriverLease lease;
    private DriverConnection connection;
    private SealingContext sealing;                     // null without keys

    public ClientTransportStartup(final Settings settings, final AeronOptions options,
            final MemberAddresses endpoints, final DriverLease lease) {
        this.settings = settings;
        this.options = options;
        this.endpoints = endpoints;
        this.lease = lease;
    }

    /** The client's name in logs and the driver's counters. */
    public static String name(final Settings settings) {
        return "a client of cluster " + settings.clusterId();
    }

    public ClientConnections open() {
        try {
            connection = new DriverConnection(lease, name(settings));
        } catch (final RuntimeException failure) {
            lease.giveBack().run();
            throw failure;
        }
        try {
            SharedMemorySpaceCheck.require(lease.driver().directory(), name(settings),
                    settings.members().size(),
                    2 * SharedMemorySpaceCheck.ofStream(StreamIds.CLIENT_TERM), 0);
            if (settings.keyring().isOn()) {
                sealing = new SealingContext(settings.keyring(), new TransportCounters(),
                        lease.driver()::wake,
                        text -> AeronErrors.warn(name(settings) + ": " + text));
            }
            final ClientConnections opened =
                    new ClientConnections(connection, options.mtu(), sealing);
            final ReplySubscriptions ports = new ReplySubscriptions(connection, endpoints);
            opened.members(settings.members(),
                    new PeerAddressLookups(endpoints::lookUp, endpoints::isNumber,
                            connection.errors()),
                    (member, endpoint) -> link(member, endpoint, ports, opened::onFrame));
            return opened;
        } catch (final RuntimeException failure) {
            throw connection.closeAfter(failure);
        }
    }

    private ClientConnection link(final Peer member, final String memberEndpoint,
            final ReplySubscriptions ports, final FragmentHandler onFrame) {
        endpoints.put(member, memberEndpoint);
        return new ClientConnection(connection, target(member, memberEndpoint), ports,
                settings.clusterId(), onFrame, sealing == null ? null
                        : new ClientConnectionEncryption(sealing, lease.driver().runner(),
                                settings.clusterId(), member.id(), onFrame));
    }

    private RequestAddress target(final Peer member, final String endpoint) {
        return new RequestAddress(member, endpoint,
                endpoints.channel(member.id()).mtu(options.mtu()),
                StreamIds.streamId(settings.clusterId(), 0, member.id(), StreamIds.CLIENTS));
    }
}
