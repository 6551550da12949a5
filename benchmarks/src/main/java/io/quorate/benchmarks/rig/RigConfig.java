package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.ParameterLabels;
import io.quorate.benchmarks.input.SettingsInForce;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.node.NodeConfig;
import io.quorate.node.Threading;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import io.quorate.results.network.Network;
import io.quorate.results.run.Parameters;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.BitUtil;

/**
 * The configuration of a rig, as its JMH parameters give it.
 *
 * @param nodes           voters, 1 to 7
 * @param observers       members besides that replicate and are not counted, 0 to 10
 * @param spares          further nodes that are no members yet, but can join
 * @param member          the settings of every member; the rig chooses addresses and directories
 * @param given           the keys of those settings that are not the rig's own defaults
 * @param payload         bytes of a command, 8 to 1 MiB
 * @param ballastBytes    extra state of each member, for snapshots to carry
 * @param parent          the directory in which the nodes' directory is made
 * @param seed            seeds all random choices
 * @param hasDriverThread whether Aeron's media driver has a thread that only yields, and so needs a
 *                        core for itself
 * @param network         delays the messages of members and clients
 * @param links           how long datagrams are; members of one JVM are always on loopback
 */
public record RigConfig(int nodes, int observers, int spares, NodeConfig member, Set<String> given,
        int payload, long ballastBytes, Path parent, long seed, boolean hasDriverThread,
        Network network, Links links) {
    private static final Map<String, String> DEFAULTS = Map.of(Parameters.HEARTBEAT, "10ms",
            Parameters.TIMEOUT, "50ms..100ms", "storage", "chronicle", "durability", "page-cache",
            "threading", "inline", "max-reply", "0B", MemberSettings.LINK, NodeConfig.Wire.NO_LINK);
    private static final Map<String, String> NO_BREAKERS = Map.of("breaker.in-flight", "0B",
            "breaker.uncommitted", "0B", "breaker.backlog", "0B", "breaker.total", "0B",
            "breaker.heap", "100");
    private static final int SEGMENT_BYTES = 64 << 20;
    /** For members with ballast, so that snapshots soon shorten their logs. */
    private static final int SHORT_SEGMENT_BYTES = 4 << 20;

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /**
     * Reads JMH's parameters; those that are missing take their defaults.
     *
     * @throws IllegalArgumentException naming a value that cannot work, and the remedy
     */
    public static RigConfig of(final Map<String, String> params) {
        final int nodes = number(params, "nodes", 3, 1, 7);
        final int payload = number(params, "payload", 32, Long.BYTES, 1 << 20);
        number(params, "window", 1, 1, 32_768);
        final long ballastBytes = ballastBytes(params);
        final Set<String> given = MemberSettings.of(params).keySet();
        final Map<String, String> defaults = new TreeMap<>(DEFAULTS);
        defaults.put("max-command", payload + "B");
        defaults.put("segment", segmentBytes(payload, ballastBytes) + "B");
        if (!has(given, "breaker.")) {
            defaults.putAll(NO_BREAKERS);
        }
        final Map<String, String> settings =
                MemberSettings.of(SettingsInForce.of(defaults, params));
        final boolean hasDriverThread = settings.remove(MemberSettings.DRIVER, "shared");
        return new RigConfig(nodes, number(params, "observers", 0, 0, 10),
                number(params, "spares", 0, 0, 10),
                parse(settings, nodes), given, payload, ballastBytes,
                TempDataDirectory.parent(params.getOrDefault("dir", "")),
                number(params, "seed", 42, Integer.MIN_VALUE, Integer.MAX_VALUE),
                hasDriverThread, NetworkFiles.of(params),
                Links.ofOneJvm(params.getOrDefault(Links.KEY, Links.LOOPBACK.label())));
    }

    private static NodeConfig parse(final Map<String, String> settings, final int nodes) {
        final String transport = ParameterLabels.require("transport",
                settings.getOrDefault("transport", "aeron-udp"), "loopback", "aeron-ipc",
                "aeron-udp", "tcp");
        final String storage = ParameterLabels.require("storage", settings.get("storage"),
                "memory", "mapped", "chronicle");
        final NodeConfig member = MemberSettings.parse(settings, nodes);
        require(member.disk().durability() != Durability.MEMORY || storage.equals("memory"),
                "storage=" + storage + " does not support durability=memory: set"
                        + " durability=page-cache or fsync, or storage=memory");
        require(!member.wire().hasLinks() || transport.matches("aeron-udp|tcp"),
                "detector.link=tcp needs members with addresses, which transport=" + transport
                        + " does not provide: set transport=aeron-udp or tcp, or leave it out");
        return member;
    }

    /** Even {@code megabytes=0} has some, because a rig without ballast keeps a longer log. */
    private static long ballastBytes(final Map<String, String> params) {
        return params.containsKey("megabytes")
                ? Math.max(1, (long) number(params, "megabytes", 0, 0, Integer.MAX_VALUE) << 20)
                : 0;
    }

    /** Chronicle Queue limits an entry to a little less than a quarter of a segment. */
    private static long segmentBytes(final int payload, final long ballastBytes) {
        final long neededBytes = BitUtil.findNextPositivePowerOfTwo(5L * entryBytes(payload));
        return ballastBytes == 0 ? SEGMENT_BYTES
                : Math.min(SEGMENT_BYTES, Math.max(SHORT_SEGMENT_BYTES, neededBytes));
    }

    private static int entryBytes(final int commandBytes) {
        return Math.max(commandBytes + SessionEntry.HEAD_LENGTH, 4096);
    }

    private static int number(final Map<String, String> params, final String key,
            final int otherwise, final int min, final int max) {
        final String text = params.getOrDefault(key, Integer.toString(otherwise));
        require(text.matches("[-+]?\\d{1,18}"),
                key + " must be a whole number, not '" + text + "'");
        final long number = Long.parseLong(text);
        require(number >= min && number <= max,
                key + " must be " + min + " to " + max + ", not " + text);
        return (int) number;
    }

    private static boolean has(final Set<String> keys, final String prefix) {
        return keys.stream().anyMatch(key -> key.startsWith(prefix));
    }

    /** Returns whether a setting was given whose key begins so. */
    public boolean isGiven(final String prefix) {
        return has(given, prefix);
    }

    /** Returns a copy with another seed. */
    public RigConfig withSeed(final long other) {
        return new RigConfig(nodes, observers, spares, member, given, payload, ballastBytes, parent,
                other, hasDriverThread, network, links);
    }

    public NodeConfig.Timing timing() {
        return member.timing();
    }

    public String transport() {
        return member.wire().transport();
    }

    public String storage() {
        return member.disk().storage();
    }

    public Durability durability() {
        return member.disk().durability();
    }

    /** Whether members watch each other by TCP links, which a crash closes at once. */
    public boolean hasLinks() {
        return member.wire().hasLinks();
    }

    /** The longest time until a silent leader is suspected, in nanoseconds. */
    public long detectionNsMax() {
        return MemberSettings.detectionNsMax(timing());
    }

    /** The bytes of the longest entry's payload. */
    int entryBytes() {
        return entryBytes(member.limits().maxCommandLength());
    }

    /** The transport's options, for members and clients: over UDP, the length of a datagram. */
    Map<String, String> transportOptions() {
        return transport().equals("aeron-udp") ? Map.of("aeron.mtu", links.datagramBytes() + "B")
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
        return member.threading() == Threading.INLINE;
    }
}
