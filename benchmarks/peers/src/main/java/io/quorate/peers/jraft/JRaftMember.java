package io.quorate.peers.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.JRaftUtils;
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
import io.quorate.peers.adapter.LibraryNodeProcess;
import io.quorate.peers.adapter.PeerNode;
import io.quorate.peers.adapter.PeerSetup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** One SOFAJRaft member, across its restarts. */
final class JRaftMember implements PeerNode {
    /** The name of the group, where there is only one. */
    static final String GROUP = "quorate";

    private final PeerSetup config;
    private final PeerId self;
    private final Configuration members;
    private final String directory;
    private final String group;
    private final RpcServer shared;                      // null where the group has its own
    private Machine machine;
    private RaftGroupService service;
    private Node node;

    /** The member of that number, of the only group. */
    JRaftMember(final PeerSetup config, final int number, final List<String> endpoints) {
        this(config, GROUP, number, members(endpoints), null);
    }

    /** The same of one of several groups, which share the RPC server of their node. */
    JRaftMember(final PeerSetup config, final String group, final int number,
            final Configuration members, final RpcServer shared) {
        this.config = config;
        this.group = group;
        this.members = members;
        this.shared = shared;
        self = members.listPeers().get(number);
        directory = (shared == null ? config.directory(number)
                : config.directory().resolve(group)).toString();
    }

    /** Returns the members at these addresses, each of which is {@code HOST:PORT}. */
    static Configuration members(final List<String> endpoints) {
        return JRaftUtils.getConfiguration(String.join(",", endpoints));
    }

    /** Runs a member as a {@link LibraryNodeProcess}. */
    public static void main(final String[] arguments) {
        LibraryNodeProcess.run(arguments,
                (config, number, endpoints, layout) -> new JRaftMember(config, number, endpoints));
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
        if (shared == null) {
            service.getRpcServer().registerProcessor(
                    new CommandProcessor(service::getRaftNode));
        }
        node = service.start(shared == null);
    }

    private NodeOptions options() {
        final Map<String, String> timeouts = JRaftTimeouts.TIMEOUTS.of(config);
        final NodeOptions options = new NodeOptions();
        options.setFsm(machine);
        options.setInitialConf(members);
        options.setLogUri(directory + "/log");
        options.setRaftMetaUri(directory + "/meta");
        options.setSnapshotIntervalSecs(0);
        options.setElectionTimeoutMs(Integer.parseInt(timeouts.get(JRaftTimeouts.ELECTION)));
        options.setRpcConnectTimeoutMs(Integer.parseInt(timeouts.get(JRaftTimeouts.CONNECT)));
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        options.setSharedTimerPool(true);
        // Not blocking, it fails commands when its queue is full, as it is with 16,384 outstanding.
        final RaftOptions raft = raftOptions(timeouts);
        options.setApplyTaskMode(shared == null && config.window() < raft.getDisruptorBufferSize()
                ? ApplyTaskMode.NonBlocking : ApplyTaskMode.Blocking);
        options.setRaftOptions(raft);
        return options;
    }

    @Override
    public String describeSettings() {
        final NodeOptions options = options();
        return LibraryNodeProcess.describeVersion("jraft") + options + "\n\n"
                + options.getRaftOptions();
    }

    private RaftOptions raftOptions(final Map<String, String> timeouts) {
        final RaftOptions options = new RaftOptions();
        options.setSync(config.isSynced());
        options.setSyncMeta(config.isSynced());
        options.setOpenStatistics(false);
        options.setElectionHeartbeatFactor(Integer.parseInt(timeouts.get(JRaftTimeouts.FACTOR)));
        options.setMaxElectionDelayMs(Integer.parseInt(timeouts.get(JRaftTimeouts.DELAY)));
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

    @Override
    public long term() {
        return machine.term;
    }

    /** Submits a command; its closure receives the outcome. */
    void apply(final Task task) {
        node.apply(task);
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
        private volatile long term;                      // the last in which this member has led

        @Override
        public void onLeaderStart(final long newTerm) {
            term = newTerm;
        }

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
