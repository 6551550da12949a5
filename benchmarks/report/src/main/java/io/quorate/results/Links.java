package io.quorate.results;

import java.util.stream.Stream;

/** What connects the members and the client of a benchmark, and how long a datagram is on it. */
public enum Links {
    /** Each process has a network namespace of its own, with an Ethernet link of MTU 1500. */
    HOSTS("hosts", 1408, "a test host for each member and the client (network namespaces, MTU"
            + " 1500), datagrams of 1,408 bytes"),
    /** Test hosts that drop one datagram in a hundred. */
    HOSTS_LOSSY("hosts-lossy", 1408, "test hosts that each drop 1 % of incoming datagrams"),
    /** Test hosts on which later datagrams overtake some of the earlier ones. */
    HOSTS_REORDERING("hosts-reordering", 1408, "test hosts that each delay one incoming datagram in"
            + " 64, so that later ones overtake it"),
    /** Each member runs on one of the user's hosts, and the client where the command runs. */
    SSH("ssh", 1408, "a host of your own for each member (started by ssh), the client on this"
            + " machine, datagrams of 1,408 bytes"),
    /** All share the loopback interface, but send only datagrams that an Ethernet carries. */
    LOOPBACK("loopback", 1408, "loopback, datagrams of 1,408 bytes"),
    /** The longest datagrams that UDP has. No real network carries them in one piece. */
    LOOPBACK_64K("loopback-64k", 65_504, "loopback, datagrams of 64 KiB (a laboratory set-up)");

    /** The name of the benchmarks' parameter, and of a run's setting. */
    public static final String KEY = "links";

    private final String label;
    private final int datagramBytes;
    private final String description;

    Links(final String label, final int datagramBytes, final String description) {
        this.label = label;
        this.datagramBytes = datagramBytes;
        this.description = description;
    }

    /**
     * Returns the links with that label.
     *
     * @throws IllegalArgumentException if there are none; the message lists the labels
     */
    public static Links ofLabel(final String label) {
        return Stream.of(values()).filter(links -> links.label.equals(label)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "links must be hosts, loopback or loopback-64k (or ssh with --hosts; peers"
                                + " also accepts hosts-lossy and hosts-reordering), not '" + label
                                + "'"));
    }

    /**
     * Returns the links with that label, for members that share a JVM.
     *
     * @throws IllegalArgumentException if there are none, or if they need several hosts
     */
    public static Links ofOneJvm(final String label) {
        final Links links = ofLabel(label);
        if (links.hasHosts()) {
            throw new IllegalArgumentException("links=" + label + " needs a process for each"
                    + " member, and these members share a JVM: set links=loopback, or run"
                    + " DeployedCommits");
        }
        return links;
    }

    /** The name on the command line, in tables and in recorded runs. */
    public String label() {
        return label;
    }

    /** Whether each process runs on a host of its own: a test host, or one of the user's. */
    public boolean hasHosts() {
        return this != LOOPBACK && this != LOOPBACK_64K;
    }

    /** The length of the longest datagram that Aeron sends, in bytes. */
    public int datagramBytes() {
        return datagramBytes;
    }

    /** Describes the links for a reader. */
    public String description() {
        return description;
    }

    /** Returns the line below a table that explains the label. */
    public String legend() {
        return "links " + label + ": " + description + "\n";
    }

    /** The nearest links that members can have if they share one JVM. */
    public Links inOneJvm() {
        return hasHosts() ? LOOPBACK : this;
    }
}
