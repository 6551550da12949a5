package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.input.ParameterLabels;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.detector.Detection;
import io.quorate.detector.DetectorKind;
import io.quorate.detector.DetectorSettings;
import io.quorate.detector.ElectionSettings;
import io.quorate.node.Threading;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import io.quorate.results.network.Network;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The configuration of a rig, as its JMH parameters give it.
 *
 * @param nodes                voters, 1 to 7
 * @param observers            members besides that replicate and are not counted, 0 to 10
 * @param spares               further nodes that are no members yet, but can join
 * @param heartbeatMs          the leader's heartbeat interval in milliseconds; 1 or more
 * @param electionTimeoutMinMs the shortest election timeout; above the heartbeat
 * @param electionTimeoutMaxMs the longest election timeout; at least the shortest
 * @param transport            {@code loopback}, {@code aeron-ipc}, {@code aeron-udp} or
 *                             {@code tcp}
 * @param storage              {@code memory}, {@code mapped} or {@code chronicle}
 * @param durability           what an acknowledged command survives
 * @param threading            which threads run the members
 * @param payload              bytes of a command, 8 to 1 MiB
 * @param ballastBytes         extra state of each member, for snapshots to carry
 * @param parent               the directory in which the nodes' directory is made
 * @param seed                 seeds all random choices
 * @param detection            the failure detector, and when a member starts an election
 * @param hasLinks             whether members watch each other by TCP links, which a crash closes
 *                             at once, as a kernel does for a dead process
 * @param hasDriverThread      whether Aeron's media driver has a thread that only yields, and so
 *                             needs a core for itself
 * @param network              delays the messages of members and clients
 * @param links                how long datagrams are; members of one JVM are always on loopback
 * @param hasBreakers          whether members have a node's default circuit breakers
 */
public record RigConfig(int nodes, int observers, int spares, int heartbeatMs,
        int electionTimeoutMinMs, int electionTimeoutMaxMs, String transport, String storage,
        Durability durability, Threading threading, int payload, long ballastBytes, Path parent,
        long seed, Detection detection, boolean hasLinks, boolean hasDriverThread, Network network,
        Links links, boolean hasBreakers) {

    /** Refuses values that are out of range or contradict each other, naming the remedy. */
    public RigConfig {
        require(nodes >= 1 && nodes <= 7, "nodes must be 1 to 7, not " + nodes);
        require(observers >= 0 && observers <= 10, "observers must be 0 to 10, not " + observers);
        require(heartbeatMs >= 1, "heartbeatMs must be 1 or more, not " + heartbeatMs);
        require(electionTimeoutMinMs > heartbeatMs, "electionTimeoutMinMs=" + electionTimeoutMinMs
                + " must be above heartbeatMs=" + heartbeatMs + ": raise it (ten heartbeats are"
                + " enough)");
        require(electionTimeoutMaxMs >= electionTimeoutMinMs, "electionTimeoutMaxMs="
                + electionTimeoutMaxMs + " must not be below electionTimeoutMinMs="
                + electionTimeoutMinMs + ": raise it (twice the minimum is usual)");
        ParameterLabels.require("transport", transport, "loopback", "aeron-ipc", "aeron-udp",
                "tcp");
        ParameterLabels.require("storage", storage, "memory", "mapped", "chronicle");
        require(durability == Durability.MEMORY || !storage.equals("memory"), "storage=memory"
                + " does not support durability=" + durability.label()
                + ": set durability=memory, or storage=mapped or chronicle");
        require(durability != Durability.MEMORY || storage.equals("memory"), "storage=" + storage
                + " does not support durability=memory: set durability=page-cache or fsync, or"
                + " storage=memory");
        require(payload >= Long.BYTES && payload <= 1 << 20,
                "payload must be 8 to 1048576 bytes, not " + payload);
        require(!hasLinks || transport.equals("aeron-udp") || transport.equals("tcp"),
                "evidence=connection needs members with addresses, which transport=" + transport
                        + " does not provide: set transport=aeron-udp or tcp, or evidence=timeout");
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Reads JMH's parameters; those that a benchmark does not have take their defaults. */
    public static RigConfig of(final Map<String, String> params) {
        final int window = number(params, "window", 1);
        require(window >= 1 && window <= 32_768, "window must be 1 to 32768, not " + window);
        return new RigConfig(
                number(params, "nodes", 3),
                number(params, "observers", 0),
                number(params, "spares", 0),
                number(params, "heartbeatMs", 10),
                number(params, "electionTimeoutMinMs", 50),
                number(params, "electionTimeoutMaxMs", 100),
                params.getOrDefault("transport", "aeron-udp"),
                params.getOrDefault("storage", "chronicle"),
                Durability.ofLabel(params.getOrDefault("durability", "page-cache")),
                ParameterLabels.find("threading", params.getOrDefault("threading", "inline"),
                        Threading.values(), Threading::label),
                number(params, "payload", 32),
                ballastBytes(params),
                TempDataDirectory.parent(params.getOrDefault("dir", "")),
                number(params, "seed", 42),
                detection(params),
                isOn(params, "evidence", "timeout", "connection"),
                isOn(params, "driver", "auto", "own-thread"),
                NetworkFiles.of(params),
                Links.ofOneJvm(params.getOrDefault(Links.KEY, Links.LOOPBACK.label())),
                isOn(params, "breakers", "off", "on"));
    }

    /** Even {@code megabytes=0} has some, because a rig without ballast keeps a longer log. */
    private static long ballastBytes(final Map<String, String> params) {
        return params.containsKey("megabytes")
                ? Math.max(1, (long) number(params, "megabytes", 0) << 20) : 0;
    }

    /** Returns a copy with another seed. */
    public RigConfig withSeed(final long other) {
        return new RigConfig(nodes, observers, spares, heartbeatMs, electionTimeoutMinMs,
                electionTimeoutMaxMs, transport, storage, durability, threading, payload,
                ballastBytes, parent, other, detection, hasLinks, hasDriverThread, network,
                links, hasBreakers);
    }

    /** The longest time until a silent leader is suspected, in nanoseconds. */
    public long detectionNsMax() {
        final DetectorSettings detector = detection.detector();
        final long checksNs = detector.kinds().contains(DetectorKind.LEADER_CHECK)
                ? detector.checkRetries() * (detector.checkIntervalNs() + detector.checkTimeoutNs())
                : 0;
        return Math.max(checksNs, TimeUnit.MILLISECONDS.toNanos(electionTimeoutMaxMs));
    }

    private static Detection detection(final Map<String, String> params) {
        final ElectionSettings raft = ElectionSettings.RANDOM;
        final ElectionSettings.Kind election =
                ParameterLabels.find("election", params.getOrDefault("election", "random"),
                        ElectionSettings.Kind.values(), ElectionSettings.Kind::label);
        final List<DetectorKind> named =
                detector(params.getOrDefault("detector", "election-timeout"));
        final int checkMs = number(params, "checkIntervalMs", 10);
        return new Detection(new DetectorSettings(checkMs == 0 ? withoutChecks(named) : named,
                TimeUnit.MILLISECONDS.toNanos(checkMs == 0 ? 10 : checkMs),
                TimeUnit.MILLISECONDS.toNanos(number(params, "checkTimeoutMs", 30)),
                number(params, "checkRetries", 3), number(params, "phiThreshold", 8), 0,
                number(params, "rttLosses", 3)),
                new ElectionSettings(election, raft.initialNs(), raft.backOffNs(), raft.maxNs(),
                        raft.durationNs()));
    }

    /** Leaves out the detectors that send checks; the election timeout stands in for the last. */
    private static List<DetectorKind> withoutChecks(final List<DetectorKind> named) {
        final List<DetectorKind> others = named.stream()
                .filter(kind -> kind != DetectorKind.LEADER_CHECK && kind != DetectorKind.RTT)
                .toList();
        return others.isEmpty() ? List.of(DetectorKind.ELECTION_TIMEOUT) : others;
    }

    private static List<DetectorKind> detector(final String text) {
        try {
            return DetectorKind.parse(text);
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException("detector=" + text + " " + e.getMessage(), e);
        }
    }

    /** Whether a two-valued parameter is set to {@code on}; its default is {@code off}. */
    private static boolean isOn(final Map<String, String> params, final String key,
            final String off, final String on) {
        return ParameterLabels.require(key, params.getOrDefault(key, off), off, on).equals(on);
    }

    private static int number(final Map<String, String> params, final String key,
            final int otherwise) {
        final String text = params.get(key);
        try {
            return text == null ? otherwise : Integer.parseInt(text);
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException(
                    key + " must be a whole number, not '" + text + "'", e);
        }
    }

    /** The transport's options, for members and clients: over UDP, the length of a datagram. */
    Map<String, String> transportOptions() {
        return transport.equals("aeron-udp") ? Map.of("aeron.mtu", links.datagramBytes() + "B")
                : Map.of();
    }

    /** The longest round trip between members that vote or may come to, in nanoseconds. */
    public long roundTripNs() {
        return network.longestRoundTripNs(nodes + spares);
    }

    /** The number of voters and observers; observers have the highest ids. */
    int members() {
        return nodes + observers;
    }

    boolean isInline() {
        return threading == Threading.INLINE;
    }
}
