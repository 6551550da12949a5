package io.quorate.internal.node.config;

import io.quorate.internal.sockets.OpensTcpPort;
import io.quorate.internal.sockets.TcpAdapter;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.node.ConfigException;
import io.quorate.port.ClientTransport;
import io.quorate.port.Lendable;
import io.quorate.port.LivenessFactory;
import io.quorate.port.StorageFactory;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.Keyring;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.function.Function;

/** Finds storages and transports by name on the class path. */
public final class Adapters {
    private Adapters() {
    }

    /**
     * The storage with that name.
     *
     * @throws ConfigException if there is none; the message lists the known names, and the module
     *     that may be missing
     */
    public static StorageFactory storage(final String name) {
        return find(StorageFactory.class, factory -> List.of(factory.name()), "storage", name);
    }

    /**
     * The transport with that name.
     *
     * @throws ConfigException if there is none; the message lists the known names, and the module
     *     that may be missing
     */
    public static TransportFactory transport(final String name) {
        return find(TransportFactory.class, TransportFactory::names, "transport", name);
    }

    /** Returns a factory that also opens the member's TCP port, if the settings ask for one. */
    public static TransportFactory withTcpPort(final TransportFactory factory) {
        return factory instanceof OpensTcpPort ? factory : new OpensTcpPort() {
            @Override
            public List<String> names() {
                return factory.names();
            }

            @Override
            public boolean isLendable() {
                return Lendable.is(factory);
            }

            @Override
            public Transport open(final Settings settings) {
                return openWithTcpPort(factory, settings);
            }
        };
    }

    private static Transport openWithTcpPort(final TransportFactory factory,
            final Settings settings) {
        final TcpAdapter tcp = settings.options().containsKey(TcpSettings.OFFSET)
                && !settings.name().equals(TcpSettings.TRANSPORT) ? tcp() : null;
        final Transport ofMembers = factory.open(withoutTcp(settings));
        try {
            return tcp == null ? ofMembers : tcp.addClientPort(ofMembers, settings);
        } catch (final RuntimeException e) {
            ofMembers.close();
            throw e;
        }
    }

    /** Opens a client's transport: the one that {@link #clientTransportOf} chooses. */
    public static ClientTransport openClient(final Settings settings) {
        final String name = clientTransportOf(settings.name(), settings.options());
        if (name.equals(TcpSettings.TRANSPORT)) {
            return transport(name).openClient(settings);
        }
        final Function<List<Peer>, ClientTransport> other = members -> {
            final String own = name.equals(TcpSettings.AUTO) ? settings.name() : name;
            return transport(own).openClient(withoutTcp(new Settings(own, settings.clusterId(), 0,
                    members, settings.options(), settings.longestBody(), settings.keyring())));
        };
        return name.equals(TcpSettings.AUTO) ? tcp().openClient(settings, other)
                : other.apply(settings.members());
    }

    /**
     * Returns the name of the transport by which a client reaches members with that transport, or
     * {@link TcpSettings#AUTO}. A client prefers TCP if the members offer it and it has the module.
     */
    public static String clientTransportOf(final String ofMembers,
            final Map<String, String> options) {
        final String chosen = options.get(TcpSettings.CLIENT);
        if (options.containsKey(TcpSettings.CONNECT) || ofMembers.equals(TcpSettings.TRANSPORT)) {
            if (chosen != null && !List.of(TcpSettings.TRANSPORT, TcpSettings.AUTO)
                    .contains(chosen)) {
                throw new ConfigException("transport.client = " + chosen + " contradicts "
                        + (options.containsKey(TcpSettings.CONNECT) ? "transport.tcp.connect"
                                : "transport = tcp") + "; remove one of them");
            }
            return TcpSettings.TRANSPORT;
        }
        return chosen != null ? chosen
                : TcpSettings.isOffered(options) && hasTcp() ? TcpSettings.TRANSPORT : ofMembers;
    }

    /** Whether {@link #clientTransportOf} tries TCP first. */
    public static boolean isTcpClient(final String ofMembers, final Map<String, String> options) {
        return List.of(TcpSettings.TRANSPORT, TcpSettings.AUTO)
                .contains(clientTransportOf(ofMembers, options));
    }

    private static TcpAdapter tcp() {
        final TransportFactory found = transport(TcpSettings.TRANSPORT);
        if (found instanceof TcpAdapter adapter) {
            return adapter;
        }
        throw new ConfigException(found.getClass().getName() + " uses the name tcp, which is"
                + " reserved for the module transport-tcp; give it another name");
    }

    private static boolean hasTcp() {
        try {
            return tcp() != null;
        } catch (final ConfigException missing) {
            return false;
        }
    }

    private static Settings withoutTcp(final Settings settings) {
        final Map<String, String> options = new LinkedHashMap<>(settings.options());
        options.keySet().removeIf(
                key -> TcpSettings.isKey(key) && !settings.name().equals(TcpSettings.TRANSPORT));
        return new Settings(settings.name(), settings.clusterId(), settings.self(),
                settings.members(), options, settings.longestBody(), settings.keyring());
    }

    /** Creates the error for a transport that cannot use the configured keys. */
    public static ConfigException notSealing(final String transport, final Keyring keyring) {
        return new ConfigException("transport = " + transport + " cannot authenticate or encrypt,"
                + " which security = " + keyring.members().label() + " requires; choose aeron-udp"
                + " or tcp, or set security = off");
    }

    /**
     * The process watcher with that name.
     *
     * @throws ConfigException naming those that exist
     */
    public static LivenessFactory liveness(final String name) {
        return find(LivenessFactory.class, factory -> List.of(factory.name()), "detector.link",
                name);
    }

    /**
     * Finds the provider of {@code service} with that name, first with Quorate's class loader, then
     * with the thread's context class loader. The latter may know adapters of the application, or
     * may not know Quorate at all.
     */
    private static <F> F find(final Class<F> service, final Function<F, List<String>> names,
            final String key, final String name) {
        final TreeSet<String> found = new TreeSet<>();
        ServiceConfigurationError broken = null;
        for (final ClassLoader loader : new ClassLoader[] {
            service.getClassLoader(), Thread.currentThread().getContextClassLoader()
        }) {
            try {
                for (final F factory : ServiceLoader.load(service, loader)) {
                    if (names.apply(factory).contains(name)) {
                        return factory;
                    }
                    found.addAll(names.apply(factory));
                }
            } catch (final ServiceConfigurationError e) {
                broken = e;                              // such as another copy of Quorate
            }
        }
        throw new ConfigException(key + " = " + name + " is not on the class path; "
                + remedy(name) + "choose from " + found, broken);
    }

    private static String remedy(final String name) {
        return switch (name) {
            case "chronicle" -> "add module storage-chronicle, or ";
            case "aeron-ipc", "aeron-udp" -> "add module transport-aeron, or ";
            case TcpSettings.TRANSPORT -> "add module transport-tcp, or ";
            default -> "";
        };
    }
}
