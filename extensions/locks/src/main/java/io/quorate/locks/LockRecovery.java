package io.quorate.locks;

import io.quorate.client.QuorateClient;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.sessions.TokenFloor;
import java.time.Duration;

/**
 * What an operator can do about locks after a recovery or a restore. The cluster then waits before
 * it grants a lock, because an owner of the lost history may still trust its grant. Any thread may
 * call it. With shards, call it for each shard.
 *
 * <p>Calls wait for the answer, and fail as those of a {@link Store} do.
 *
 * <p>During the wait, {@link Session#lock} and {@link Session#lead} queue as usual, and
 * {@link Session#tryLock(String)} finds no lock free. Reads, writes, watches and new sessions are
 * not delayed. The wait lasts for the leader's {@code locks.max-timeout}, and time without a leader
 * does not count.
 */
public final class LockRecovery {
    private final Store store;

    private LockRecovery(final Store store) {
        this.store = store;
    }

    /** Returns the operator's calls for the cluster that {@code client} is connected to. */
    public static LockRecovery of(final QuorateClient client) {
        return new LockRecovery(Store.of(client));
    }

    /** Returns a sentence that tells a user why no lock is granted for {@code remainingWait}. */
    public static String explain(final Duration remainingWait) {
        return "the cluster grants no lock for another " + remainingWait.plusMillis(999).toSeconds()
                + " s, because it was recovered or restored and earlier owners may still believe"
                + " that they hold their locks; if they have all stopped, \"quorate client FILE"
                + " locks --end-wait\" ends the wait";
    }

    /** Returns for how much longer the cluster grants no lock; zero if it grants them. */
    public Duration remainingWait() {
        return Duration.ofMillis(submitIfUpgraded(Opcode.GRACE_LEFT));
    }

    /**
     * Lets the cluster grant locks now. Call it only if every process that held a lock before the
     * recovery or restore has stopped; otherwise a lock may have two holders.
     *
     * @return the time that was left to wait
     */
    public Duration endWait() {
        return Duration.ofMillis(submitIfUpgraded(Opcode.END_GRACE));
    }

    /** A cluster before wire version 6 never waits, and does not know the command. */
    private long submitIfUpgraded(final Opcode op) {
        return store.askTimeoutMsMax() == 0 ? 0 : submit(CoordinatorRequest.of(op));
    }

    /**
     * Makes all tokens that are granted from now on higher than {@code floor}. This cannot be
     * undone. Locks that are held keep their tokens.
     *
     * @param floor the highest token that another system has seen; 0 to 8 * 10^15
     * @throws IllegalStateException if the cluster is not upgraded
     */
    public void raiseTokensAbove(final long floor) {
        TokenFloor.check(floor);
        if (store.askTimeoutMsMax() == 0) {
            throw new IllegalStateException("the cluster cannot set a token floor until it is"
                    + " upgraded; run \"quorate client FILE upgrade\" once all members have this"
                    + " build");
        }
        submit(CoordinatorRequest.of(Opcode.RAISE_TOKENS).withNumber(floor));
    }

    private long submit(final CoordinatorRequest command) {
        final CoordinatorResponse response = store.write(command);
        Store.bodyOf(response);
        return response.number();
    }
}
