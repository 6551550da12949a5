package io.quorate.peers.quorate;

import java.util.List;
import java.util.Map;

/** A way to deploy Quorate that differs from the default in one thing, for members and client. */
public enum QuorateVariant {
    /** The settings of the examples. */
    DEFAULT("", Map.of(), List.of()),
    /** Plain datagrams, as where the kernel or the device refuses segmentation offload. */
    NO_OFFLOAD("-no-offload", Map.of("transport.aeron.offload", "off"), List.of()),
    /** The JVMs are told that the machine has eight processors. */
    EIGHT_PROCESSORS("-8-processors", Map.of(), List.of("-XX:ActiveProcessorCount=8")),
    /** All connections are authenticated and encrypted. */
    KEYS("-keys", Map.of("security", "required"), List.of()),
    /** Each media driver has a thread of its own. */
    DRIVER_THREAD("-driver-thread", Map.of("transport.aeron.threading", "shared"), List.of());

    private final String suffix;
    @SuppressWarnings("ImmutableEnumChecker")            // made by Map.of
    private final Map<String, String> settings;
    @SuppressWarnings("ImmutableEnumChecker")            // made by List.of
    private final List<String> jvmFlags;

    QuorateVariant(final String suffix, final Map<String, String> settings,
            final List<String> jvmFlags) {
        this.suffix = suffix;
        this.settings = settings;
        this.jvmFlags = jvmFlags;
    }

    /** The peer's name on the command line and in tables. */
    public String label() {
        return "quorate-deployed" + suffix;
    }

    /** The keys that the files of members and client have in addition. */
    Map<String, String> settings() {
        return settings;
    }

    /** The flags that the JVMs of members and client have in addition. */
    public List<String> jvmFlags() {
        return jvmFlags;
    }
}
