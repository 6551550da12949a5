package io.quorate.port;

/**
 * Opens {@link Liveness} links of one kind. Found through {@code ServiceLoader} and chosen by name.
 */
public interface LivenessFactory {
    /** The name of this kind in {@code detector.link}. */
    String name();

    /**
     * Opens the links of a member.
     *
     * @param incarnation how often the member's storage has been opened
     * @param isUnshared  whether peers should learn of the end of this process before its memory is
     *                    freed, if this kind of link, the JVM and the host allow it
     * @throws TransportException if an address cannot be used
     */
    Liveness open(TransportFactory.Settings settings, int incarnation, boolean isUnshared);

    /** Opens the links of a client. It watches members and is not watched itself. */
    Liveness watch(TransportFactory.Settings settings);
}
