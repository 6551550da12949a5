package io.quorate.server;

import io.quorate.locks.Coordinator;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.raft.Role;
import io.quorate.server.status.SnapshotProgressText;
import io.quorate.shard.ShardedNode;
import java.util.List;

/** The key-value store that {@code quorate node} runs: one Raft group, or one for each shard. */
interface RunningMember extends AutoCloseable {
    /** Runs a cycle of a member that has no thread of its own. */
    int doWork();

    /** Returns the member's Raft groups: one, or one for each shard. */
    List<RaftNode> groups();

    boolean isRunning();

    /** Whether the member follows a leader; with shards, whether each shard has a leader. */
    boolean isFollowing();

    /** The member's role in its cluster, in words. */
    String role();

    /** Returns why the member stopped; null while it runs, or after a clean stop. */
    Throwable failure();

    @Override
    void close();

    static RunningMember ofOneGroup(final NodeConfig config) {
        final RaftNode node = RaftNode.launch(config, Coordinator.create(), failure -> {
            // the command tells it once the node has stopped
        });
        return new RunningMember() {
            @Override
            public int doWork() {
                return node.doWork();
            }

            @Override
            public List<RaftNode> groups() {
                return List.of(node);
            }

            @Override
            public boolean isRunning() {
                return node.isRunning();
            }

            @Override
            public boolean isFollowing() {
                return node.role() == Role.FOLLOWER && node.leaderId() != 0;
            }

            @Override
            public String role() {
                final long term = node.counters().get(NodeCounter.TERM);
                return switch (node.role()) {
                    case LEADER -> "leader of term " + term;
                    case FOLLOWER -> node.leaderId() == 0
                            ? "follower in term " + term + ", no leader known yet"
                            : "follower of member " + node.leaderId() + " in term " + term;
                    case PRE_CANDIDATE -> "pre-candidate in term " + term;
                    case CANDIDATE -> "candidate in term " + term;
                } + SnapshotProgressText.of(List.of(node.counters()));
            }

            @Override
            public Throwable failure() {
                return node.failure();
            }

            @Override
            public void close() {
                node.close();
            }
        };
    }

    static RunningMember ofShards(final NodeConfig config) {
        final ShardedNode node = ShardedNode.launch(config, shard -> Coordinator.create());
        return new RunningMember() {
            @Override
            public int doWork() {
                return 0;                                // its groups have threads
            }

            @Override
            public List<RaftNode> groups() {
                return node.shards();
            }

            @Override
            public boolean isRunning() {
                return node.isRunning();
            }

            @Override
            public boolean isFollowing() {
                return node.shards().stream().allMatch(shard -> shard.leaderId() != 0);
            }

            @Override
            public String role() {
                return "leads " + node.led() + " of " + node.shards().size() + " shards; "
                        + node.health() + SnapshotProgressText.of(
                                node.shards().stream().map(RaftNode::counters).toList());
            }

            @Override
            public Throwable failure() {
                return node.failure();
            }

            @Override
            public void close() {
                node.close();
            }
        };
    }
}
