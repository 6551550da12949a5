package io.quorate.node;

/** How members and clients notice that a member's process has ended: {@code detector.link}. */
public enum Link {
    /** By timeouts alone. */
    NONE(NodeConfig.Wire.NO_LINK),
    /** At once, by a TCP connection to the port of the member's address. */
    TCP("tcp");

    private final String label;

    Link(final String label) {
        this.label = label;
    }

    /** The value in configuration files. */
    public String label() {
        return label;
    }
}
