package io.quorate.internal.node.config;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.quorate.detector.Detection;
import io.quorate.detector.DetectorSettings;
import io.quorate.detector.ElectionSettings;
import io.quorate.internal.detector.Detectors;
import io.quorate.internal.node.config.Settings.Range;
import io.quorate.node.AdmissionLimits;
import io.quorate.node.ClientConfig;
import io.quorate.node.ConfigException;
import io.quorate.node.HealthLimits;
import io.quorate.node.NodeConfig;
import io.quorate.node.Roles;
import io.quorate.node.SnapshotPolicy;
import io.quorate.port.Durability;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import io.quorate.session.SessionLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * Makes the configuration of a member or a client from the texts of settings. Files and programs
 * both end up here, so they have the same defaults and the same checks.
 */
public final class SettingValues {
    /** The default of {@code max-reply} for commands in a cluster that is not upgraded. */
    private static final int OLD_MAX_REPLY = 1024;

    private final Map<String, String> texts;
    private final Keyring keyring;                       // null: read from the named files
    private final SortedMap<Integer, MemberLine> members;

    /**
     * Checks each setting by itself.
     *
     * @param texts   the text of each key that is set
     * @param keyring overrides the settings of security; may be null
     */
    public SettingValues(final Map<String, String> texts, final Keyring keyring) {
        texts.forEach(Settings::check);
        this.texts = texts;
        this.keyring = keyring;
        members = byMember(Settings.MEMBERS);
    }

    /** Returns a member's configuration. */
    public NodeConfig node() {
        return new NodeConfig(clusterId(), memberId(), peers(), roles(get(Settings.JOIN)), timing(),
                disk(), wire(), limits(), snapshots(), health(), get(Settings.THREADING),
                get(Settings.IDLE),
                given(Settings.SEED).orElseGet(ThreadLocalRandom.current()::nextLong),
                getInt(Settings.SHARDS), keyring());
    }

    /** Returns a client's configuration, to which a member's own settings make no difference. */
    public ClientConfig client() {
        final NodeConfig.Wire wire = wire();
        return new ClientConfig(clusterId(), peers(), roles(false), wire.transport(),
                wire.options(), wire.link(), getInt(Settings.SHARDS), keyring());
    }

    private long clusterId() {
        return given(Settings.CLUSTER_ID).orElseThrow(() -> new ConfigException("cluster.id is"
                + " missing; give all members of this cluster the same number, such as"
                + " cluster.id = 1"));
    }

    private int memberId() {
        final Optional<Long> id = given(Settings.MEMBER_ID);
        if (id.isEmpty() && members.size() > 1) {
            throw new ConfigException("member.id is missing; say which of the members "
                    + members.keySet() + " this node is, such as member.id = "
                    + members.firstKey());
        }
        return id.map(Long::intValue).orElse(members.isEmpty() ? 1 : members.firstKey());
    }

    private List<Peer> peers() {
        final boolean needsAddress = !get(Settings.TRANSPORT).matches("loopback|aeron-ipc");
        final List<Peer> peers = members.entrySet().stream()
                .map(member -> new Peer(member.getKey(), member.getValue().address())).toList();
        for (final Peer peer : peers) {
            if (needsAddress || !peer.address().isEmpty()) {
                MemberLine.requireAddress(peer.id(), peer.address());
            }
        }
        return peers;
    }

    private Roles roles(final boolean isJoining) {
        final Set<Integer> observers = members.keySet().stream()
                .filter(id -> members.get(id).isObserver()).collect(Collectors.toSet());
        final Map<Integer, Integer> priorities = new TreeMap<>();
        byMember(Settings.PRIORITIES).forEach((id, level) -> priorities.put(id, level.intValue()));
        return new Roles(observers, priorities, isJoining);
    }

    private NodeConfig.Timing timing() {
        final Range timeout = get(Settings.ELECTION_TIMEOUT);
        final NodeConfig.Leading leading = new NodeConfig.Leading(getInt(Settings.LEASE),
                get(Settings.STALENESS), get(Settings.PREFERENCE_HOLD), get(Settings.TRUST_CLOCK));
        return new NodeConfig.Timing(get(Settings.HEARTBEAT), timeout.minNs(), timeout.maxNs(),
                get(Settings.PROMISE), leading, new Detection(detector(), election()));
    }

    private DetectorSettings detector() {
        final DetectorSettings named = get(Settings.DETECTOR);
        try {
            Detectors.requireLoadable(named);
        } catch (final IllegalArgumentException e) {
            throw new ConfigException(e.getMessage(), e);
        }
        return new DetectorSettings(named.kinds(), get(Settings.CHECK_INTERVAL),
                get(Settings.CHECK_TIMEOUT), getInt(Settings.CHECK_RETRIES),
                get(Settings.PHI_THRESHOLD), get(Settings.PHI_PAUSE), getInt(Settings.RTT_LOSSES),
                named.customClass());
    }

    private ElectionSettings election() {
        final long initialNs = get(Settings.ELECTION_INITIAL);
        final long maxNs = get(Settings.ELECTION_MAX);
        if (maxNs < initialNs) {
            throw new ConfigException("election.max = " + Units.duration(maxNs)
                    + " must not be below election.initial = " + Units.duration(initialNs));
        }
        return new ElectionSettings(get(Settings.ELECTION), initialNs,
                get(Settings.ELECTION_BACK_OFF), maxNs, get(Settings.ELECTION_DURATION));
    }

    private NodeConfig.Disk disk() {
        final Path directory = given(Settings.DIRECTORY).map(MemberDirectory::toPath).orElse(null);
        final String storage =
                given(Settings.STORAGE).orElseGet(() -> MemberDirectory.storageOf(directory));
        final Durability durability = storage.equals("memory")
                ? given(Settings.DURABILITY).orElse(Durability.MEMORY) : get(Settings.DURABILITY);
        return new NodeConfig.Disk(storage, directory, durability, get(Settings.BOOTSTRAP),
                getInt(Settings.SEGMENT), get(Settings.HEALTH_PROBE), get(Settings.REPAIR));
    }

    private NodeConfig.Wire wire() {
        final Map<String, String> options = new TreeMap<>();
        texts.forEach((key, text) -> {
            if (key.startsWith(Settings.TRANSPORT_OPTION)) {
                options.put(key.substring(Settings.TRANSPORT_OPTION.length()), text);
            }
        });
        Settings.checkTcp(get(Settings.TRANSPORT), options, link());
        return new NodeConfig.Wire(get(Settings.TRANSPORT), options, getInt(Settings.WINDOW),
                getInt(Settings.WINDOW_BYTES), link(), get(Settings.LINK_UNSHARE));
    }

    /** A link needs an address to connect to, and a process other than this one to watch. */
    private String link() {
        final boolean canWatch = !get(Settings.TRANSPORT).equals("loopback")
                && members.values().stream().noneMatch(member -> member.address().isEmpty());
        return canWatch ? get(Settings.LINK) : given(Settings.LINK).orElse(NodeConfig.Wire.NO_LINK);
    }

    private NodeConfig.Limits limits() {
        final int maxCommand = getInt(Settings.MAX_COMMAND);
        final Optional<Integer> maxReply = given(Settings.MAX_REPLY).map(Long::intValue);
        final long halfHeapBytes = Runtime.getRuntime().maxMemory() / 2 >> 20 << 20;   // whole MiB
        return new NodeConfig.Limits(getInt(Settings.MAX_UNCOMMITTED), maxCommand,
                maxReply.orElse(Math.max(OLD_MAX_REPLY, maxCommand)), sessions(),
                get(Settings.WRITES).equals(Settings.FORWARD), admission(),
                given(Settings.HOLD).orElse(List.of()), maxReply.orElse(OLD_MAX_REPLY),
                given(Settings.MAX_STATE).orElse(halfHeapBytes));
    }

    private SessionLimits sessions() {
        return new SessionLimits(getInt(Settings.SESSIONS), getInt(Settings.SESSION_WINDOW),
                NANOSECONDS.toMillis(get(Settings.SESSION_TIMEOUT)),
                getInt(Settings.SESSION_REPLIES),
                NANOSECONDS.toMillis(get(Settings.LOCKS_MAX_TIMEOUT)));
    }

    /** Returns the limits of the circuit breakers. */
    public AdmissionLimits admission() {
        return new AdmissionLimits(get(Settings.IN_FLIGHT), get(Settings.UNCOMMITTED),
                get(Settings.BACKLOG), get(Settings.TOTAL), getInt(Settings.HEAP));
    }

    private SnapshotPolicy snapshots() {
        final Optional<Long> entries = get(Settings.SNAPSHOT_ENTRIES);
        final Optional<Long> bytes = get(Settings.SNAPSHOT_BYTES);
        final Optional<Long> keep = get(Settings.SNAPSHOT_KEEP);
        final SnapshotPolicy auto = SnapshotPolicy.AUTO;
        return new SnapshotPolicy(entries.orElse(auto.entries()), bytes.orElse(auto.bytes()),
                get(Settings.SNAPSHOT_INTERVAL), keep.orElse(auto.keep()),
                new SnapshotPolicy.Scaling(entries.isEmpty(), bytes.isEmpty(), keep.isEmpty()));
    }

    private HealthLimits health() {
        final Range timeout = get(Settings.ELECTION_TIMEOUT);
        final HealthLimits usual = HealthLimits.of(timeout.minNs(), timeout.maxNs());
        final long quietNs = given(Settings.HEALTH_QUIET).orElse(usual.quietNs());
        if (quietNs <= usual.delayNs()) {
            throw new ConfigException("health.quiet = " + Units.duration(quietNs)
                    + " must be longer than the shortest election timeout = "
                    + Units.duration(timeout.minNs())
                    + "; 10 times the longest election timeout is a good value");
        }
        return new HealthLimits(given(Settings.HEALTH_DISK).orElse(usual.diskNs()),
                given(Settings.HEALTH_APPLY).orElse(usual.applyNs()),
                given(Settings.HEALTH_LOOP).orElse(usual.loopNs()), usual.delayNs(), quietNs,
                getInt(Settings.HEALTH_STAND_AFTER),
                get(Settings.DIVERGENCE).equals(Settings.STOP));
    }

    private Keyring keyring() {
        return keyring != null ? keyring : SecuritySettings.read(texts);
    }

    /** Returns the values of a setting such as {@code priority.N}, by N. */
    private <T> SortedMap<Integer, T> byMember(final Setting<T> setting) {
        final SortedMap<Integer, T> values = new TreeMap<>();
        texts.forEach((key, text) -> {
            if (setting.hasKey(key)) {
                values.put(Settings.memberOf(key), setting.parse(text));
            }
        });
        return values;
    }

    private <T> Optional<T> given(final Setting<T> setting) {
        return Optional.ofNullable(texts.get(setting.key())).map(setting::parse);
    }

    private <T> T get(final Setting<T> setting) {
        return setting.parse(texts.getOrDefault(setting.key(), setting.defaultText()));
    }

    private int getInt(final Setting<Long> setting) {
        return Math.toIntExact(get(setting));
    }
}
