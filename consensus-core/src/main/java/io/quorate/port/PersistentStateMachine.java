package io.quorate.port;

import org.agrona.DirectBuffer;

/**
 * Optional: a {@link StateMachine} that implements this keeps its state in a store of its own, such
 * as a database. After a restart, the node applies only the commands that the store lacks.
 *
 * <p>The store must commit the state and the {@link NodeState} in one transaction. The node state
 * says up to which entry the store is complete. It also contains what the node knows of clients'
 * sessions, so that a repeated command is still recognised, and the timers. With many of these,
 * implement {@link IncrementalStateMachine}.
 *
 * <p>If the store is empty or too old for the log, the node restores a snapshot and replays the log
 * as usual: {@link SnapshotPart#beginRestore} must clear the store. It must remove the node state
 * before any other data, or in the same transaction. The restore then begins again after a crash.
 * The next {@link #onCheckpoint} shows that the restore is complete; commands may come before it.
 *
 * <p>The node refuses to start with a store of another cluster or shard, or with one that has
 * entries which the log has lost. A cluster that is restored from a backup is another cluster.
 * If the member repairs a damaged log, it clears a store that is ahead of it, and fills it again.
 *
 * <p>A restore can begin at the start or while the member runs, and begins again if a newer
 * snapshot arrives. In {@code beginRestore}, first commit or discard any batches that are still
 * pending. Commands, timers and queries that run before the next checkpoint must see the restored
 * data, although it is not committed yet. That checkpoint comes even if no command arrives.
 */
public interface PersistentStateMachine {
    /**
     * The node state that the store has committed last; null if there is none. Called once, before
     * any command.
     */
    DirectBuffer committedState();

    /**
     * Called after a batch of commands, at a point where the store may commit. Committing is
     * optional: the fewer commits, the more of this member's log is replayed after a restart. An
     * exception stops the member.
     *
     * @param index the last entry that was applied
     * @param state to be committed with it; valid only during the call
     */
    void onCheckpoint(long index, NodeState state);
}
