package io.quorate.internal.node.addresses;

import io.quorate.internal.frames.MessageType;
import io.quorate.internal.node.addresses.AddressProbes.ConfigurationRecency;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.node.MembershipView;
import io.quorate.port.Liveness;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.agrona.collections.IntHashSet;

/**
 * Tells the transport which members there are and where: those of the configuration, those that
 * have just left it, and those in this node's file, as the cluster may have changed while it was
 * down. A {@link PeerAddressChooser} chooses the address of each.
 *
 * <p>It works in ticks of a quarter of the longest election timeout. Ticks are counted, not timed,
 * so a pause of this process makes no peer look silent. Without addresses it sends nothing.
 */
public final class PeerAddresses {
    /** The {@link #objection} while it is unknown whether a process runs at the old address. */
    public static final String UNDECIDED = "undecided";

    /** A process that no leader sends to has sent something by then. */
    static final int SETTLED_TICKS = 2 * PeerAddressChooser.TICKS_PER_TRY;
    /** A transport needs some time to connect, however short the election timeout is. */
    private static final long TICK_NS_MIN = 50_000_000;

    private final RaftConfig config;
    private final Map<Integer, String> inFile = new TreeMap<>();
    private final Raft raft;
    private final Transport transport;
    private final IntHashSet connectedIds = new IntHashSet();
    private final AddressProbes probes;
    private final AddressChanges changes;
    private final AddressWarnings warnings;
    private final long tickNs;
    private final Liveness liveness;
    private PeerAddressChooser[] routes = {};
    private List<Peer> connected = List.of();    // as the transport was told, in the same order
    private boolean hasAddresses;
    private long version;
    private long routesMade;
    private long ticks;
    private long leaderTicks;
    private long tickAtNs;
    private volatile MembershipView view;

    /**
     * Connects the members of the configuration.
     *
     * @param identity the identity of this member's storage
     * @param others   the members in this node's file, to connect to even if the log lacks them
     */
    public PeerAddresses(final RaftConfig config, final Raft raft, final long identity,
            final Transport transport, final Liveness liveness, final List<Peer> others,
            final long nowNs) {
        this.config = config;
        this.raft = raft;
        this.transport = transport;
        this.liveness = liveness;
        probes = new AddressProbes(config, raft, identity, transport);
        changes = new AddressChanges(raft, this);
        warnings = new AddressWarnings(raft, this);
        tickNs = Math.max(TICK_NS_MIN,
                config.electionTimeoutNsMax() / PeerAddressChooser.TICKS_PER_TRY);
        tickAtNs = nowNs;
        config.configuration().members().forEach(
                member -> inFile.put(member.id(), member.address()));
        others.forEach(peer -> inFile.merge(peer.id(), peer.address(), PeerAddresses::known));
        probes.ownAddress(ownAddress());
        followConfiguration();
    }

    /** Applies changes of the configuration, and tries to reach peers that do not answer. */
    public void refresh(final long nowNs) {
        if (version != raft.membership().version()) {
            followConfiguration();
        }
        if (!hasAddresses) {
            return;
        }
        final boolean isTick = nowNs - tickAtNs >= 0;
        if (isTick) {
            tickAtNs = nowNs + tickNs;
            ticks++;
            leaderTicks = raft.role() == Role.LEADER ? leaderTicks + 1 : 0;
            for (final PeerAddressChooser route : routes) {
                route.onTick();
            }
        }
        if ((probes.hasNews() || isTick) && hasMoved()) {
            connect();
        }
        probes.emit(routes, isTick);
    }

    /** Returns when to call {@link #refresh} next, or {@code otherwiseNs} if that is earlier. */
    public long nextDeadlineNs(final long otherwiseNs) {
        return hasAddresses && tickAtNs - otherwiseNs < 0 ? tickAtNs : otherwiseNs;
    }

    private void followConfiguration() {
        version = raft.membership().version();
        final Map<Integer, String> inLog = new TreeMap<>();
        for (final Configuration.Member member : raft.membership().recent()) {
            inLog.merge(member.id(), member.address(), PeerAddresses::known);
        }
        final TreeSet<Integer> ids = new TreeSet<>(inLog.keySet());
        ids.addAll(inFile.keySet());
        ids.remove(config.self());
        routes = ids.stream().map(this::routeOrNew).toArray(PeerAddressChooser[]::new);
        hasAddresses = !ownAddress().isEmpty();
        for (final PeerAddressChooser route : routes) {
            route.update(inFile.getOrDefault(route.id, ""), inLog.getOrDefault(route.id, ""),
                    raft.configuration().member(route.id), ConfigurationRecency.of(raft),
                    raft.role() == Role.LEADER);
        }
        connect();
        view = new MembershipView(raft.configuration(), raft.configurationIndex());
    }

    private static String known(final String newest, final String before) {
        return newest.isEmpty() ? before : newest;
    }

    private PeerAddressChooser routeOrNew(final int id) {
        final PeerAddressChooser known = route(id);
        return known != null ? known
                : new PeerAddressChooser(id, config.self(), probes.firstNumber(routesMade++));
    }

    private boolean hasMoved() {
        for (int i = 0; i < routes.length; i++) {
            if (!routes[i].address().equals(connected.get(i).address())) {
                return true;
            }
        }
        return false;
    }

    private void connect() {
        final List<Peer> peers = new ArrayList<>();
        for (final PeerAddressChooser route : routes) {
            peers.add(new Peer(route.id, route.address()));
        }
        connected = List.copyOf(peers);
        transport.peers(connected);
        connectedIds.clear();
        connected.forEach(peer -> connectedIds.add(peer.id()));
        liveness.peers(connected);
    }

    /** Whether messages of that member are expected. */
    public boolean contains(final int id) {
        return connectedIds.contains(id);
    }

    /** Sees a member's message first; returns false if it is a clone's, or only about addresses. */
    public boolean passesOn(final Message message) {
        if (!probes.onMessage(route(message.from()), message)
                || message.type() == MessageType.ADDRESS_REPORT) {
            return false;
        }
        liveness.onHeard(message.from());
        return true;
    }

    /** Returns a membership change that records moved members; null if none is needed now. */
    public MembershipChange pollMoves() {
        return changes.poll();
    }

    /**
     * Returns why a change of a member's address must be refused; empty if it may go ahead.
     *
     * @param askedTicks the {@link #ticks} since the change was requested
     */
    public String objection(final MembershipChange change, final long askedTicks) {
        return changes.objection(change, askedTicks);
    }

    /** Returns a sentence for each clone, and each member that listens where nobody looks. */
    public List<String> warnings() {
        return warnings.sentences();
    }

    /** Logs the warnings that are new. It allocates only while something is wrong. */
    public void logNewWarnings(final Consumer<String> log) {
        warnings.logNew(log);
    }

    /** Returns the address chooser for member {@code id}; null if it is not a peer. */
    PeerAddressChooser route(final int id) {
        for (final PeerAddressChooser route : routes) {
            if (route.id == id) {
                return route;
            }
        }
        return null;
    }

    /** Returns the address choosers of all peers. The array must not be changed. */
    PeerAddressChooser[] routes() {
        return routes;
    }

    /**
     * Returns this member's address from its configuration file; empty if the transport needs none.
     */
    String ownAddress() {
        return inFile.getOrDefault(config.self(), "");
    }

    int self() {
        return config.self();
    }

    /** Whether this member has led long enough for every running member to have contacted it. */
    boolean hasLedForAWhile() {
        return raft.role() == Role.LEADER && leaderTicks > SETTLED_TICKS;
    }

    /** How many ticks have passed. */
    public long ticks() {
        return ticks;
    }

    /** The members as this node knows them. Any thread. */
    public MembershipView view() {
        return view;
    }
}
