package io.quorate.raft;

import io.quorate.Internal;
import io.quorate.port.VoteStore;
import io.quorate.wire.EntryType;
import io.quorate.wire.Message;
import io.quorate.wire.MessageType;
import io.quorate.wire.UpgradeEntry;
import java.util.List;
import org.agrona.collections.IntHashSet;

/**
 * Tells where in the log the cluster's new formats begin, and keeps old builds away from them. An
 * <em>old build</em> is one whose newest wire version is 4.
 *
 * <p>New formats, and new meanings of old entries, begin with the {@link UpgradeEntry}. A new
 * cluster has it as its first entry; an older one gets it by an {@link FormatUpgradeAttempt}. An
 * old build never holds that entry, so by §5.4 it never leads a cluster that has committed it:
 * <ul>
 * <li>A leader whose log has it sends entries and snapshots with wire version 5, which old builds
 * drop. Heartbeats keep version 4, so that an old build answers and can be named.
 * <li>A member marks its storage before it stores such a message, and old builds refuse the mark.
 * </ul>
 * Only the node's thread may call this.
 */
@Internal
public final class FormatUpgrade {
    private final RaftLog log;
    private final VoteStore votes;
    private final Membership membership;
    private final IntHashSet oldBuilds = new IntHashSet();       // by their newest messages
    private boolean isMarked;                                    // the storage, durably
    private boolean foundsUpgraded = true;

    FormatUpgrade(final RaftLog log, final VoteStore votes, final Membership membership) {
        this.log = log;
        this.votes = votes;
        this.membership = membership;
    }

    /**
     * Returns whether the cluster is upgraded as of entry {@code index}. For a committed entry, the
     * answer is the same on all members and never changes.
     *
     * @param index an entry of the log, the one before its first, or the last of a snapshot
     */
    public boolean isInEffectAt(final long index) {
        return index >= log.upgradeIndex();
    }

    /** The first index for which {@link #isInEffectAt} holds; it may be before the log's first. */
    public long index() {
        return log.upgradeIndex();
    }

    /**
     * Whether the log has the upgrade entry, committed or not. Later entries may use the new
     * formats, as they cannot be committed without it.
     */
    public boolean isInLog() {
        return log.upgradeIndex() != Long.MAX_VALUE;
    }

    /** Whether the newest message of that member came from an old build. */
    public boolean isOldBuild(final int memberId) {
        return oldBuilds.contains(memberId);
    }

    /** The members for which {@link #isOldBuild} holds, in ascending order. */
    public List<Integer> oldBuilds() {
        return oldBuilds.isEmpty() ? List.of() : membership.current().members().stream()
                .map(Configuration.Member::id).filter(this::isOldBuild).toList();
    }

    /** Returns a member's name for error messages: its id, and its address if it has one. */
    public String name(final int memberId) {
        final Configuration.Member member = membership.current().member(memberId);
        return "member " + memberId
                + (member == null || member.address().isEmpty() ? "" : " at " + member.address());
    }

    /** Makes clusters that this member bootstraps start without the upgrade. For tests only. */
    public void foundWithoutUpgrade() {
        foundsUpgraded = false;
    }

    /**
     * Records whether a message's sender is an old build, and returns whether to process the
     * message. Once the log has the upgrade, an old build's replies and read requests are ignored.
     * Its messages as leader still count, as they prove that the upgrade was not committed.
     */
    boolean admits(final Message message) {
        if (message.newestVersion() >= Message.NEWEST_VERSION) {
            if (!oldBuilds.isEmpty()) {
                oldBuilds.remove(message.from());
            }
            return true;
        }
        oldBuilds.add(message.from());
        return !isInLog() || switch (message.type()) {
            case MessageType.VOTE_REPLY, MessageType.APPEND_REPLY, MessageType.SNAPSHOT_REPLY,
                    MessageType.READ_REQUEST -> false;
            default -> true;
        };
    }

    /**
     * Returns whether a leader's message may be stored now. A message in the new format is dropped
     * until this storage is durably marked as upgraded; the leader resends it.
     */
    boolean mayStore(final Message message) {
        return !message.isUpgraded() || markStorage();
    }

    /** Marks the storage so that old builds refuse it; true once the mark is durable. */
    boolean markStorage() {
        if (!isMarked) {
            isMarked = votes.markUpgraded();
        }
        return isMarked;
    }

    /** Whether this member, if elected, would start a new cluster that is already upgraded. */
    boolean isFounding() {
        return log.lastIndex() == 0 && foundsUpgraded && oldBuilds().isEmpty();
    }

    /**
     * Marks the storage as upgraded if this candidate is founding a cluster. The mark is synced
     * with the vote, which saves a sync later.
     */
    void onElection() {
        if (isFounding()) {
            markStorage();
        }
    }

    /** Marks an empty storage as upgraded if the candidate starts a new, upgraded cluster. */
    void onRequestVote(final Message request) {
        if (request.isUpgraded() && log.lastIndex() == 0) {
            markStorage();
        }
    }

    /** Appends the upgrade; false if the storage's mark is not durable yet or there is no room. */
    boolean append(final long term) {
        if (!markStorage() || !log.hasRoom(UpgradeEntry.LENGTH)) {
            return false;
        }
        log.append(term, EntryType.NO_OP, 1, UpgradeEntry.payload(), 0, UpgradeEntry.LENGTH);
        return true;
    }
}
