package io.quorate.internal.node.config;

import io.quorate.Idle;
import io.quorate.detector.DetectorSettings;
import io.quorate.detector.ElectionSettings;
import io.quorate.internal.sockets.Address;
import io.quorate.internal.sockets.ListenAddress;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.Threading;
import io.quorate.port.Durability;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Every setting of a node. Files are checked against it, defaults come from it, and the settings
 * page is generated from it.
 */
public final class Settings {
    /** Prefixes of {@code member.N}, {@code priority.N} and the options of the transport. */
    public static final String MEMBER = "member.";
    public static final String PRIORITY = "priority.";
    public static final String TRANSPORT_OPTION = "transport.";

    public static final Setting<Long> CLUSTER_ID = Setting.number("cluster.id", 1, Long.MAX_VALUE,
            null, "The number of the cluster. Use the same number on all members, and a different"
                    + " one for every cluster. Required.");
    public static final Setting<Long> MEMBER_ID = Setting.number("member.id", 1, Integer.MAX_VALUE,
            null, "The number of this member. Required if the file lists more than one member.");
    /** Follows the address of an observer in {@code member.N}. */
    public static final String OBSERVER = "observer";
    static final Setting<MemberLine> MEMBERS = new Setting<>(MEMBER + "N",
            "host:port or host:port observer", null, "The address of member N, where N is 1 or"
                    + " more. Write one line for every member, including this one. Add `observer`"
                    + " for a member that receives the log but never votes. Once the cluster"
                    + " exists, the members in its log override these lines.", MemberLine::parse);
    public static final Setting<Long> PRIORITIES = Setting.number(PRIORITY + "N", 0,
            Integer.MAX_VALUE, "1", "How strongly member N is preferred as the leader. A member"
                    + " with a higher priority starts elections sooner, and is given leadership"
                    + " once it has caught up. Set the same values on every member.");
    public static final Setting<Boolean> JOIN = Setting.flag("join", false,
            "Whether this member can only be added to an existing cluster, so that `found` fails"
                    + " while it is empty. This overrides `bootstrap`, and has no effect on a"
                    + " member with data.");
    public static final Setting<String> DIRECTORY = Setting.text("directory", "a path", null,
            "The directory for this member's files, which no other member may share. A relative"
                    + " path starts at the process's working directory. Required unless `storage`"
                    + " is `memory`.");
    public static final Setting<Long> SHARDS = Setting.number("shards", 1,
            MemberDirectory.SHARDS_MAX, "1", "The number of Raft groups over which the keys are"
                    + " spread, each with its own leader. Use the same number on all members. You"
                    + " cannot change it once the cluster exists.");
    public static final Setting<Long> HEARTBEAT = Setting.duration("heartbeat", "100us", "1min",
            "50ms", "The longest time that a leader lets pass between two messages to a follower."
                    + " It must be shorter than the election timeout.");
    public static final Setting<Range> ELECTION_TIMEOUT = new Setting<>("election-timeout",
            "MIN..MAX, each up to 10min", "500ms..1s", "How long a member waits for a message"
                    + " before it suspects that the leader has failed. `election` decides"
                    + " whether that is MIN or a random time up to MAX. The default tolerates"
                    + " nine lost heartbeats, or a pause of half a second.", Range::parse);
    static final Setting<DetectorSettings> DETECTOR = new Setting<>("detector",
            "election-timeout or leader-check or phi or rtt or a class, or any(a,b)",
            "election-timeout", "How a member decides that its leader has failed. A class is the"
                    + " full name of your own `CustomDetector`. With `any(a,b)`, the member"
                    + " suspects the leader as soon as one of the listed detectors does.",
            DetectorSettings.ELECTION_TIMEOUT::named);

    public static final Setting<String> LINK = Setting.choice("detector.link",
            new String[] {NodeConfig.Wire.NO_LINK, "tcp"}, String::valueOf, "tcp",
            "Whether members and clients keep a TCP connection to each member, to notice at once"
                    + " when its process ends. The default is `none` if a member has no address,"
                    + " or with `transport = loopback`.");
    public static final Setting<Boolean> LINK_UNSHARE = Setting.flag("detector.link-unshare", true,
            "Whether a thread with its own table of file descriptors holds the connections of"
                    + " `detector.link`. If the process is killed, they then close before its"
                    + " memory is freed. This needs Linux 5.9 and all of Quorate's JVM flags, and"
                    + " has no effect without them.");
    static final Setting<Long> CHECK_INTERVAL = Setting.duration("check.interval", "100us",
            "10min", "1s", "For `leader-check` and `rtt`: the time from the end of one check to the"
                    + " start of the next.");
    static final Setting<Long> CHECK_TIMEOUT = Setting.duration("check.timeout", "100us",
            "10min", "10s",
            "For `leader-check` and `rtt`: how long a member waits for the answer to a check.");
    static final Setting<Long> CHECK_RETRIES = Setting.number("check.retries", 1, 100, "3",
            "For `leader-check`: how many checks in a row must fail before the leader is suspected."
                    + " That takes up to retries x (interval + timeout), which is 33 seconds by"
                    + " default, as in Elasticsearch.");
    static final Setting<Long> PHI_THRESHOLD = Setting.number("phi.threshold", 1, 16, "8",
            "For `phi`: the leader is suspected when the chance that a working leader is silent for"
                    + " so long falls to 10^-threshold.");
    static final Setting<Long> PHI_PAUSE = Setting.duration("phi.pause", "0", "10min", "0",
            "For `phi`: how much silence is tolerated in addition to what earlier heartbeats"
                    + " suggest.");
    static final Setting<Long> RTT_LOSSES = Setting.number("rtt.losses", 0, 1000, "3",
            "For `rtt`: how many heartbeats in a row may be lost before the leader is suspected.");
    static final Setting<ElectionSettings.Kind> ELECTION = Setting.choice("election",
            ElectionSettings.Kind.values(), ElectionSettings.Kind::label, "ranked", "When a"
                    + " member tries to be elected. With `ranked`, the followers take turns as soon"
                    + " as they suspect the leader, by priority and then by id. If that fails, they"
                    + " go on as with `random`, which picks each wait from the range of"
                    + " `election-timeout`. `back-off` picks a random time below a"
                    + " limit that grows with each failed round, as in Elasticsearch.");
    static final Setting<Long> ELECTION_INITIAL = Setting.duration("election.initial", "1ms",
            "10min", "100ms", "For `back-off`: the limit of the wait in the first round.");
    static final Setting<Long> ELECTION_BACK_OFF = Setting.duration("election.back-off", "0",
            "10min", "100ms", "For `back-off`: how much the limit grows with each round. It is"
                    + " reset when a leader commits an entry of its own term.");
    static final Setting<Long> ELECTION_MAX = Setting.duration("election.max", "1ms", "10min",
            "10s", "For `back-off`: the highest value that the limit can reach.");
    static final Setting<Long> ELECTION_DURATION = Setting.duration("election.duration", "1ms",
            "10min", "500ms", "For `back-off`: the shortest time that a round lasts.");
    public static final Setting<Long> PROMISE = Setting.duration("promise", "0", "10min", "0",
            "How long a follower promises its leader not to vote for another member, even after a"
                    + " restart. 0 turns promises and leases off.");
    public static final Setting<Long> LEASE = Setting.number("lease", 1, 99, "90",
            "The percentage of `promise` during which the leader may answer reads without asking"
                    + " the others. The rest allows for clocks that run at different rates.");
    public static final Setting<Boolean> TRUST_CLOCK = Setting.flag("lease.trust-clock", false,
            "Whether this member uses leases even if its host may be a virtual machine. Set it"
                    + " only if the host is never paused, saved or migrated, because lease reads"
                    + " could then return old values.");
    public static final Setting<Long> STALENESS = Setting.duration("read.staleness", "0", "10min",
            "1s", "How old the data of a `BOUNDED` read may be, measured by the clock of the member"
                    + " that answers.");
    public static final Setting<Long> PREFERENCE_HOLD = Setting.duration("priority.hold", "1ms",
            "1h", "10s", "How long a member with a higher priority must keep up before it is"
                    + " given leadership. This is also the shortest time between two attempts. Each"
                    + " failed attempt doubles it, up to 16 times this value.");
    public static final Setting<String> STORAGE = Setting.text("storage",
            "memory or mapped or chronicle", MemberDirectory.DEFAULT_STORAGE, "Where the log is"
                    + " stored: in memory, in memory-mapped files, or in Chronicle queues. If you"
                    + " leave this out, an existing directory keeps its storage.");
    public static final Setting<Durability> DURABILITY = Setting.choice("durability",
            Durability.values(), Durability::label, "fsync", "What an acknowledged entry survives."
                    + " With `memory` it survives no failure, with `page-cache` a crash of the"
                    + " process, and with `fsync` also a power failure. If `storage` is `memory`,"
                    + " the default is `memory`.");
    public static final Setting<Boolean> BOOTSTRAP = Setting.flag("bootstrap", false,
            "Whether empty members found a cluster by themselves, without `found`. That suits"
                    + " tests. Elsewhere, members that start without their disks would found a"
                    + " new, empty cluster. With `storage = memory` they always do.");
    public static final Setting<Boolean> REPAIR = Setting.flag("repair", true,
            "Whether this member repairs a damaged log or snapshot from the other members. With"
                    + " `false` it stops, and leaves its directory as it is.");
    public static final Setting<Long> SEGMENT = Setting.size("segment", "64KiB", "1GiB", "64MiB",
            "The size of each file of the log. It must be at least four times `max-command`.")
            .powerOfTwo();
    public static final Setting<String> TRANSPORT = Setting.text("transport",
            "loopback or aeron-ipc or aeron-udp or tcp", "aeron-udp", "How the members talk to each"
                    + " other. Choose `tcp` if your network does not carry UDP. `aeron-ipc` works"
                    + " within one host, and `loopback` within one process.");
    static final Setting<String> LISTEN = new Setting<>(TRANSPORT_OPTION + ListenAddress.KEY,
            "host or host:port", null, "The local address on which this member listens. Set it if"
                    + " the address in its `member.N` line does not belong to its host, as behind"
                    + " NAT.", ListenAddress::parse);
    static final Setting<Integer> TCP_OFFSET = new Setting<>(TRANSPORT_OPTION + TcpSettings.OFFSET,
            "-65535 to 65535", null, "Opens a TCP port for clients on each member, at the port of"
                    + " its address plus this number. Use the same value on all members and"
                    + " clients. With `transport = tcp`, the members use that port too, and the"
                    + " default is " + TcpSettings.USUAL_OFFSET + ".", TcpSettings::offset);
    static final Setting<String> TCP_LISTEN = new Setting<>(TRANSPORT_OPTION + TcpSettings.LISTEN,
            "host or host:port", null, "The local address of this member's TCP port, if it differs"
                    + " from that of its other ports. `0.0.0.0` means all addresses of the host.",
            ListenAddress::parse);
    static final Setting<Integer> TCP_MAX_CLIENTS = new Setting<>(
            TRANSPORT_OPTION + TcpSettings.MAX_CLIENTS, "1 to 1048576",
            Integer.toString(TcpSettings.USUAL_MAX_CLIENTS), "How many TCP connections a member"
                    + " accepts from clients. It accepts fewer if it may not open that many files.",
            TcpSettings::maxClients);
    public static final Setting<List<String>> TCP_CONNECT = new Setting<>(
            TRANSPORT_OPTION + TcpSettings.CONNECT, "host:port, or several with commas", null,
            "For clients: the address of a tunnel, of a load balancer or of some members' TCP"
                    + " ports. The client reaches all members through it.", TcpSettings::entrances);
    static final Setting<String> CLIENT = Setting.text(TRANSPORT_OPTION + TcpSettings.CLIENT,
            "tcp or auto or the members' transport", null, "For clients: how they connect. `auto`"
                    + " tries TCP first, and then the members' transport. If the members have a TCP"
                    + " port, the default is `auto` on the command line and `tcp` in programs.");
    public static final Setting<Threading> THREADING = Setting.choice("threading",
            Threading.values(), Threading::label, "thread-per-node",
            "Whether the member runs on its own thread, or `inline` in a loop of your program.");
    public static final Setting<Idle> IDLE = Setting.choice("idle", Idle.values(), Idle::label,
            "backoff", "What the member's thread does while it has no work. With `spin`, every such"
                    + " thread needs a processor core of its own.");
    public static final Setting<Long> WINDOW = Setting.number("window", 1, 1 << 16, "256",
            "How many messages with entries the leader may send to a follower before it waits for"
                    + " an acknowledgement.").powerOfTwo();
    public static final Setting<Long> WINDOW_BYTES = Setting.size("window-bytes", "64KiB", "1GiB",
            "4MiB", "How many bytes of entries the leader may send to a follower before it waits"
                    + " for an acknowledgement.");
    public static final Setting<Long> MAX_UNCOMMITTED = Setting.number("max-uncommitted", 1,
            1 << 24, "65536",
            "How many entries a leader may hold that are not yet committed and applied.");
    public static final Setting<Long> MAX_COMMAND = Setting.size("max-command", "1B", "1MiB",
            "256KiB", "The size of the largest command that this member accepts.");
    public static final Setting<Long> MAX_REPLY = Setting.size("max-reply", "0B", "1MiB", null,
            "The size of the largest reply of the state machine. A command with a larger reply is"
                    + " executed, but its reply is dropped. A query with a larger reply is refused."
                    + " The default is `max-command`, and at least 1KiB.");
    public static final Setting<Long> MAX_STATE = Setting.size("max-state", "1KiB", "128GiB", null,
            "The memory that the store of `quorate node`, or another `GrowingStateMachine`, may"
                    + " use. Shards get equal parts of it. The default is half of the JVM's maximum"
                    + " heap.");
    public static final Setting<Optional<Long>> SNAPSHOT_ENTRIES = Setting.number(
            "snapshot.entries", 0, Long.MAX_VALUE, null, "Takes a snapshot when this many entries"
                    + " have been applied since the last one. `auto` means 1000000, but also waits"
                    + " until those entries amount to a quarter of the last snapshot's"
                    + " size.").orAuto();
    public static final Setting<Optional<Long>> SNAPSHOT_BYTES = Setting.size("snapshot.bytes",
            "0B", "1024GiB", null, "Takes a snapshot when entries of this total size have been"
                    + " applied since the last one. `auto` means the size of the last snapshot, and"
                    + " at least 64MiB. Members take turns: each begins at its own entry in the"
                    + " last quarter before an automatic limit.").orAuto();
    public static final Setting<Long> SNAPSHOT_INTERVAL = Setting.duration("snapshot.interval", "0",
            "24h", "0",
            "Takes a snapshot this long after the last one, if any entry has been applied since.");
    public static final Setting<Optional<Long>> SNAPSHOT_KEEP = Setting.number("snapshot.keep", 0,
            Long.MAX_VALUE, null, "How many entries stay in the log although a snapshot covers"
                    + " them. A follower that has missed only those can catch up without a"
                    + " snapshot. `auto` means 100000, or fewer if they would exceed both 32MiB and"
                    + " half the snapshot's size.").orAuto();
    public static final Setting<List<Long>> HOLD = new Setting<>("hold-entries",
            "indexes such as 1204 or 1204,1311", null, "Entries on which the state machine fails."
                    + " The member pauses before such an entry until you skip it with `quorate"
                    + " client FILE skip`. Write `1204+timers` if a timer failed at the entry. With"
                    + " shards, `3/1204` means entry 1204 of shard 3.",
            HeldEntry::parseAll);
    /** Prefix of the circuit breakers' keys. */
    public static final String BREAKER = "breaker.";
    public static final Setting<Long> IN_FLIGHT = Setting.size("breaker.in-flight", "0B", "1024GiB",
            "256MiB", "The limit for requests that this member has accepted and not yet answered."
                    + " Each counts with its size plus 48 bytes.");
    public static final Setting<Long> UNCOMMITTED = Setting.size("breaker.uncommitted", "0B",
            "1024GiB", "256MiB",
            "The limit for commands that a leader has appended but not yet committed.");
    public static final Setting<Long> BACKLOG = Setting.size("breaker.backlog", "0B", "1024GiB",
            "256MiB", "The limit for entries that a leader has committed but not yet applied.");
    public static final Setting<Long> TOTAL = Setting.size("breaker.total", "0B", "1024GiB",
            "512MiB", "The limit for the sum of the bytes that the three breakers above count.");
    public static final Setting<Long> HEAP = Setting.number("breaker.heap", 1, 100, "95",
            "The percentage of the maximum heap that may be in use, measured every 100 ms. Above"
                    + " it, commands and reads are refused. 100 turns this off.");
    public static final String FORWARD = "forward";
    public static final Setting<String> WRITES = Setting.choice("writes",
            new String[] {FORWARD, "redirect"}, String::valueOf, FORWARD, "What a follower does"
                    + " with a write. `forward` passes it to the leader and relays the answer."
                    + " `redirect` answers with the leader's address.");
    public static final Setting<Long> SESSIONS = Setting.number("session.max", 1, 1 << 24, "10000",
            "How many sessions may be open at the same time.");
    public static final Setting<Long> SESSION_TIMEOUT = Setting.duration("session.timeout", "100ms",
            "24h", "1min", "How long a client may be silent before its session ends.");
    public static final Setting<Long> SESSION_WINDOW = Setting.number("session.window", 1, 1 << 16,
            "1024", "How many commands of one session may be unanswered at the same time.");
    public static final Setting<Long> SESSION_REPLIES = Setting.size("session.replies", "1KiB",
            "1GiB", "64MiB", "The total size of the replies that all sessions keep in case a client"
                    + " repeats a command. Replies of up to 32 bytes do not count. A reply that"
                    + " does not fit is sent once, but cannot be sent again.");
    public static final Setting<Long> LOCKS_MAX_TIMEOUT = Setting.duration("locks.max-timeout",
            "100ms", "24h", "1min", "The longest timeout that a session with locks may have."
                    + " After a recovery or a restore, the cluster grants no lock for this long."
                    + " Use the same value on all members.");
    public static final Setting<Long> HEALTH_DISK = Setting.duration("health.disk", "0", "10min",
            null, "How long an entry may wait to become durable on this member's disk. The default"
                    + " is the longest election timeout.");
    public static final Setting<Long> HEALTH_PROBE = Setting.duration("health.probe", "0", "10min",
            "1s", "How often the member tests its disk by writing a small file, which it also syncs"
                    + " if `durability` is `fsync`. A test that takes longer than `health.disk`"
                    + " counts as exceeding that limit, even in an idle cluster.");
    public static final Setting<Long> HEALTH_APPLY = Setting.duration("health.apply", "0", "10min",
            null, "How long a committed entry may wait to be applied. The default is the longest"
                    + " election timeout.");
    public static final Setting<Long> HEALTH_LOOP = Setting.duration("health.loop", "0", "10min",
            null, "How late the member's main loop may run. The default is the shortest election"
                    + " timeout.");
    public static final Setting<Long> HEALTH_QUIET = Setting.duration("health.quiet", "1ms",
            "1h", null, "How long an unhealthy member must stay within its limits to be healthy"
                    + " again. This is also the shortest time between two transfers of leadership"
                    + " for bad health. It must exceed the shortest election timeout, and the"
                    + " default is 10 times the longest.");
    public static final Setting<Long> HEALTH_STAND_AFTER = Setting.number("health.stand-after", 1,
            1000, "3", "After how many election timeouts without a leader an unhealthy member"
                    + " starts an election anyway.");
    static final String STOP = "stop";
    static final Setting<String> DIVERGENCE = Setting.choice("health.divergence",
            new String[] {STOP, "alert"}, String::valueOf, STOP, "What this member does if its"
                    + " replies differ from those of the majority. With `stop` it no longer"
                    + " answers or leads. With `alert` it only reports that, which suits a service"
                    + " whose replies may differ.");

    public static final Setting<String> METRICS_ADDRESS = new Setting<>("metrics.address",
            "host:port", null, "The address at which `quorate node` serves /metrics, /live and"
                    + " /ready over HTTP, without a password. `0.0.0.0` means all addresses of the"
                    + " host. If you leave it out, nothing is served.", Settings::address);
    public static final Setting<Long> SEED = Setting.number("seed", Long.MIN_VALUE, Long.MAX_VALUE,
            null, "The seed for the member's random choices, such as its election timeouts. If you"
                    + " leave it out, the member picks a new seed at every start.");

    /** Each has a row in docs/reference/settings.md. */
    public static final List<Setting<?>> ALL = List.of(
            CLUSTER_ID, MEMBER_ID, MEMBERS, PRIORITIES, DIRECTORY, BOOTSTRAP, JOIN, REPAIR, SHARDS,
            HEARTBEAT, ELECTION_TIMEOUT, DETECTOR, LINK, LINK_UNSHARE, CHECK_INTERVAL,
            CHECK_TIMEOUT, CHECK_RETRIES, PHI_THRESHOLD, PHI_PAUSE, RTT_LOSSES, ELECTION,
            ELECTION_INITIAL, ELECTION_BACK_OFF, ELECTION_MAX, ELECTION_DURATION, PROMISE, LEASE,
            TRUST_CLOCK, STALENESS, PREFERENCE_HOLD, STORAGE, DURABILITY, SEGMENT, TRANSPORT,
            LISTEN, TCP_OFFSET, TCP_LISTEN, TCP_MAX_CLIENTS, TCP_CONNECT, CLIENT,
            SecuritySettings.MODE, SecuritySettings.CLIENTS, SecuritySettings.KEY,
            SecuritySettings.KEYS, THREADING, IDLE, WINDOW, WINDOW_BYTES, MAX_UNCOMMITTED,
            MAX_COMMAND, MAX_REPLY, MAX_STATE, IN_FLIGHT, UNCOMMITTED, BACKLOG, TOTAL, HEAP, WRITES,
            SESSIONS, SESSION_TIMEOUT, SESSION_WINDOW, SESSION_REPLIES, LOCKS_MAX_TIMEOUT,
            SNAPSHOT_ENTRIES, SNAPSHOT_BYTES, SNAPSHOT_INTERVAL, SNAPSHOT_KEEP, HOLD, HEALTH_DISK,
            HEALTH_PROBE, HEALTH_APPLY, HEALTH_LOOP, HEALTH_QUIET, HEALTH_STAND_AFTER,
            DIVERGENCE, METRICS_ADDRESS, SEED);

    private Settings() {
    }

    /** Refuses options of TCP that are wrong, or would have no effect. */
    static void checkTcp(final String transport, final Map<String, String> options,
            final String link) {
        final boolean isTcp = transport.equals(TcpSettings.TRANSPORT);
        final String client = options.getOrDefault(TcpSettings.CLIENT, transport);
        if (!List.of(transport, TcpSettings.TRANSPORT, TcpSettings.AUTO).contains(client)) {
            throw new ConfigException(CLIENT.key() + " = " + client + " must be tcp, auto or the"
                    + " members' transport, which is " + transport);
        }
        for (final String key : options.keySet()) {
            if (key.startsWith("tcp.") && !isTcp && find(TRANSPORT_OPTION + key).isEmpty()) {
                throw new ConfigException(TRANSPORT_OPTION + key + " is not a known key; "
                        + remedy(TRANSPORT_OPTION + key));
            }
            if (!isTcp && !TcpSettings.isOffered(options) && TcpSettings.isKey(key)
                    && !(key.equals(TcpSettings.CLIENT) && client.equals(transport))) {
                throw new ConfigException(TRANSPORT_OPTION + key + " needs a TCP port; add "
                        + TCP_OFFSET.key() + " = " + TcpSettings.USUAL_OFFSET);
            }
        }
        if (options.containsKey(TcpSettings.OFFSET) && !link.equals(NodeConfig.Wire.NO_LINK)
                && TCP_OFFSET.parse(options.get(TcpSettings.OFFSET)) == 0) {
            throw new ConfigException(TCP_OFFSET.key() + " = 0 selects the port that detector.link"
                    + " = tcp uses; choose another offset, or set detector.link = none");
        }
    }

    private static String address(final String text) {
        Address.parse(text);
        return text;
    }

    /** A range of durations, in nanoseconds. */
    public record Range(long minNs, long maxNs) {
        private static final long LIMIT_NS = Units.parseDuration("10min");

        static Range parse(final String text) {
            final String[] ends = text.split("\\.\\.", 2);
            final Function<String, Long> end = part -> Units.parseDuration(part.trim());
            final Range range = new Range(end.apply(ends[0]), end.apply(ends[ends.length - 1]));
            if (range.minNs <= 0 || range.maxNs < range.minNs || range.maxNs > LIMIT_NS) {
                throw new IllegalArgumentException(
                        "must be MIN..MAX, more than 0, at most 10min, such as 500ms..1s");
            }
            return range;
        }

        @Override
        public String toString() {
            return Units.duration(minNs) + ".." + Units.duration(maxNs);
        }
    }

    /** Throws unless the key exists; the message names the most similar key. */
    public static void requireKnown(final String key) {
        if (!isKnown(key)) {
            throw new ConfigException(key + " is not a known key; " + remedy(key));
        }
        if (MEMBERS.hasKey(key) || PRIORITIES.hasKey(key)) {
            var _ = memberOf(key);
        }
    }

    /** Returns whether a file may have that key. */
    public static boolean isKnown(final String key) {
        return key.startsWith(TRANSPORT_OPTION) || find(key).isPresent();
    }

    private static Optional<Setting<?>> find(final String key) {
        return ALL.stream().filter(setting -> setting.hasKey(key)).findFirst();
    }

    /** Returns the N of {@code member.N} or {@code priority.N}. */
    static int memberOf(final String key) {
        final String digits = key.substring(key.indexOf('.') + 1);
        if (!digits.matches("[1-9]\\d{0,9}") || Long.parseLong(digits) > Integer.MAX_VALUE) {
            throw new ConfigException(key + " does not end in a valid id; write a number from "
                    + MEMBER_ID.range() + ", without leading zeros");
        }
        return Integer.parseInt(digits);
    }

    /** Whether the value of that key names a file or a directory. */
    static boolean isPath(final String key) {
        return key.matches("directory|security\\.keys?|transport\\..*dir(ectory)?");
    }

    /** Throws if the text is outside the range of the setting with that key. */
    public static void check(final String key, final String text) {
        find(key).ifPresent(setting -> setting.named(key).parse(text));
    }

    private static String remedy(final String key) {
        final String nearest = TypoSuggestion.to(key, ALL.stream().map(Setting::key).toList());
        return TypoSuggestion.slips(key.toLowerCase(Locale.ROOT), nearest)
                <= Math.max(2, key.length() / 2) ? "did you mean " + nearest + "?"
                        : "remove it, or see docs/reference/settings.md for the valid keys";
    }
}
