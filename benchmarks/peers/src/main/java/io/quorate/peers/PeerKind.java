package io.quorate.peers;

import io.quorate.peers.adapter.ElectionTiming;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.peers.aeron.AeronClusterPeer;
import io.quorate.peers.aeron.AeronMultiProcessPeer;
import io.quorate.peers.etcd.EtcdPeer;
import io.quorate.peers.jraft.JRaftMultiProcessPeer;
import io.quorate.peers.jraft.SofaJRaftPeer;
import io.quorate.peers.microraft.MicroRaftPeer;
import io.quorate.peers.quorate.QuorateInProcess;
import io.quorate.peers.quorate.QuorateMultiProcessPeer;
import io.quorate.peers.quorate.QuorateOverNetwork;
import io.quorate.peers.quorate.QuorateVariant;
import io.quorate.peers.ratis.RatisMultiProcessPeer;
import io.quorate.peers.ratis.RatisPeer;
import io.quorate.peers.ratis.RatisSettings;
import io.quorate.peers.zookeeper.ZooKeeperMultiProcessPeer;
import io.quorate.peers.zookeeper.ZooKeeperPeer;
import io.quorate.port.Durability;
import io.quorate.results.run.PeerSeries;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A system that is compared: how it is called, what it offers, and how it is started. */
public final class PeerKind implements Comparable<PeerKind> {
    /** Quorate and its client. */
    public static final PeerKind QUORATE =
            new PeerKind(0, "quorate", Way.NETWORK, PeerKind::noHindrance,
                    new ElectionTiming(10, 50), QuorateOverNetwork::new);
    /** Aeron Cluster and its client. */
    public static final PeerKind AERON_CLUSTER =
            new PeerKind(1, "aeron-cluster", Way.NETWORK,
                    onDisk("its archive cannot keep the log only in memory"),
                    new ElectionTiming(10, 200),
                    AeronClusterPeer.LAYOUTS, AeronClusterPeer::new);
    /** Apache ZooKeeper and its client. */
    public static final PeerKind ZOOKEEPER =
            new PeerKind(2, "zookeeper", Way.NETWORK, onDisk("it always keeps a log on a disk"),
                    new ElectionTiming(20, 200), ZooKeeperPeer::new);
    /** etcd, as processes, and a client of ours. */
    public static final PeerKind ETCD =
            new PeerKind(3, "etcd", Way.DEPLOYED, PeerKind::hindranceOfEtcd,
                    new ElectionTiming(10, 50), EtcdPeer::new);
    /** Apache Ratis and its client. */
    public static final PeerKind RATIS =
            new PeerKind(4, "ratis", Way.NETWORK, PeerKind::noHindrance,
                    new ElectionTiming(25, 50), RatisSettings.LAYOUTS, RatisPeer::new);
    /** Quorate, submitted to at the leader. */
    public static final PeerKind QUORATE_IN_PROCESS =
            new PeerKind(5, "quorate-in-process", Way.IN_PROCESS, PeerKind::noHindrance,
                    new ElectionTiming(10, 50), QuorateInProcess::new);
    /** SOFAJRaft, submitted to at the leader. */
    public static final PeerKind SOFAJRAFT =
            new PeerKind(6, "sofajraft", Way.IN_PROCESS, onDisk("it always keeps a log on a disk"),
                    new ElectionTiming(10, 100), SofaJRaftPeer::new);
    /** MicroRaft, submitted to at the leader. */
    public static final PeerKind MICRORAFT =
            new PeerKind(7, "microraft", Way.IN_PROCESS,
                    durability -> durability == Durability.MEMORY ? "" : "it is measured only in"
                            + " memory, because its disk storage is an add-on",
                    new ElectionTiming(1_000, 1_000), MicroRaftPeer::new);
    /** Quorate, a process for each node, and its client. */
    public static final PeerKind QUORATE_DEPLOYED = of(QuorateVariant.DEFAULT);
    /** Aeron Cluster, a process for each member, and its client. */
    public static final PeerKind AERON_CLUSTER_DEPLOYED =
            new PeerKind(9, "aeron-cluster-deployed", Way.DEPLOYED,
                    onDisk("its archive cannot keep the log only in memory"),
                    new ElectionTiming(10, 200),
                    AeronMultiProcessPeer.LAYOUTS, AeronMultiProcessPeer::new);
    /** ZooKeeper, a process for each server, and its client. */
    public static final PeerKind ZOOKEEPER_DEPLOYED =
            new PeerKind(12, "zookeeper-deployed", Way.DEPLOYED,
                    onDisk("it always keeps a log on a disk"), new ElectionTiming(20, 200),
                    List.of(PeerSeries.ONLY_LAYOUT), ZooKeeperMultiProcessPeer::new);
    /** Apache Ratis, a process for each server, and its client. */
    public static final PeerKind RATIS_DEPLOYED =
            new PeerKind(13, "ratis-deployed", Way.DEPLOYED,
                    onDisk("its nodes keep a log on a disk"), new ElectionTiming(50, 100),
                    RatisSettings.LAYOUTS, RatisMultiProcessPeer::new);
    /** SOFAJRaft, a process for each member, and a client over its RPC. */
    public static final PeerKind SOFAJRAFT_DEPLOYED =
            new PeerKind(14, "sofajraft-deployed", Way.DEPLOYED,
                    onDisk("it always keeps a log on a disk"), new ElectionTiming(10, 100),
                    JRaftMultiProcessPeer::new);

    /** Deployed Quorate and its variants, which are measured only if they are named. */
    static final List<PeerKind> QUORATE_VARIANTS =
            Stream.of(QuorateVariant.values()).map(PeerKind::of).toList();

    private static final List<PeerKind> ALL = List.of(QUORATE, AERON_CLUSTER, ZOOKEEPER, ETCD,
            RATIS, QUORATE_IN_PROCESS, SOFAJRAFT, MICRORAFT, QUORATE_DEPLOYED,
            AERON_CLUSTER_DEPLOYED, ZOOKEEPER_DEPLOYED, RATIS_DEPLOYED, SOFAJRAFT_DEPLOYED);

    /** How commands reach the leader; only what has the same way is alike. */
    public enum Way {
        /** From a client over the network: four legs a command. */
        NETWORK("network"),
        /** From within the leader's process: two legs a command, or none. */
        IN_PROCESS("in process"),
        /** From a client over the network to nodes that are processes of their own. */
        DEPLOYED("deployed");

        private final String label;

        Way(final String label) {
            this.label = label;
        }

        /** The name to show in a table. */
        public String label() {
            return label;
        }
    }

    private final int place;                             // in tables
    private final String label;
    private final Way way;
    private final Function<Durability, String> hindrance;
    private final ElectionTiming lowest;
    private final List<String> layouts;
    private final BiFunction<PeerSetup, String, PeerCluster> starter;

    /** A peer with one layout. */
    private PeerKind(final int place, final String label, final Way way,
            final Function<Durability, String> hindrance, final ElectionTiming lowest,
            final Function<PeerSetup, PeerCluster> starter) {
        this(place, label, way, hindrance, lowest, List.of(PeerSeries.ONLY_LAYOUT),
                (config, layout) -> starter.apply(config));
    }

    private PeerKind(final int place, final String label, final Way way,
            final Function<Durability, String> hindrance, final ElectionTiming lowest,
            final List<String> layouts, final BiFunction<PeerSetup, String, PeerCluster> starter) {
        this.place = place;
        this.label = label;
        this.way = way;
        this.hindrance = hindrance;
        this.lowest = lowest;
        this.layouts = layouts;
        this.starter = starter;
    }

    /** Describes a variant of deployed Quorate. */
    static PeerKind of(final QuorateVariant variant) {
        return new PeerKind(8, variant.label(), Way.DEPLOYED,
                durability -> durability == Durability.MEMORY ? "its nodes keep a log on a disk"
                        : variant.hindrance(),
                new ElectionTiming(10, 50), config -> new QuorateMultiProcessPeer(config, variant));
    }

    /** Describes a system that is not part of Quorate; tables list it after the others. */
    static PeerKind external(final String label, final Way way,
            final Function<Durability, String> hindrance, final ElectionTiming lowest,
            final Function<PeerSetup, PeerCluster> starter) {
        return new PeerKind(Integer.MAX_VALUE, label, way, hindrance, lowest, starter);
    }

    /** Describes a system of processes that is no {@link PeerCluster} and has no elections. */
    static PeerKind startedByBenchmark(final String label,
            final Function<Durability, String> hindrance) {
        return external(label, Way.DEPLOYED, hindrance, QUORATE.lowest, config -> {
            throw new UnsupportedOperationException(label + " is started by its benchmark");
        });
    }

    private static String noHindrance(final Durability durability) {
        return "";
    }

    private static Function<Durability, String> onDisk(final String otherwise) {
        return durability -> durability == Durability.MEMORY ? otherwise : "";
    }

    private static String hindranceOfEtcd(final Durability durability) {
        if (durability == Durability.MEMORY) {
            return "it always keeps a log on a disk";
        }
        return PeerHosts.machines().stream().filter(host -> !EtcdPeer.isInstalled(host)).findFirst()
                .map(host -> "there is no etcd on the PATH"
                        + (host.isThisMachine() ? "" : " of " + host.address())
                        + "; install it (on Debian: apt-get install etcd-server)").orElse("");
    }

    /** The systems that come with Quorate, in the order of the table. */
    public static PeerKind[] values() {
        return ALL.toArray(new PeerKind[0]);
    }

    /** Returns the system's name on the command line and in tables. */
    public String label() {
        return label;
    }

    /** Returns how commands reach the system. */
    public Way way() {
        return way;
    }

    /**
     * The shortest timing at which the system still works; its adapter gives the reasons.
     */
    ElectionTiming lowest() {
        return lowest;
    }

    /** The variant of Quorate to compare with: the one whose client connects in the same way. */
    public PeerKind measure() {
        return switch (way) {
            case NETWORK -> QUORATE;
            case IN_PROCESS -> QUORATE_IN_PROCESS;
            case DEPLOYED -> QUORATE_DEPLOYED;
        };
    }

    /**
     * Returns the names of the system's layouts, which are arrangements of threads, media drivers
     * and batch sizes. Commits are measured in all layouts, failovers only in the first.
     */
    List<String> layouts() {
        return layouts;
    }

    /** Returns the layouts that can be the fastest with so many commands outstanding. */
    List<String> layouts(final int window) {
        return layouts.equals(RatisSettings.LAYOUTS) ? RatisSettings.layouts(window) : layouts;
    }

    /** Returns how the client's JVM differs; the default for all but Quorate's variants. */
    QuorateVariant variant() {
        return Stream.of(QuorateVariant.values()).filter(variant -> variant.label().equals(label))
                .findFirst().orElse(QuorateVariant.DEFAULT);
    }

    /** The folders of jars that precede the suite's on the class path of the system's processes. */
    List<Path> jars() {
        return equals(AERON_CLUSTER) || equals(AERON_CLUSTER_DEPLOYED)
                ? List.of(AeronClusterPeer.jars()) : List.of();
    }

    /** The folders of jars that the system runs besides the suite's. */
    List<Path> code() {
        return Stream.concat(jars().stream(), variant().code().stream()).toList();
    }

    /** Says who runs the system's Aeron media drivers under load, for the record of a run. */
    String driverThreading(final Durability durability) {
        if (equals(QUORATE) || equals(QUORATE_IN_PROCESS)) {
            return durability == Durability.FSYNC ? "invoker" : "shared";
        }
        if (equals(AERON_CLUSTER) || equals(AERON_CLUSTER_DEPLOYED)) {
            return "by-layout";
        }
        if (equals(of(QuorateVariant.DRIVER_THREAD))) {
            return "shared";
        }
        return QUORATE_VARIANTS.contains(this) ? "invoker" : "none";
    }

    /** Returns whether the system's nodes can run on the hosts of {@code --hosts}. */
    boolean runsOnOtherMachines() {
        return way == Way.DEPLOYED && builtIn(label).isPresent() && variant().wrapper().isEmpty()
                && variant() != QuorateVariant.RELEASED;
    }

    /** Returns whether the system has a process for each node, and uses only TCP. */
    boolean isDeployedOverTcp() {
        return List.of(ETCD, ZOOKEEPER_DEPLOYED, RATIS_DEPLOYED, SOFAJRAFT_DEPLOYED).contains(this);
    }

    /** Whether there is more than one layout. */
    boolean hasLayouts() {
        return layouts.size() > 1;
    }

    /** Starts three nodes of the system; returns when one leads and the client is connected. */
    public PeerCluster start(final PeerSetup config) {
        return start(config, layouts.get(0));
    }

    /** Starts the system in the layout of that name. */
    PeerCluster start(final PeerSetup config, final String layout) {
        return starter.apply(config, layout);
    }

    /** The cheapest durability that this system supports, preferring one with a log on disk. */
    Durability easiest() {
        return Stream.of(Durability.PAGE_CACHE, Durability.FSYNC, Durability.MEMORY)
                .filter(durability -> equals(ETCD) ? durability != Durability.MEMORY
                        : hindrance(durability).isEmpty())
                .findFirst().orElseThrow();
    }

    /** Why the system cannot be measured with that durability on this machine; empty if it can. */
    public String hindrance(final Durability durability) {
        return hindrance.apply(durability);
    }

    /**
     * The peer of that name.
     *
     * @throws IllegalArgumentException if there is none; the message lists the valid names
     */
    public static PeerKind of(final String label) {
        return named().filter(kind -> kind.label.equals(label)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no peer '" + label
                        + "'; choose from " + labels()));
    }

    /** Finds a system that comes with Quorate. */
    static Optional<PeerKind> builtIn(final String label) {
        return named().filter(kind -> kind.label.equals(label)).findFirst();
    }

    /** All names, in the order of the table. */
    public static String labels() {
        return named().map(PeerKind::label).collect(Collectors.joining(", "));
    }

    private static Stream<PeerKind> named() {
        return Stream.concat(ALL.stream(), QUORATE_VARIANTS.stream()).distinct().sorted();
    }

    @Override
    public int compareTo(final PeerKind other) {
        return place != other.place ? Integer.compare(place, other.place)
                : label.compareTo(other.label);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof PeerKind kind && compareTo(kind) == 0;
    }

    @Override
    public int hashCode() {
        return label.hashCode();
    }

    @Override
    public String toString() {
        return label;
    }
}
