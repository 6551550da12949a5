package io.quorate.port;

import org.agrona.DirectBuffer;

/**
 * Stores Raft's hard state: the current term and the vote in it. It also stores the longest lease
 * promise that the member gave a leader, and the identity of the storage.
 *
 * <p>{@link #store} never waits for the disk. The node sends no message of a new term before {@link
 * #isDurable}. Owned by one thread. After an I/O error the store is unusable: each later call
 * throws {@link StorageException}, and the node stops.
 */
public interface VoteStore extends AutoCloseable {
    /** The value of {@link #votedFor} if this member has not voted in the term. */
    int NOBODY = 0;

    /** A random number, never 0, that was drawn when this storage was created. */
    long identity();

    /** How often this storage has been opened, starting with 1. */
    int incarnation();

    /** The stored term; 0 in new storage. */
    long term();

    /** The member that got the vote in {@link #term}, or {@link #NOBODY}. */
    int votedFor();

    /** The longest lease promise ever stored, in nanoseconds; 0 if there was none. */
    long promiseNs();

    /**
     * Stores term, vote and promise. {@code term} and {@code promiseNs} must never fall, and a vote
     * must not change within its term.
     */
    void store(long term, int votedFor, long promiseNs);

    /** The member that {@link #storeLogHolder} has stored, or {@link #NOBODY}. */
    int logHolder();

    /**
     * Stores the id of another member that is known to have a log, or {@link #NOBODY}. This keeps a
     * member with an empty log from founding a second cluster. A member stores its own id when it
     * helps to found one. Never waits for the disk.
     */
    void storeLogHolder(int memberId);

    /**
     * Marks the storage, so that every build refuses it that does not read wire version {@code
     * version}. The node writes no new format until this has returned true. Never waits for the
     * disk; {@link #isDurable} is false meanwhile. The mark never falls.
     *
     * @param version 5 or more
     * @return whether the mark is durable
     */
    boolean markUpgraded(int version);

    /** The highest version that {@link #markUpgraded(int)} has stored; 0 if there is no mark. */
    int markedVersion();

    /**
     * The term that {@link StorageFactory#openDespiteLoss} stored last; 0 if it was never called.
     * It is more than 2,000 above any term in the log, and higher than any that this member has
     * lost. It rises with the date and is partly random, so that no two recoveries use the same
     * terms and the later one has the higher. Until its log has an entry of this term or a later
     * one, the member may lack entries that it has acknowledged.
     */
    long lossTerm();

    /**
     * Whether {@link StorageFactory#openForRepair} has cut off data, and {@link #endRepair} was not
     * called since. The member may then lack entries that it has acknowledged.
     */
    boolean isRepairing();

    /** The count of recoveries that {@link StorageFactory#openForRepair} was given. */
    int repairedHistory();

    /**
     * Whether this storage cannot prove that its log still has its last entries, as after a power
     * failure, and {@link #endRepair} was not called since. Nothing shows that one is missing.
     */
    boolean isEndInDoubt();

    /** Ends a repair or a doubt, because the log has what it may have lacked. */
    void endRepair();

    /**
     * A committed configuration.
     *
     * @param index         the index of its entry, or of a snapshot that holds it
     * @param configuration the payload of that entry
     */
    record Members(long index, DirectBuffer configuration) {
    }

    /**
     * Keeps a copy of the newest committed configuration, so that damage to the log cannot hide who
     * the members are. Never waits for the disk.
     */
    void storeMembers(Members members);

    /** What {@link #storeMembers} has stored last; null if there is nothing. */
    Members members();

    /** Whether everything stored so far is durable at the configured durability level. */
    boolean isDurable();

    /** Makes durable what was stored and closes the file. Idempotent. */
    @Override
    void close();
}
