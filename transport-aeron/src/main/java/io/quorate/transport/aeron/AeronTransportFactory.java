package io.quorate.transport.aeron;

import io.quorate.JvmFlags;
import io.quorate.internal.aeron.client.ClientTransportStartup;
import io.quorate.internal.aeron.driver.AeronOptions;
import io.quorate.internal.aeron.driver.DriverConnection.DriverLease;
import io.quorate.internal.aeron.driver.DriverHandle;
import io.quorate.internal.aeron.driver.SharedDrivers;
import io.quorate.internal.aeron.member.MemberTransportStartup;
import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.internal.aeron.streams.MemberAddresses;
import io.quorate.port.ClientTransport;
import io.quorate.port.Lendable;
import io.quorate.port.Transport;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Opens the transports {@code aeron-udp} and {@code aeron-ipc}. By default all transports of this
 * JVM share one embedded media driver. {@code transport.aeron.directory} names a running one
 * instead; code can pass a driver to the constructor.
 *
 * <p>Members on {@code aeron-ipc} communicate through the driver that they share; their addresses
 * are ignored.
 *
 * <p>docs/reference/settings.md lists the keys under {@code transport.aeron}. All are optional.
 */
public final class AeronTransportFactory implements TransportFactory, Lendable {
    /** The transport for members on any hosts. */
    public static final String UDP = MemberAddresses.UDP;
    /** The transport for members that share a media driver. */
    public static final String IPC = "aeron-ipc";

    /** How long a member waits for a lost external media driver to be started again. */
    private static final long REOPEN_NS = TimeUnit.MINUTES.toNanos(1);

    private final DriverHandle given;

    /** Chooses the driver by each transport's options. */
    public AeronTransportFactory() {
        this(null);
    }

    /** Opens all transports on that driver. The caller closes the driver after them. */
    public AeronTransportFactory(final AeronDriver driver) {
        given = driver == null ? null : driver.handle();
    }

    @Override
    public List<String> names() {
        return List.of(UDP, IPC);
    }

    @Override
    public Transport open(final Settings settings) {
        JvmFlags.requireCore(List.of());
        final AeronOptions options = AeronOptions.of(settings);
        final TransportCounters counters = new TransportCounters();
        return new AeronTransport(new ConnectionReopener<>(() -> {
            final MemberAddresses endpoints = new MemberAddresses(settings);
            return new MemberTransportStartup(settings, options, endpoints,
                    lease(options, endpoints), counters).open();
        }, given == null ? REOPEN_NS : 0, new AeronErrors(MemberTransportStartup.name(settings)),
                SystemNanoClock.INSTANCE), counters);
    }

    private DriverLease lease(final AeronOptions options, final MemberAddresses endpoints) {
        if (given != null) {
            requireUsable(options);
            return new DriverLease(given, () -> {});
        }
        if (options.directory() != null) {
            final DriverHandle external = DriverHandle.external(options.directory());
            return new DriverLease(external, external::close);
        }
        final DriverHandle shared = SharedDrivers.acquire(options, !endpoints.isUdp());
        return new DriverLease(shared, () -> SharedDrivers.release(shared));
    }

    private void requireUsable(final AeronOptions options) {
        if (options.directory() != null) {
            throw new TransportException("transport.aeron.directory = " + options.directory()
                    + " conflicts with the media driver passed in code, which runs in "
                    + given.directory() + "; remove one of them");
        }
        if (!options.usesOffload()) {
            throw new TransportException("transport.aeron.offload = off conflicts with the media"
                    + " driver passed in code, which runs in " + given.directory() + "; remove one"
                    + " of them");
        }
        if (given.whyDead() != null) {
            throw new TransportException("the Aeron media driver in " + given.directory()
                    + " cannot be used: " + given.whyDead() + "; launch another one");
        }
    }

    @Override
    public ClientTransport openClient(final Settings settings) {
        JvmFlags.requireCore(List.of());
        final AeronOptions options = AeronOptions.of(settings);
        return new AeronClientTransport(new ConnectionReopener<>(() -> {
            final MemberAddresses endpoints = new MemberAddresses(settings);
            return new ClientTransportStartup(settings, options, endpoints,
                    lease(options, endpoints)).open();
        }, Long.MAX_VALUE, new AeronErrors(ClientTransportStartup.name(settings)),
                SystemNanoClock.INSTANCE));
    }
}
