package io.quorate.node.membership;

import io.quorate.node.MembershipView;
import io.quorate.node.requests.MessageReceiver;
import io.quorate.port.Liveness;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells the transport which members there are and where: those of the configuration, those that
 * have just left it, and those that this node was configured with, as the cluster may have changed
 * while it was down.
 */
public final class PeerAddresses {
    private final RaftConfig config;
    private final List<Peer> configured = new ArrayList<>();
    private final Raft raft;
    private final Transport transport;
    private final MessageReceiver receiver;
    private Liveness liveness = Liveness.NONE;
    private long version;
    private volatile MembershipView view;

    public PeerAddresses(final RaftConfig config, final Raft raft, final Transport transport,
            final MessageReceiver receiver) {
        this.config = config;
        this.raft = raft;
        this.transport = transport;
        this.receiver = receiver;
        acquaint(config.configuration().members().stream()
                .map(member -> new Peer(member.id(), member.address())).toList());
    }

    /** Adds members to connect to, whatever the log says. */
    public void acquaint(final List<Peer> others) {
        configured.addAll(others);
        version = -1;
        follow();
    }

    /** Sets what watches the processes of the members. */
    public void watchProcesses(final Liveness links) {
        liveness = links;
        receiver.watchProcesses(links);
        version = -1;
        follow();
    }

    /** Updates transport and receiver if the configuration has changed. */
    public void follow() {
        if (version != raft.membership().version()) {
            version = raft.membership().version();
            final List<Peer> peers = peers();
            transport.peers(peers);
            receiver.peers(peers);
            liveness.peers(peers);
            view = new MembershipView(raft.configuration(), raft.configurationIndex());
        }
    }

    private List<Peer> peers() {
        final Map<Integer, String> addresses = new TreeMap<>();
        for (final Configuration.Member member : raft.membership().recent()) {
            addresses.merge(member.id(), member.address(), PeerAddresses::known);
        }
        for (final Peer peer : configured) {
            addresses.merge(peer.id(), peer.address(), PeerAddresses::known);
        }
        addresses.remove(config.self());
        final List<Peer> peers = new ArrayList<>();
        addresses.forEach((id, address) -> peers.add(new Peer(id, address)));
        return peers;
    }

    private static String known(final String newest, final String before) {
        return newest.isEmpty() ? before : newest;
    }

    /** The members as this node knows them. Any thread. */
    public MembershipView view() {
        return view;
    }
}
