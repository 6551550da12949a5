package io.quorate.node;

import io.quorate.Internal;
import io.quorate.node.config.MemberDirectory;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings.Range;
import io.quorate.node.config.Settings;
import io.quorate.port.Durability;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import io.quorate.session.SessionLimits;
import io.quorate.sockets.TcpSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Collects settings and builds a {@link NodeConfig}. Settings from code and from a file go through
 * the same checks. One thread at a time.
 */
public final class NodeConfigBuilder {
    private final Map<String, String> settings = new HashMap<>();
    private final SettingValues values = new SettingValues(settings);
    private final Map<Integer, String> members = new TreeMap<>();
    private final Set<Integer> observers = new HashSet<>();
    private final Map<Integer, Integer> priorities = new HashMap<>();
    private final Map<String, String> options = new HashMap<>();
    private boolean isLinkedByDefault;
    private boolean isForClient;
    private Keyring keyring;                             // null: read from the named files

    NodeConfigBuilder() {
    }

    /** A builder with the same settings, which changes independently of this one. */
    NodeConfigBuilder copy() {
        final NodeConfigBuilder copy = new NodeConfigBuilder();
        copy.settings.putAll(settings);
        copy.members.putAll(members);
        copy.observers.addAll(observers);
        copy.priorities.putAll(priorities);
        copy.options.putAll(options);
        copy.isLinkedByDefault = isLinkedByDefault;
        copy.isForClient = isForClient;
        copy.keyring = keyring;
        return copy;
    }

    /** Makes {@link Link#TCP} the default link, provided that all members have addresses. */
    NodeConfigBuilder linkByDefault() {
        isLinkedByDefault = true;
        return this;
    }

    /**
     * Sets a key as a file does.
     *
     * @throws ConfigException if there is no such key; {@link #build} checks the value
     */
    public NodeConfigBuilder set(final String key, final String value) {
        Settings.requireKnown(key);
        if (key.startsWith(Settings.TRANSPORT_OPTION)) {
            options.put(key.substring(Settings.TRANSPORT_OPTION.length()), value);
        } else if (key.matches("member\\.\\d+")) {
            return addMember(key, value);
        } else if (key.matches("priority\\.\\d+")) {
            return priority(Settings.MEMBER_ID.parse(key.substring(key.indexOf('.') + 1))
                    .intValue(), Settings.PRIORITIES.named(key).parse(value).intValue());
        } else {
            settings.put(key, value);
        }
        return this;
    }

    private NodeConfigBuilder addMember(final String key, final String value) {
        final String digits = key.substring(Settings.MEMBER.length());
        final int id = Settings.MEMBER_ID.parse(digits).intValue();
        if (!digits.equals(Integer.toString(id)) || members.containsKey(id)) {
            throw new ConfigException(key + " is listed twice; give every member an id of its own"
                    + " and write it without leading zeros");
        }
        final String[] words = value.split("\\s+", 2);
        if (words.length > 1 && !words[1].equals(Settings.OBSERVER)) {
            throw new ConfigException(key + " = " + value + " must be host:port, or host:port "
                    + Settings.OBSERVER);
        }
        return words.length > 1 ? observer(id, words[0]) : member(id, words[0]);
    }

    /** Sets {@code cluster.id}. */
    public NodeConfigBuilder cluster(final long id) {
        return set(Settings.CLUSTER_ID, Long.toString(id));
    }

    /** Sets {@code member.id}: which of the members this node is. */
    public NodeConfigBuilder self(final int id) {
        return set(Settings.MEMBER_ID, Integer.toString(id));
    }

    /** Adds a member or changes its address, which may be empty if the transport needs none. */
    public NodeConfigBuilder member(final int id, final String address) {
        members.put(id, address);
        observers.remove(id);
        return this;
    }

    /** Adds a member that receives the log and never votes, or changes its address. */
    public NodeConfigBuilder observer(final int id, final String address) {
        members.put(id, address);
        observers.add(id);
        return this;
    }

    /**
     * Sets {@code priority.N}: a member with a higher priority starts an election sooner; one with
     * 0 leads only if no other member can.
     */
    public NodeConfigBuilder priority(final int id, final int priority) {
        priorities.put(id, priority);
        return this;
    }

    /** Sets {@code join}. */
    public NodeConfigBuilder join(final boolean isJoining) {
        return set(Settings.JOIN, Boolean.toString(isJoining));
    }

    /** Sets {@code directory}. */
    public NodeConfigBuilder directory(final Path directory) {
        return set(Settings.DIRECTORY, directory.toString());
    }

    /** Sets {@code heartbeat}. */
    public NodeConfigBuilder heartbeat(final Duration interval) {
        return set(Settings.HEARTBEAT, Units.duration(interval.toNanos()));
    }

    /** Sets {@code election-timeout}. */
    public NodeConfigBuilder electionTimeout(final Duration min, final Duration max) {
        return set(Settings.ELECTION_TIMEOUT, new Range(min.toNanos(), max.toNanos()).toString());
    }

    /** Sets {@code storage} and {@code durability}, which belong together. */
    public NodeConfigBuilder storage(final String name, final Durability durability) {
        return storage(name).durability(durability);
    }

    /** Sets {@code storage}. */
    public NodeConfigBuilder storage(final String name) {
        return set(Settings.STORAGE, name);
    }

    /** Sets {@code durability}. */
    public NodeConfigBuilder durability(final Durability durability) {
        return set(Settings.DURABILITY, durability.label());
    }

    /** Sets {@code detector.link}. */
    public NodeConfigBuilder link(final Link link) {
        return set(Settings.LINK, link.label());
    }

    /** Sets {@code transport}. */
    public NodeConfigBuilder transport(final String name) {
        return set(Settings.TRANSPORT, name);
    }

    /** Sets {@code bootstrap}. */
    public NodeConfigBuilder bootstrap(final boolean isBootstrap) {
        return set(Settings.BOOTSTRAP, Boolean.toString(isBootstrap));
    }

    /** Sets {@code threading}. */
    public NodeConfigBuilder threading(final Threading threading) {
        return set(Settings.THREADING, threading.label());
    }

    /** Sets the keyring, which overrides {@code security} and all {@code security.*} settings. */
    public NodeConfigBuilder security(final Keyring keys) {
        keyring = keys;
        return this;
    }

    boolean listsMembers() {
        return !members.isEmpty();
    }

    /** Adapts the settings to a client, which needs no storage and no member id. */
    NodeConfigBuilder forClient() {
        isForClient = true;
        set(Settings.STORAGE, NodeConfig.Disk.MEMORY);
        set(Settings.DURABILITY, Durability.MEMORY.label());
        settings.remove(Settings.JOIN.key());
        if (members.isEmpty() && options.containsKey(TcpSettings.CONNECT)) {
            // Whichever member answers there names itself, and then the others.
            member(1, Settings.TCP_CONNECT.parse(options.get(TcpSettings.CONNECT)).get(0));
        }
        if (!members.isEmpty()) {
            set(Settings.MEMBER_ID, members.keySet().iterator().next().toString());
        }
        return this;
    }

    private NodeConfigBuilder set(final Setting<?> setting, final String value) {
        settings.put(setting.key(), value);
        return this;
    }

    /**
     * Checks each setting and their combination.
     *
     * @throws ConfigException naming key and remedy
     */
    public NodeConfig build() {
        final List<Peer> peers = peers();
        return new NodeConfig(clusterId(), memberId(), peers,
                new Roles(observers, priorities, values.get(Settings.JOIN)), timing(),
                values.disk(), wire(), values.limits(), values.snapshots(), values.health(),
                values.get(Settings.THREADING), values.get(Settings.IDLE),
                values.given(Settings.SEED, ThreadLocalRandom.current().nextLong()),
                values.get(Settings.SHARDS).intValue(),
                keyring != null ? keyring : Settings.keyring(settings));
    }

    private NodeConfig.Timing timing() {
        final NodeConfig.Timing timing = values.timing();
        try {
            if (!isForClient) {
                timing.detection().detector().requireLoadable();
            }
        } catch (final IllegalArgumentException e) {
            throw new ConfigException(e.getMessage(), e);
        }
        return timing;
    }

    private List<Peer> peers() {
        final boolean needsAddress = !values.get(Settings.TRANSPORT).equals("loopback")
                && !values.get(Settings.TRANSPORT).equals("aeron-ipc");
        final List<Peer> peers = new ArrayList<>();
        members.forEach((id, address) -> {
            if (needsAddress || !address.isEmpty()) {
                requireAddress(id, address);
            }
            peers.add(new Peer(id, address));
        });
        return peers;
    }

    @Internal
    public static void requireAddress(final int id, final String address) {
        final int colon = address.lastIndexOf(':');
        final String port = address.substring(colon + 1);
        if (colon < 1 || !port.matches("\\d{1,5}") || Integer.parseInt(port) < 1
                || Integer.parseInt(port) > 65_535) {
            throw new ConfigException(Settings.MEMBER + id + " = " + address
                    + " must be host:port with a port from 1 to 65535, such as localhost:9001");
        }
    }

    private long clusterId() {
        if (!settings.containsKey(Settings.CLUSTER_ID.key())) {
            throw new ConfigException("cluster.id is missing; give all members of this cluster the"
                    + " same number, such as cluster.id = 1");
        }
        return values.get(Settings.CLUSTER_ID);
    }

    private int memberId() {
        if (settings.containsKey(Settings.MEMBER_ID.key())) {
            return values.get(Settings.MEMBER_ID).intValue();
        }
        if (members.size() > 1) {
            throw new ConfigException("member.id is missing; say which of the members "
                    + members.keySet() + " this node is, such as member.id = "
                    + members.keySet().iterator().next());
        }
        return members.isEmpty() ? 1 : members.keySet().iterator().next();
    }

    private NodeConfig.Wire wire() {
        Settings.checkTcp(values.get(Settings.TRANSPORT), options, linkName());
        return new NodeConfig.Wire(values.get(Settings.TRANSPORT), options,
                values.get(Settings.WINDOW).intValue(),
                values.get(Settings.WINDOW_BYTES).intValue(),
                linkName(), values.get(Settings.LINK_UNSHARE));
    }

    private String linkName() {
        return isLinkedByDefault && !settings.containsKey(Settings.LINK.key())
                && !members.containsValue("") ? Link.TCP.label()
                        : values.get(Settings.LINK);
    }

    /**
     * Parses the settings that a builder has collected, and fills in the defaults of the others.
     */
    private static final class SettingValues {
        /** The default of {@code max-reply} for commands in a cluster that is not upgraded. */
        private static final int OLD_MAX_REPLY = 1024;

        private final Map<String, String> settings;

        /** Reads {@code settings} at each call, so it sees later changes. */
        SettingValues(final Map<String, String> settings) {
            this.settings = settings;
        }

        NodeConfig.Timing timing() {
            final Range timeout = get(Settings.ELECTION_TIMEOUT);
            return new NodeConfig.Timing(get(Settings.HEARTBEAT), timeout.minNs(), timeout.maxNs(),
                    get(Settings.PROMISE), new NodeConfig.Leading(get(Settings.LEASE).intValue(),
                            get(Settings.STALENESS), get(Settings.PREFERENCE_HOLD),
                            get(Settings.TRUST_CLOCK)),
                    Settings.detection(this::get));
        }

        NodeConfig.Disk disk() {
            final boolean isUnspoken = get(Settings.STORAGE).equals(NodeConfig.Disk.MEMORY)
                    && !settings.containsKey(Settings.DURABILITY.key());
            final Path directory = settings.containsKey(Settings.DIRECTORY.key())
                    ? MemberDirectory.toPath(get(Settings.DIRECTORY)) : null;
            return new NodeConfig.Disk(settings.containsKey(Settings.STORAGE.key())
                    ? get(Settings.STORAGE) : MemberDirectory.storageOf(directory), directory,
                    isUnspoken ? Durability.MEMORY : get(Settings.DURABILITY),
                    get(Settings.BOOTSTRAP), get(Settings.SEGMENT).intValue(),
                    get(Settings.HEALTH_PROBE), get(Settings.REPAIR));
        }

        NodeConfig.Limits limits() {
            final int maxCommand = get(Settings.MAX_COMMAND).intValue();
            final boolean isReplySet = settings.containsKey(Settings.MAX_REPLY.key());
            final int oldMaxReply = isReplySet ? get(Settings.MAX_REPLY).intValue() : OLD_MAX_REPLY;
            return new NodeConfig.Limits(get(Settings.MAX_UNCOMMITTED).intValue(), maxCommand,
                    isReplySet ? oldMaxReply : Math.max(oldMaxReply, maxCommand),
                    new SessionLimits(get(Settings.SESSIONS).intValue(),
                            get(Settings.SESSION_WINDOW).intValue(),
                            TimeUnit.NANOSECONDS.toMillis(get(Settings.SESSION_TIMEOUT)),
                            get(Settings.SESSION_REPLIES).intValue(),
                            TimeUnit.NANOSECONDS.toMillis(get(Settings.LOCKS_MAX_TIMEOUT))),
                    get(Settings.WRITES).equals(Settings.FORWARD),
                    new AdmissionLimits(get(Settings.IN_FLIGHT), get(Settings.UNCOMMITTED),
                            get(Settings.BACKLOG), get(Settings.TOTAL),
                            get(Settings.HEAP).intValue()),
                    settings.containsKey(Settings.HOLD.key()) ? get(Settings.HOLD) : List.of(),
                    oldMaxReply, given(Settings.MAX_STATE, NodeConfig.Limits.usualMaxStateBytes()));
        }

        SnapshotPolicy snapshots() {
            final Optional<Long> entries = get(Settings.SNAPSHOT_ENTRIES);
            final Optional<Long> bytes = get(Settings.SNAPSHOT_BYTES);
            final Optional<Long> keep = get(Settings.SNAPSHOT_KEEP);
            final SnapshotPolicy auto = SnapshotPolicy.AUTO;
            return new SnapshotPolicy(entries.orElse(auto.entries()), bytes.orElse(auto.bytes()),
                    get(Settings.SNAPSHOT_INTERVAL), keep.orElse(auto.keep()),
                    new SnapshotPolicy.Scaling(entries.isEmpty(), bytes.isEmpty(), keep.isEmpty()));
        }

        HealthLimits health() {
            final Range timeout = get(Settings.ELECTION_TIMEOUT);
            final HealthLimits usual = HealthLimits.of(timeout.minNs(), timeout.maxNs());
            final long quietNs = given(Settings.HEALTH_QUIET, usual.quietNs());
            if (quietNs <= usual.delayNs()) {
                throw new ConfigException("health.quiet = " + Units.duration(quietNs)
                        + " must be longer than the shortest election timeout = "
                        + Units.duration(timeout.minNs())
                        + "; 10 times the longest election timeout is a good value");
            }
            return new HealthLimits(given(Settings.HEALTH_DISK, usual.diskNs()),
                    given(Settings.HEALTH_APPLY, usual.applyNs()),
                    given(Settings.HEALTH_LOOP, usual.loopNs()), usual.delayNs(), quietNs,
                    get(Settings.HEALTH_STAND_AFTER).intValue());
        }

        long given(final Setting<Long> setting, final long otherwise) {
            return settings.containsKey(setting.key()) ? get(setting) : otherwise;
        }

        <T> T get(final Setting<T> setting) {
            return setting.parse(settings.getOrDefault(setting.key(), setting.defaultText()));
        }
    }
}
