package io.quorate.client;

import io.quorate.JvmFlags;
import io.quorate.client.MemberListPoller.Learning;
import io.quorate.internal.node.config.Adapters;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.internal.text.LoggingPreloader;
import io.quorate.node.ClientConfig;
import io.quorate.node.ConfigException;
import io.quorate.node.Link;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.port.ClientTransport;
import io.quorate.port.Liveness;
import io.quorate.port.LivenessFactory;
import io.quorate.port.TransportFactory;
import io.quorate.security.Keyring;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/** Sets up a {@link QuorateClient} and connects it. For one thread at a time. */
public final class ClientBuilder {
    private final long clusterId;
    private final Map<Integer, String> members = new TreeMap<>();
    private final Map<String, String> options = new HashMap<>();
    private String transport = "aeron-udp";
    private TransportFactory transports;         // null: found by the name
    private String chosenTransport;              // null: the options decide
    private String link;                         // null: that of the members, unless it uses TCP
    private String linkOfMembers = NodeConfig.Wire.NO_LINK;
    private LivenessFactory links;               // null: found by the name
    private Keyring keyring = Keyring.OFF;
    private NanoClock ownClock = SystemNanoClock.INSTANCE;
    private int window = 256;
    private Duration callTimeout = Duration.ofSeconds(30);
    private Duration responseTimeout = Duration.ofSeconds(1);
    private Duration pause = Duration.ofMillis(10);
    private Duration deadTimeoutMin = Duration.ofMinutes(1);
    private Duration deadTimeoutMax = Duration.ofMinutes(30);
    private boolean retriesOverload = true;
    private boolean isLearning = true;
    private boolean isInline;
    private CommandListener listener;            // null: none
    private Executor callbacks = Runnable::run;

    ClientBuilder(final long clusterId) {
        this.clusterId = clusterId;
    }

    static ClientBuilder of(final ClientConfig config) {
        if (config.shards() != 1) {
            throw new ConfigException("shards = " + config.shards() + " spreads the keys over"
                    + " several Raft groups; connect with ShardedClient");
        }
        final ClientBuilder builder = new ClientBuilder(config.clusterId())
                .security(config.keyring());
        builder.linkOfMembers = config.link();
        builder.transport = config.transport();
        config.members().forEach(member -> builder.member(member.id(), member.address()));
        config.options().forEach(builder::option);
        return builder;
    }

    /** Adds a member; the address may be empty where the transport needs none. */
    public ClientBuilder member(final int id, final String address) {
        members.put(id, address);
        return this;
    }

    /**
     * Restricts the client to the members and addresses added here. By default it learns of new and
     * moved members from any member that answers. Use it for the status or local reads of one
     * member, or where the log's addresses cannot be reached.
     */
    public ClientBuilder onlyListedMembers() {
        isLearning = false;
        return this;
    }

    /**
     * Connects by TCP to these addresses instead of the members' own: to a tunnel, a balancer, or
     * the TCP ports of some members. The client reaches all members through them, and needs no
     * {@link #member}.
     *
     * @param addresses {@code host:port}; they are tried in turn
     */
    public ClientBuilder via(final String... addresses) {
        return option(TcpSettings.CONNECT, String.join(",", addresses));
    }

    /**
     * Sets the transport: {@code tcp}, {@code aeron-udp}, {@code aeron-ipc} or {@code loopback}.
     * The default is {@code tcp} if an option names a TCP port, and else {@code aeron-udp}.
     */
    public ClientBuilder transport(final String name) {
        transport = name;
        chosenTransport = name;
        return this;
    }

    /** Sets the transport and the factory that creates it, for example to share a media driver. */
    public ClientBuilder transport(final String name, final TransportFactory factory) {
        transport = name;
        transports = factory;
        return this;
    }

    /** Sets an option of the transport, by its key without {@code transport.}. */
    public ClientBuilder option(final String key, final String value) {
        options.put(key, value);
        return this;
    }

    /**
     * Sets how the client notices that a member's process has ended. Use the members'
     * {@code detector.link}; the default is {@code none}. With {@code tcp} the client switches
     * members as soon as the process ends. It leaves a member that hangs or is cut off after
     * {@link #responseTimeout}.
     */
    public ClientBuilder link(final String name) {
        link = name;
        return this;
    }

    /** Sets how the client notices that a member's process has ended. */
    public ClientBuilder link(final Link kind) {
        return link(kind.label());
    }

    /**
     * Watches the members' processes with links from {@code factory}, which several clients may
     * share.
     */
    public ClientBuilder link(final LivenessFactory factory) {
        links = factory;
        return this;
    }

    /** Sets the client's key and the list of the members' keys; by default there are none. */
    public ClientBuilder security(final Keyring keys) {
        keyring = keys;
        return this;
    }

    /**
     * Sets how many commands may be unanswered; 256 by default, at most the cluster's limit. As
     * many reads may be unanswered, and at least 1,024, but fewer while their replies are long.
     */
    public ClientBuilder window(final int commands) {
        window = commands;
        return this;
    }

    /** The time after which a call fails; 30 s by default. */
    public ClientBuilder callTimeout(final Duration timeout) {
        callTimeout = timeout;
        return this;
    }

    /**
     * Sets how long the client waits for a reply before it asks another member; 1 s by default. It
     * must exceed the network time of the longest command and reply, as only a complete reply
     * counts. Commands are then repeated only once the cluster has answered a short request that
     * was sent behind them. A failover does not wait for this timeout, because members tell their
     * clients of a new leader.
     *
     * <p>Reads are repeated at once. A TCP client is more patient with a long reply, and waits as
     * long as its bytes keep arriving.
     */
    public ClientBuilder responseTimeout(final Duration timeout) {
        responseTimeout = timeout;
        return this;
    }

    /**
     * Sets the delay before a retry while there is no leader or the leader is overloaded; 10 ms by
     * default. Without a leader, the first 16 retries wait only 1/16 of it, as most elections are
     * short; that is not needed with members that tell of their new leader, which ends the delay.
     */
    public ClientBuilder pause(final Duration duration) {
        pause = duration;
        return this;
    }

    /**
     * Sets how long the client avoids a failed member: {@code min} after the first failure,
     * {@code max} at most; 1 and 30 minutes by default. Each failure in a row multiplies the time
     * by the square root of 2, and any message from the member ends it. A member that others name
     * as their leader in a refusal is asked again after a {@link #responseTimeout}, and one that is
     * announced as a new leader at once.
     */
    public ClientBuilder deadTimeout(final Duration min, final Duration max) {
        deadTimeoutMin = min;
        deadTimeoutMax = max;
        return this;
    }

    /**
     * Makes a call that an overloaded leader refuses fail at once, with an
     * {@link OverloadedException}. By default the client resends it until its timeout, after delays
     * that double up to 64 times the {@link #pause}. It always resends a command of which an
     * earlier attempt may have been executed.
     */
    public ClientBuilder failOnOverload() {
        retriesOverload = false;
        return this;
    }

    /**
     * Completes futures on {@code executor}, so that their callbacks may block. By default the
     * client's own thread completes them, which avoids a hand-over between threads. A callback that
     * waits for another call needs a second thread in the executor, to complete that call.
     */
    public ClientBuilder callbacks(final Executor executor) {
        callbacks = executor;
        return this;
    }

    /** Creates a client without a thread: the caller runs {@link QuorateClient#doWork}. */
    public ClientBuilder inline() {
        isInline = true;
        return this;
    }

    /**
     * Runs the client in the caller's loop; the listener receives the answers to
     * {@link QuorateClient#offer}.
     */
    public ClientBuilder inline(final CommandListener answers) {
        isInline = true;
        listener = answers;
        return this;
    }

    /**
     * Sets the client's clock, for measurements in virtual time.
     *
     * @hidden
     */
    public ClientBuilder clock(final NanoClock clock) {
        ownClock = clock;
        return this;
    }

    /** Connects to members that run in this process, given by their ids, and to no others. */
    public QuorateClient connect(final Map<Integer, RaftNode> nodes) {
        members.clear();
        nodes.keySet().forEach(id -> members.put(id, ""));
        return start(settings(), new LocalChannel(nodes, window + 16), ownClock, isInline);
    }

    /**
     * Connects over the network.
     *
     * <p>One correct address is enough. If the member that answers does not list most of the given
     * ones, it may belong to another cluster. The first call then waits up to half a second for the
     * others, and trusts that member if none answers. While a member is missing, the first call
     * waits as long for silent hosts, because one of them may have been recovered.
     *
     * @throws ConfigException                    if the transport is not on the class path
     * @throws io.quorate.port.TransportException if an address cannot be used
     * @throws IllegalStateException              if the JVM lacks a flag; the message names it
     */
    public QuorateClient connect() {
        JvmFlags.requireCore(List.of());
        LoggingPreloader.preload();
        final List<String> entrances = TcpSettings.of(options).entrances();
        if (members.isEmpty() && !entrances.isEmpty()) {
            member(1, entrances.get(0));         // it leads to the others
        }
        final ClientSettings settings = settings();
        final List<TransportFactory.Peer> peers = members.entrySet().stream()
                .map(member -> new TransportFactory.Peer(member.getKey(), member.getValue()))
                .toList();
        final Map<String, String> chosen = new HashMap<>(options);
        if (chosenTransport != null && TcpSettings.isOffered(options)) {
            chosen.put(TcpSettings.CLIENT, chosenTransport);
        }
        final TransportFactory.Settings wire = new TransportFactory.Settings(transport, clusterId,
                0, peers, chosen, TransportFactory.Settings.BODY_MAX, keyring);
        final Liveness processes = links(wire);
        try {
            final ClientTransport opened =
                    transports == null ? Adapters.openClient(wire) : transports.openClient(wire);
            if (keyring.isOn() && !opened.isSealing()) {
                opened.close();
                throw Adapters.notSealing(transport, keyring);
            }
            final Learning learning = !isLearning || !opened.canChangeMembers() ? Learning.NOTHING
                    : entrances.isEmpty() ? Learning.FROM_LOG : Learning.FROM_LOG_OR_FILE;
            final Channel channel = new NetworkChannel(opened, processes, keyring, settings,
                    learning, ownClock.nanoTime());
            return start(settings, channel, ownClock, isInline);
        } catch (final RuntimeException e) {
            processes.close();
            throw e;
        }
    }

    private Liveness links(final TransportFactory.Settings wire) {
        final String name = link != null ? link
                : Adapters.isTcpClient(wire.name(), wire.options()) ? NodeConfig.Wire.NO_LINK
                : linkOfMembers;
        if (links == null && name.equals(NodeConfig.Wire.NO_LINK)) {
            return Liveness.NONE;
        }
        final Liveness opened = (links == null ? Adapters.liveness(name) : links).watch(wire);
        opened.peers(wire.members());
        return opened;
    }

    /**
     * Connects over that channel and takes the time from that clock, as a simulation does. The
     * client has no thread: the caller runs {@link QuorateClient#doWork}.
     */
    public QuorateClient connect(final Channel channel, final NanoClock clock) {
        return start(settings(), channel, clock, true);
    }

    private QuorateClient start(final ClientSettings settings, final Channel channel,
            final NanoClock clock, final boolean isRunByCaller) {
        final ClientAgent agent = new ClientAgent(channel, settings, listener, callbacks, clock);
        if (!isRunByCaller) {
            agent.startThread();
        }
        return new QuorateClient(agent, responseTimeout);
    }

    private ClientSettings settings() {
        return new ClientSettings(clusterId, members, window,
                callTimeout.toNanos(), responseTimeout.toNanos(), pause.toNanos(),
                deadTimeoutMin.toNanos(), deadTimeoutMax.toNanos(), retriesOverload);
    }
}
