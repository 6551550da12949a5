package io.quorate.node;

import io.quorate.Internal;
import io.quorate.port.LivenessFactory;
import io.quorate.port.StorageFactory;
import io.quorate.port.TransportFactory;
import io.quorate.security.Keyring;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.function.Function;

/** Finds storages and transports by name on the class path. */
@Internal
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

    /** Creates the error for a transport that cannot use the configured keys. */
    public static ConfigException notSealing(final String transport, final Keyring keyring) {
        return new ConfigException("transport = " + transport + " neither authenticates nor"
                + " encrypts, as security = " + keyring.members().label() + " demands; choose"
                + " aeron-udp, or set security = off");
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
            default -> "";
        };
    }
}
