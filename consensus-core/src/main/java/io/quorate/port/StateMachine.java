package io.quorate.port;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Applies committed commands, in the same order on every member. It must be deterministic: no
 * clock, no random numbers, no thread of its own.
 *
 * <p>Implement all methods of {@link SnapshotPart} to let the log be shortened, or none to keep the
 * whole log. To wrap another state machine, extend {@link ForwardingStateMachine}.
 * docs/embed/state-machine.md is the guide.
 *
 * <p>Everything else is optional: implement an interface, and the member calls it. These interfaces
 * report the same facts on every member, so the result of a command may depend on them:
 * <ul>
 * <li>{@link TimedStateMachine}, to know the date;
 * <li>{@link TimerStateMachine}, to set timers;
 * <li>{@link MembershipListener}, to know which members the cluster has;
 * <li>{@link SenderListener}, to know who sent a command or query;
 * <li>{@link HistoryListener}, to learn of a recovery or a restore;
 * <li>{@link UpgradeListener}, to know from which entry on no member runs an old build.
 * </ul>
 *
 * <p>These are called at different moments on each member. The result of a command must not depend
 * on those calls, or the members diverge:
 * <ul>
 * <li>{@link LeadershipListener}, to know when this member leads;
 * <li>{@link BatchListener}, to know when a batch of commands ends;
 * <li>{@link IncrementalStateMachine}, to keep the state in a database;
 * <li>{@link PersistentStateMachine}, its simpler form for few clients and timers;
 * <li>{@link GrowingStateMachine}, to keep the state from outgrowing the members' memory;
 * <li>{@link WaitingStateMachine}, to hold a query back until something changes;
 * <li>{@link CloseableStateMachine}, to free resources when the member closes or fails;
 * <li>{@code io.quorate.node.LaunchListener}, to get the running member. This is the only call that
 *     may run at the same time as others.
 * </ul>
 *
 * <p>The calls come one at a time, and each sees what the one before has written:
 * <pre>
 *   when               call                    may
 *   launch             ability, useTimers,     open its store
 *                      committedState,
 *                      committedRecords
 *   launch, catch-up   beginRestore, restore   replace all state
 *   each entry         onTime, onTimer,        change state; apply and onTimer may
 *                      onMembers, apply        set timers
 *   between entries    query, snapshot         read state
 *                      onBatchEnd,             commit its store
 *                      onCheckpoint
 *                      onLeading, onFollowing, start and stop work outside the state
 *                      onLeadingEnded
 *   last               close                   free what it holds
 * </pre>
 * The thread that launches the node makes the first calls, the node's thread the others.
 * Commands, queries, timers, checkpoints, snapshots and listeners may be slow: that delays the
 * calls behind them, but no heartbeat (see {@link Lendable}). Methods that only describe a request
 * or the state, such as {@code addedBytes} and {@code waitOf}, must be quick. No call may
 * wait for a client or for the node: the thread that would answer is the one that waits. A wait
 * that needs this member throws an {@link IllegalStateException}.
 */
@FunctionalInterface
public interface StateMachine extends SnapshotPart {
    /**
     * Applies one committed command, straight from log memory.
     *
     * <p>An exception stops the member, as part of the command may have been executed. The same
     * command stops all other members too, so answer an invalid command instead of throwing. The
     * member's failure names the entry, and docs/operate/repair.md#skip-a-command tells how a
     * cluster skips one.
     *
     * @param index   the entry's index; it rises, with gaps where the log has entries of its own
     * @param command valid only during the call, from {@code offset} for {@code length} bytes
     * @param reply   buffer for the reply. Its capacity is the longest reply that is allowed. It
     *                grows if more is written; the command is executed then, and answered without
     *                its reply
     * @return how many bytes from 0 on were written to {@code reply}
     */
    int apply(long index, DirectBuffer command, int offset, int length, MutableDirectBuffer reply);

    /** {@link #query}: this state machine answers no queries. */
    int NO_QUERIES = -1;

    /**
     * Answers a read from the state as it is, and changes nothing. By default there are no queries.
     * An exception, or a reply longer than the capacity of {@code reply}, fails only this read: the
     * client gets the reason in words.
     *
     * @param query valid only during the call, from {@code offset} for {@code length} bytes
     * @param reply buffer for the reply, as long as its capacity
     * @return how many bytes from 0 on were written to {@code reply}, or {@link #NO_QUERIES}
     */
    default int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        return NO_QUERIES;
    }

    /**
     * Returns this state machine as the optional interface {@code type}; null if it does not
     * implement it. The node asks once, when it starts. A wrapper around another state machine must
     * forward the call, as {@link ForwardingStateMachine} does.
     */
    default <T> T ability(final Class<T> type) {
        return type.isInstance(this) ? type.cast(this) : null;
    }
}
