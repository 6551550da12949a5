package io.quorate.port;

/**
 * Optional: a {@link StateMachine} that implements this learns when a batch of commands ends, such
 * as to commit them to a database together. Batches differ between members. Replies may be sent
 * before: a command that is applied is already durable in the log.
 */
public interface BatchListener {
    /**
     * Called after the last command of a duty cycle.
     *
     * @param index the last entry that was applied
     */
    void onBatchEnd(long index);
}
