package io.quorate.internal.raft;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.MessageType;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.port.VoteStore;
import io.quorate.raft.Configuration;
import io.quorate.wire.Message;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tells where in the log the formats of each wire version begin, and keeps older builds away from
 * them. An <em>old build</em> is one whose newest wire version is below this build's.
 *
 * <p>New formats, and new meanings of old entries, begin with an {@link UpgradeEntry}. A new
 * cluster has one as its first entry. A log below the {@linkplain UpgradeEntry#BASELINE_VERSION
 * baseline} gets one among a leader's {@link FirstEntries}, and each later version takes a {@link
 * FormatUpgradeAttempt}. A build never holds the entry of a version that it lacks, so by §5.4 it
 * never leads a cluster that has committed it:
 * <ul>
 * <li>A leader sends entries and snapshots with the newest version in its log, which older builds
 * drop. Heartbeats keep version 4, so that an old build answers and can be named.
 * <li>A member marks its storage before it stores such a message, and older builds refuse the mark.
 * </ul>
 * Only the node's thread may call this.
 */
public final class FormatUpgrade {
    private static final DirectBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final RaftLog log;
    private final VoteStore votes;
    private final Membership membership;
    /** The versions of old builds, by their members' newest messages. */
    private final Int2IntHashMap versions = new Int2IntHashMap(Message.NEWEST_VERSION);
    private int markedVersion = Message.VERSION;                 // of the storage, durably
    private int baselineVersion = UpgradeEntry.BASELINE_VERSION;
    private int foundingVersionMax = Message.NEWEST_VERSION;
    private int maxReply = -1;
    private DirectBuffer noOp = NOTHING;                         // the payload under version 8

    FormatUpgrade(final RaftLog log, final VoteStore votes, final Membership membership) {
        this.log = log;
        this.votes = votes;
        this.membership = membership;
    }

    /**
     * Returns the wire version that is in effect at entry {@code index}. For a committed entry, the
     * answer is the same on all members and never changes.
     *
     * @param index an entry of the log, the one before its first, or the last of a snapshot
     */
    public int versionAt(final long index) {
        return log.upgrades.versionAt(index);
    }

    /**
     * The newest version in the log, committed or not. Later entries may use its formats, as they
     * cannot be committed without its entry.
     */
    public int versionInLog() {
        return versionAt(Long.MAX_VALUE - 1);
    }

    /** The first index at which a version is in effect; it may be before the log's first. */
    public long index(final int version) {
        return log.upgrades.indexOf(version);
    }

    /** Whether {@link #versionAt} that entry is {@code version} or a later one. */
    public boolean isInEffectAt(final int version, final long index) {
        return index >= index(version);
    }

    /** Whether the {@linkplain UpgradeEntry#BASELINE_VERSION baseline} is in effect there. */
    public boolean hasBaselineAt(final long index) {
        return isInEffectAt(baselineVersion, index);
    }

    /** Whether {@link #versionInLog} is {@code version} or a later one. */
    public boolean isInLog(final int version) {
        return index(version) != Long.MAX_VALUE;
    }

    /** Whether the newest message of that member came from an old build. */
    public boolean isOldBuild(final int memberId) {
        return versions.containsKey(memberId);
    }

    /** The members for which {@link #isOldBuild} holds, in ascending order. */
    public List<Integer> oldBuilds() {
        return membersBelow(Message.NEWEST_VERSION);
    }

    /** The members whose builds are too old for this log, in ascending order. */
    public List<Integer> shutOut() {
        return membersBelow(versionInLog());
    }

    private List<Integer> membersBelow(final int version) {
        return versions.isEmpty() || versions.minValue() >= version ? List.of()
                : membership.current().members().stream().map(Configuration.Member::id)
                        .filter(id -> versions.get((int) id) < version).toList();
    }

    /** Returns a member's name for error messages: its id, and its address if it has one. */
    public String name(final int memberId) {
        final Configuration.Member member = membership.current().member(memberId);
        return "member " + memberId
                + (member == null || member.address().isEmpty() ? "" : " at " + member.address());
    }

    /**
     * Makes this member act as an earlier build, so that the simulator gets logs of old versions
     * and can take them through an operator's upgrade.
     *
     * @param baseline the version to which it upgrades a log unasked
     * @param newest   the version with which it founds a cluster
     */
    public void actAsBuild(final int baseline, final int newest) {
        baselineVersion = baseline;
        foundingVersionMax = newest;
    }

    /**
     * Records the version of a message's sender, and returns whether to process the message. The
     * replies and read requests of a build that is too old for this log are ignored. Its messages
     * as leader still count, as they prove that the upgrade was not committed.
     */
    boolean admits(final Message message) {
        if (message.newestVersion() >= Message.NEWEST_VERSION) {
            if (!versions.isEmpty()) {
                versions.remove(message.from());
            }
            return true;
        }
        versions.put(message.from(), Math.max(Message.VERSION, message.newestVersion()));
        return versions.get(message.from()) >= versionInLog() || switch (message.type()) {
            case MessageType.VOTE_REPLY, MessageType.APPEND_REPLY, MessageType.SNAPSHOT_REPLY,
                    MessageType.READ_REQUEST -> false;
            default -> true;
        };
    }

    /**
     * Returns whether a leader's message may be stored now. It is dropped until this storage is
     * durably marked with its version; the leader resends it.
     */
    boolean mayStore(final Message message) {
        return markStorage(message.version());
    }

    /** Marks the storage so that builds below that version refuse it; true once that is durable. */
    private boolean markStorage(final int version) {
        if (version > markedVersion && votes.markUpgraded(version)) {
            markedVersion = version;
        }
        return version <= markedVersion;
    }

    /**
     * The version that this member's log must have before it serves as the leader. That is the
     * baseline, or for a new cluster the newest that all members read.
     */
    int firstVersion() {
        int version = log.lastIndex() == 0 ? foundingVersionMax : baselineVersion;
        while (version > baselineVersion && !membersBelow(version).isEmpty()) {
            version--;
        }
        return version;
    }

    /** Marks a candidate's storage. The mark is synced with the vote, which saves a sync later. */
    void onElection() {
        markStorage(firstVersion());
    }

    /**
     * Marks a voter's storage likewise. A member with a log takes no version above the baseline
     * from a candidate, which may be about to found another cluster.
     */
    void onRequestVote(final Message request) {
        markStorage(log.lastIndex() == 0 ? request.version()
                : Math.min(request.version(), baselineVersion));
    }

    /**
     * The version of an upgrade that the storage is marked with and the log lacks, as after a loss.
     * It is 0 if there is none, or if a member is known to be too old for it.
     */
    int lostVersion() {
        final int marked = votes.markedVersion();
        return marked > versionInLog() && membersBelow(marked).isEmpty() ? marked : 0;
    }

    /** Appends an upgrade; false if the storage's mark is not durable yet or there is no room. */
    boolean append(final long term, final int version) {
        return markStorage(version) && append(term, UpgradeEntry.payload(versionInLog(), version,
                version < ExecutionComparison.FIRST_VERSION ? -1 : maxReply));
    }

    /** Appends a no-op in the format of this log; false if there is no room. */
    boolean appendNoOp(final long term) {
        return append(term, isInLog(ExecutionComparison.FIRST_VERSION) ? noOp : NOTHING);
    }

    private boolean append(final long term, final DirectBuffer payload) {
        if (!log.hasRoom(payload.capacity())) {
            return false;
        }
        log.append(term, EntryType.NO_OP, 1, payload, 0, payload.capacity());
        return true;
    }

    /** Sets the {@code max-reply} that this member writes into the log when it leads. */
    public void announceMaxReply(final int bytes) {
        maxReply = bytes;
        noOp = UpgradeEntry.payload(0, 0, bytes);
    }
}
