package io.quorate.benchmarks.process;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.input.SettingsInForce;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.results.Links;
import io.quorate.results.network.Network;
import io.quorate.security.KeyList;
import io.quorate.security.OwnKey;
import io.quorate.security.Right;
import io.quorate.security.TrustedKey;
import io.quorate.server.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a {@link ProcessCluster}: its members, the keys of their files and of their clients'
 * file, and their JVMs. Keys are those of docs/reference/settings.md; a later value replaces an
 * earlier.
 */
public final class ProcessClusterPlan {
    /** Clients use the transport of the members. */
    public static final String SAME = "same";
    private static final int CLIENTS_BY_DEFAULT = 5_000;     // half of session.max
    private static final long SMALL_HEAP = 128 << 20;    // what a node is given at least
    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    Predicate<Fault> isPlanned = fault -> false;
    Links links = Links.LOOPBACK;
    Network network = Network.NONE;
    long seed;                                           // of the network's jitter and loss
    Path directory;                                      // null for a temporary one
    Duration timeout = Duration.ofMinutes(3);            // a busy host needs more than one

    private final int voters;
    private final Map<String, String> common =
            new TreeMap<>(Map.of("cluster.id", "1", "security", "off"));
    private final List<String> flags = new ArrayList<>();
    private int observers;
    private long touchedBytes;
    private boolean hasSmallHeap = true;
    private Path keys;                                   // their directory; null without keys
    private boolean hasKeys;
    private String clientTransport;                      // null if the other keys decide
    private Function<Host, List<String>> launcher;       // null for this JVM's class path

    /** A cluster of so many voters, with ids from 1 and a node's default settings. */
    public ProcessClusterPlan(final int voters) {
        this.voters = voters;
    }

    /**
     * A cluster with the settings of {@code examples/cluster-N.properties}. Its clients use the
     * members' transport, unless {@link #clientTransport} chooses another.
     */
    public static ProcessClusterPlan ofExamples(final int voters) {
        final ProcessClusterPlan plan = new ProcessClusterPlan(voters).clientTransport(SAME);
        SettingsInForce.defaults("heartbeat|election-timeout|detector.link").forEach(plan::set);
        return plan.set("transport.tcp.port-offset", "1000");
    }

    /** Sets the members' transport. Call it last, as it drops the options of the other one. */
    public ProcessClusterPlan transport(final String name) {
        if (name.equals(TcpSettings.TRANSPORT)) {
            common.keySet().removeIf(key -> key.startsWith("transport.aeron."));
        }
        return set("transport", name);
    }

    /** Lets clients connect by {@code tcp}, or by the {@link #SAME} transport as the members. */
    public ProcessClusterPlan clientTransport(final String name) {
        clientTransport = name;
        return this;
    }

    /** Raises the limits of sessions and connections if that many further clients need it. */
    public ProcessClusterPlan roomFor(final int clients) {
        final String enough = Integer.toString(2 * clients);
        return clients <= CLIENTS_BY_DEFAULT ? this
                : set("session.max", enough).set("transport." + TcpSettings.MAX_CLIENTS, enough);
    }

    /** Sets the number of observers, whose ids follow those of the voters. */
    public ProcessClusterPlan observers(final int count) {
        observers = count;
        return this;
    }

    /** Sets a key in the files of all members and of the clients. */
    public ProcessClusterPlan set(final String key, final String value) {
        common.put(key, value);
        return this;
    }

    /** Sets these keys, and makes the keys for {@code security}. Call it last. */
    public ProcessClusterPlan settings(final Map<String, String> settings) {
        common.putAll(settings);
        clientTransport = settings.getOrDefault("transport.client", clientTransport);
        common.remove("transport.client");
        security(settings.getOrDefault("security", "off"));
        if (!hasKeys) {
            common.remove("security.clients");
        }
        return settings.containsKey("transport") ? transport(settings.get("transport")) : this;
    }

    /** Puts the members on these links, and sets the datagram length of members and clients. */
    public ProcessClusterPlan links(final Links chosen) {
        links = chosen;
        return set("transport.aeron.mtu", chosen.datagramBytes() + "B");
    }

    /**
     * Puts a network between the members, and between them and the clients of
     * {@link ProcessCluster}. It needs loopback or test hosts.
     *
     * @param draws returns the seed of jitter and loss; it is not called without a network
     */
    public ProcessClusterPlan network(final Network between, final LongSupplier draws) {
        network = between;
        seed = between.isNone() ? 0 : draws.getAsLong();
        return this;
    }

    /** Sets {@code security}. Unless that is off, members and clients get new keys. */
    public ProcessClusterPlan security(final String mode) {
        hasKeys = !mode.equals("off");
        return set("security", mode);
    }

    /** Makes each member touch that many bytes of its heap as it starts; 0 turns that off. */
    public ProcessClusterPlan touchedHeap(final long bytes) {
        touchedBytes = bytes;
        return this;
    }

    /** Leaves heap and collector to the JVM, as users do; otherwise the heap is small. */
    public ProcessClusterPlan defaultHeap() {
        hasSmallHeap = false;
        return this;
    }

    /** Adds flags to the members' JVMs; they override conflicting default flags. */
    public ProcessClusterPlan jvm(final List<String> more) {
        flags.addAll(more);
        return this;
    }

    /**
     * Starts members with the {@code command} of their host and its JVM flags, as users do, instead
     * of with this JVM's.
     */
    public ProcessClusterPlan launcher(final Function<Host, List<String>> command) {
        launcher = command;
        return this;
    }

    /**
     * Names the faults that will be injected. Those of links need a relay between the members, a
     * clock step needs libfaketime, and a transfer needs a client that is connected before.
     */
    public ProcessClusterPlan faults(final Predicate<Fault> planned) {
        isPlanned = planned;
        return this;
    }

    /**
     * Keeps all files in an existing directory, which is not deleted. The default is a temporary
     * one.
     */
    public ProcessClusterPlan in(final Path existing) {
        directory = existing;
        return this;
    }

    /** Sets how long the cluster waits for a condition. */
    public ProcessClusterPlan timeout(final Duration longest) {
        timeout = longest;
        return this;
    }

    /** Stores new keys for the members and an administrator (0), if {@link #security} asks. */
    void writeKeys(final Path parent) {
        if (hasKeys) {
            keys = parent.toAbsolutePath();
            KeyList list = KeyList.EMPTY;
            for (int id = 0; id <= members(); id++) {
                final OwnKey key = OwnKey.generate();
                key.store(keyFile(id));
                list = list.with(id == 0 ? TrustedKey.client(key.publicKey(), "client", Right.ADMIN)
                        : TrustedKey.member(key.publicKey(), "member" + id, id));
            }
            DirectoryTree.write(keys.resolve("keys"), list.toString());
        }
    }

    private Path keyFile(final int id) {
        return keys.resolve(id == 0 ? "client.key" : "member" + id + ".key");
    }

    /** Returns a path as the value of a key. */
    static String quoted(final Path path) {
        return "\"" + path.toString().replaceAll("[\\\\$]", "\\\\$0") + "\"";
    }

    Host host(final int id) {
        return Host.ofMember(links, id);
    }

    int members() {
        return voters + observers;
    }

    int shards() {
        return Integer.parseInt(common.getOrDefault("shards", "1"));
    }

    /**
     * Returns the text of a member's settings file, except for the directory setting.
     *
     * @param beginning how an empty directory begins: {@code bootstrap} or {@code join}
     */
    String memberFile(final int id, final String beginning, final IntFunction<String> addresses) {
        return text(id, Map.of("member.id", Integer.toString(id), beginning, "true"), addresses);
    }

    /** The text of the clients' file. */
    String clientFile(final IntFunction<String> addresses) {
        return text(0, clientTransport == null ? Map.of() : Map.of("transport.client",
                clientTransport.equals(SAME) ? common.getOrDefault("transport", "aeron-udp")
                        : clientTransport), addresses);
    }

    private String text(final int id, final Map<String, String> more,
            final IntFunction<String> addresses) {
        final Map<String, String> all = new TreeMap<>(more);
        for (int member = 1; member <= members(); member++) {
            all.put("member." + member,
                    addresses.apply(member) + (member > voters ? " observer" : ""));
        }
        all.putAll(common);
        if (hasKeys) {
            final Host host = id == 0 ? Host.LOOPBACK : host(id);
            all.put("security.keys", quoted(host.copyOf(keys.resolve("keys"))));
            all.put("security.key", quoted(host.copyOf(keyFile(id))));
        }
        return all.entrySet().stream().map(key -> key.getKey() + " = " + key.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** The flags of a member's JVM; of two that contradict each other, the last counts. */
    List<String> flags(final Host host) {
        final List<String> all = new ArrayList<>();
        if (hasSmallHeap) {
            if (flags.stream().noneMatch(flag -> flag.matches("-XX:\\+Use\\w+GC"))) {
                all.add("-XX:+UseSerialGC");
            }
            all.add("-Xmx" + Math.max(SMALL_HEAP, touchedBytes));
        }
        if (touchedBytes > 0) {
            all.addAll(List.of("-Xms" + touchedBytes, "-XX:+AlwaysPreTouch"));
        }
        all.addAll(hugePageFlags(host));
        all.addAll(flags);
        return all;
    }

    /** The flags that a launcher must find in its environment; none without a launcher. */
    List<String> flagsForLauncher() {
        return launcher == null ? List.of() : flags;
    }

    /** The command line of the member with that file of settings. */
    List<String> command(final Host host, final List<String> jvmFlags, final Path file) {
        final List<String> words = List.of("node", file.toString());
        return launcher == null ? host.java(jvmFlags, Main.class, words)
                : Stream.concat(launcher.apply(host).stream(), words.stream()).toList();
    }

    /**
     * Returns whether this host offers transparent huge pages. With them the kernel frees a killed
     * process sooner.
     */
    private static boolean hasHugePages() {
        try {
            return !Files.readString(HUGE_PAGES).contains("[never]");
        } catch (final IOException anotherSystem) {
            return false;
        }
    }

    /** The flag for huge pages, if that host has them. Only JVMs for Linux know it. */
    public static List<String> hugePageFlags(final Host host) {
        return host.call(ProcessClusterPlan::hasHugePages) ? List.of("-XX:+UseTransparentHugePages")
                : List.of();
    }

    /** Describes the special settings of the members' JVMs, as text to append to a label. */
    String describeJvm() {
        return (touchedBytes == 0 ? "" : ", with " + (touchedBytes >> 20)
                + " MiB of heap pre-touched in each")
                + (flags.isEmpty() ? "" : ", " + String.join(" ", flags));
    }
}
