package io.quorate.peers.jraft;

import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.peers.adapter.AnsweredCommandQueue;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.MultiGroupPeer;
import io.quorate.peers.adapter.PeerSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;

/**
 * Several groups of SOFAJRaft on the same nodes, as its own store RheaKV runs them: the groups of a
 * node share its RPC server and its connections. Each has a log of its own in RocksDB.
 */
public final class JRaftMultiGroupPeer extends MultiGroupPeer {
    static {
        // With the default limit of this pool, 48 groups in a new JVM stop answering for ever.
        System.setProperty("jraft.closure.threadpool.size.max", "2000");
    }

    private final AnsweredCommandQueue inbox = new AnsweredCommandQueue();
    private final List<RpcServer> servers = new ArrayList<>();
    private final List<List<JRaftMember>> members = new ArrayList<>();       // by group

    /** Starts the members, and gives each group the leader that it is to have. */
    public JRaftMultiGroupPeer(final PeerSetup config, final int groups) {
        super(groups);
        final Configuration nodes = new Configuration();
        FreePorts.find(NODES).forEach(port -> nodes.addPeer(new PeerId("127.0.0.1", port)));
        nodes.listPeers().forEach(node -> servers.add(serve(node)));
        for (int group = 0; group < groups; group++) {
            members.add(start(config, group, nodes));
        }
        for (int group = 0; group < groups; group++) {
            final int of = group;
            ConditionWaiter.await("the leader of group " + group, () -> isLedAsPlanned(of));
        }
    }

    /** Starts a node's RPC server, with as many threads as the server of a single group has. */
    private static RpcServer serve(final PeerId node) {
        final NodeOptions usual = new NodeOptions();
        return RaftRpcServerFactory.createAndStartRaftRpcServer(node.getEndpoint(),
                JRaftUtils.createExecutor("RAFT-RPC-executor-", usual.getRaftRpcThreadPoolSize()),
                JRaftUtils.createExecutor("CLI-RPC-executor-", usual.getCliRpcThreadPoolSize()));
    }

    private List<JRaftMember> start(final PeerSetup config, final int group,
            final Configuration nodes) {
        final List<JRaftMember> started = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            final PeerSetup own = new PeerSetup(config.durability(), config.payload(),
                    config.window(), config.heartbeatMs(), ELECTION_TIMEOUT_MS, config.keepsLog(),
                    config.directory(node));
            final JRaftMember member =
                    new JRaftMember(own, "group-" + group, node, nodes, servers.get(node));
            started.add(member);
            member.start();
        }
        return started;
    }

    @Override
    public String describeSettings() {
        return members.get(0).get(0).describeSettings();
    }

    private boolean isLedAsPlanned(final int group) {
        final JRaftMember planned = members.get(group).get(leaderOf(group));
        members.get(group).stream().filter(member -> !member.equals(planned))
                .filter(JRaftMember::isLeader).forEach(member -> member.transferTo(planned));
        return planned.isLeader();
    }

    @Override
    protected boolean send(final int group, final DirectBuffer command, final int offset,
            final int length) {
        members.get(group).get(leaderOf(group))
                .apply(SofaJRaftPeer.task(command, offset, length, inbox));
        return true;
    }

    @Override
    public void poll(final LongConsumer onAnswer) {
        inbox.poll(onAnswer);
    }

    @Override
    protected long applied(final int group) {
        return members.get(group).get(leaderOf(group)).applied();
    }

    @Override
    public void close() {
        servers.forEach(RpcServer::shutdown);
        members.forEach(group -> group.forEach(JRaftMember::kill));
    }
}
