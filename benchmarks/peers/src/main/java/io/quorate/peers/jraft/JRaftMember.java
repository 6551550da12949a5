package io.quorate.peers.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.ApplyTaskMode;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RpcServer;
import io.quorate.peers.PeerConfig;
import io.quorate.peers.PeerNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/** One SOFAJRaft member, across its restarts. */
final class JRaftMember implements PeerNode {
    private final PeerConfig config;
    private final PeerId self;
    private final Configuration members;
    private final String directory;
    private final String group;
    private final RpcServer shared;                      // null where the group has its own
    private Machine machine;
    private RaftGroupService service;
    private Node node;

    /** The member of that number, of the only group. */
    JRaftMember(final PeerConfig config, final int number, final Configuration members) {
        this(config, "quorate", number, members, null);
    }

    /** The same of one of several groups, which share the RPC server of their node. */
    JRaftMember(final PeerConfig config, final String group, final int number,
            final Configuration members, final RpcServer shared) {
        this.config = config;
        this.group = group;
        this.members = members;
        this.shared = shared;
        self = members.listPeers().get(number);
        directory = (shared == null ? config.directory(number)
                : config.directory().resolve(group)).toString();
    }

    @Override
    public void start() {
        machine = new Machine();
        try {
            Files.createDirectories(Path.of(directory));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create " + directory, e);
        }
        service = shared == null ? new RaftGroupService(group, self, options())
                : new RaftGroupService(group, self, options(), shared, true);
        node = service.start(shared == null);
    }

    private NodeOptions options() {
        final NodeOptions options = new NodeOptions();
        options.setFsm(machine);
        options.setInitialConf(members);
        options.setLogUri(directory + "/log");
        options.setRaftMetaUri(directory + "/meta");
        options.setSnapshotIntervalSecs(0);
        options.setElectionTimeoutMs(config.electionTimeoutMs());
        options.setDisableCli(true);
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        options.setSharedTimerPool(true);
        // Not blocking, it fails commands when its queue is full, as it is with 16,384 outstanding.
        options.setApplyTaskMode(
                shared == null ? ApplyTaskMode.NonBlocking : ApplyTaskMode.Blocking);
        options.setRaftOptions(raftOptions());
        return options;
    }

    @Override
    public String describeSettings() {
        return node.getOptions() + "\n\n" + node.getRaftOptions();
    }

    private RaftOptions raftOptions() {
        final RaftOptions options = new RaftOptions();
        options.setSync(config.isSynced());
        options.setSyncMeta(config.isSynced());
        options.setOpenStatistics(false);
        options.setElectionHeartbeatFactor(config.electionTimeoutMs() / config.heartbeatMs());
        options.setMaxElectionDelayMs(config.electionTimeoutMs());
        return options;
    }

    @Override
    public boolean isAlive() {
        return node != null;
    }

    @Override
    public boolean isLeader() {
        return node != null && node.isLeader(false);
    }

    /** Submits a command; its closure receives the outcome. */
    void apply(final Task task) {
        node.apply(task);
    }

    /** Asks this node, the leader, to transfer its leadership to {@code other}. */
    void transferTo(final JRaftMember other) {
        node.transferLeadershipTo(other.self);
    }

    @Override
    public long applied() {
        return machine.applied.get();
    }

    /**
     * Kills the node. Its replicators are stopped first, as an orderly shutdown would transfer the
     * leadership, which a killed node could not do.
     */
    @Override
    public void kill() {
        if (shared == null) {
            service.getRpcServer().shutdown();
        }
        replicators(node).stopAll();
        service.shutdown();
        node = null;
        try {
            service.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static ReplicatorGroup replicators(final Node node) {
        try {
            final Field field = NodeImpl.class.getDeclaredField("replicatorGroup");
            field.setAccessible(true);
            return (ReplicatorGroup) field.get(node);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("this version of SOFAJRaft keeps its replicators"
                    + " elsewhere; look for them in NodeImpl", e);
        }
    }

    /** Counts commands; an answer is given as soon as its command is applied. */
    private static final class Machine extends StateMachineAdapter {
        private final AtomicLong applied = new AtomicLong();

        @Override
        public void onApply(final Iterator commands) {
            while (commands.hasNext()) {
                applied.lazySet(applied.get() + 1);
                final Closure onDone = commands.done();
                if (onDone != null) {
                    onDone.run(Status.OK());
                }
                commands.next();
            }
        }
    }
}
