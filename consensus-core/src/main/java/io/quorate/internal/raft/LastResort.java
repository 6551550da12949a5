package io.quorate.internal.raft;

import static io.quorate.raft.Configuration.require;

import io.quorate.internal.frames.EntryType;
import io.quorate.port.Remains;
import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.port.VoteStore;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/**
 * Recovers a cluster that has permanently lost a majority of its voters: an operator decides which
 * members go on. Acknowledged commands may be lost. Members that were left out may still form a
 * cluster of their own, from which {@link ClusterIdentity} fences the recovered one.
 *
 * <p><b>The forced entry is recognized by its term.</b> That term lies at the end of a block that
 * the recovery skips, and depends on the member's position in the member list. Three rules follow:
 * <ul>
 * <li>A follower drops such an entry before it compares its log with a leader's, because no
 * election has made the entry's term unique.
 * <li>An election counts that term as one block above the term of the entry before it. So a later
 * or repeated recovery does not make a log look more complete.
 * <li>{@code status} and {@code recover} ignore the entry when they choose the survivor with the
 * most complete log, for the same reason.
 * </ul>
 * A file with the survivors next to the log would need none of these rules, but a storage that an
 * application implements itself could not keep that file.
 *
 * <p><b>A recovered member does not judge its own disk by its log</b>, which may have lost the
 * entry that admitted that disk. So it answers vote requests, and the candidate checks the disk
 * against its own log, as for every vote. The forced entry keeps what the log says about the other
 * survivors' disks, because an unrecorded disk could be replaced and vote twice.
 */
public final class LastResort {
    /** Terms are counted in blocks. A recovery skips some, and no leader uses those. */
    private static final long BLOCK = 1_000;
    /** The last terms of a skipped block are for forced entries, one for each member. */
    private static final long FORCED_TERMS = 100;

    private LastResort() {
    }

    /**
     * Performs the first of two recovery steps: stores a term in a block far above any that this
     * member knows. Close the storage before the second step, so that the term is durable before
     * the entry is.
     *
     * @param disk the opened storage of that member
     * @throws IllegalArgumentException naming a survivor that is no member
     */
    public static void prepare(final RaftConfig config, final Storage disk,
            final Set<Integer> survivors) {
        final RaftLog log = RaftLog.open(disk, config);
        voters(config, log.membership.upTo(lastIndexToKeep(log, disk)), survivors);
        final VoteStore votes = disk.votes();
        final long block = Math.max(votes.term(), log.lastTerm()) / BLOCK + 3;
        final long drawn = votes.term() % (BLOCK / 2);      // keeps the random part of a loss term
        votes.store(block * BLOCK + drawn, VoteStore.NOBODY, votes.promiseNs());
    }

    /**
     * Returns the members that {@link #force} would write, apart from this member's storage. Each
     * survivor is taken from the newest configuration that has it, as it may be leaving. If all
     * have priority 0, they get the default priority, as no other member is left to lead.
     *
     * @param logged the configurations in the log, newest first
     * @throws IllegalArgumentException naming a survivor that is no member
     */
    public static List<Configuration.Member> voters(final RaftConfig config,
            final List<Configuration> logged, final Set<Integer> survivors) {
        require(survivors.contains(config.self()), "member " + config.self() + ", which owns this"
                + " log, must be among the survivors: " + survivors);
        final List<Configuration.Member> left = new ArrayList<>();
        for (final int id : survivors) {
            final Optional<Configuration.Member> known = Stream.concat(logged.stream(),
                    id == config.self() || logged.isEmpty() ? Stream.of(config.configuration())
                            : Stream.empty())
                    .map(members -> members.member(id)).filter(Objects::nonNull).findFirst();
            require(known.isPresent() || id == config.self(), "member " + id + " is not among the"
                    + " members of this log: " + logged.stream().findFirst()
                            .orElse(config.configuration()));
            left.add(known.orElse(Configuration.Member.of(id, MemberRole.VOTER, "")));
        }
        final boolean hasPriority = left.stream().anyMatch(member -> member.priority() > 0);
        return left.stream().map(member -> new Configuration.Member(member.id(), member.identity(),
                MemberRole.VOTER, MemberRole.VOTER, hasPriority ? member.priority()
                        : Configuration.DEFAULT_PRIORITY, member.address())).toList();
    }

    /** The configurations in a stopped member's log, newest first. */
    public static List<Configuration> logged(final Remains remains) {
        return remains.configurations().stream()
                .map(payload -> Configuration.decode(payload, 0, payload.capacity())).toList();
    }

    /** Returns the configuration of a copy that the storage keeps outside the log. */
    public static Configuration decode(final VoteStore.Members copy) {
        return Configuration.decode(copy.configuration(), 0, copy.configuration().capacity());
    }

    /** The newest configuration that a stopped member knows, even if damage has taken its entry. */
    public static Optional<Configuration> newest(final Remains remains) {
        return isCutOff(remains) ? Optional.of(decode(remains.members()))
                : logged(remains).stream().findFirst();
    }

    private static boolean isCutOff(final Remains remains) {
        return remains.members() != null && (!remains.canGoOn()
                || remains.members().index() > remains.inspection().lastIndex());
    }

    /**
     * Throws if damage has taken a change of the voters from a stopped member's log. By the earlier
     * voters, it could elect a second leader.
     *
     * @throws IllegalArgumentException naming the voters before and after that change
     */
    public static void requireCurrentVoters(final RaftConfig config, final Remains remains) {
        final Configuration left =
                logged(remains).stream().findFirst().orElse(config.configuration());
        final Configuration lost = newest(remains).orElse(left);
        require(majorities(left).equals(majorities(lost)), "damage has taken the change of the"
                + " voters from " + majorities(left) + " to " + majorities(lost) + ", so this"
                + " member could elect a second leader; nothing was changed: if the other members"
                + " have a leader, replace this member's disk, and otherwise name the survivors"
                + " with --members, as docs/operate/repair.md#lost-majority describes");
    }

    /** Names the voters of which a majority is needed, such as "[1, 2] and [1, 2, 3]". */
    private static String majorities(final Configuration members) {
        return Configuration.voters(members.members(), Configuration.Member::before)
                + (members.isJoint() ? " and "
                        + Configuration.voters(members.members(), Configuration.Member::after)
                        : "");
    }

    /** The voters by the log of a stopped member, as it would start with them. */
    public static List<Integer> votersOf(final RaftConfig config, final Storage disk) {
        return RaftLog.open(disk, config).membership.current().members().stream()
                .filter(Configuration.Member::isVoter).map(Configuration.Member::id).toList();
    }

    /**
     * Appends a configuration with the survivors as the only voters to the log of a stopped member.
     * This is the second recovery step. The other survivors follow this member once it runs again.
     * This member gets the storage that is being recovered, because a log from before a change of
     * its disk names another, with which it could not lead.
     *
     * <p>It replaces the entry of an earlier recovery that no leader has followed, or each
     * repetition would make this log look more complete.
     *
     * <p>The entry's term depends on this member's place among the members, so that those of other
     * survivors differ. As no election has made it unique, a follower does not rely on that; see
     * {@link #dropEntryAfter}.
     *
     * @param disk      the opened storage of that member; closing it makes the entry durable
     * @param survivors the ids of the members that go on as voters, with this one among them
     * @return the new configuration
     * @throws IllegalArgumentException naming a survivor that is no member
     * @throws IllegalStateException    if the log has no room for the entry
     */
    public static Configuration force(final RaftConfig config, final Storage disk,
            final Set<Integer> survivors) {
        final RaftLog log = RaftLog.open(disk, config);
        final long kept = lastIndexToKeep(log, disk);
        final Configuration now = log.membership.asOf(kept);
        final long identity = disk.votes().identity();
        final Configuration forced = Configuration
                .forced(voters(config, log.membership.upTo(kept), survivors).stream()
                        .map(m -> m.id() == config.self() ? m.withIdentity(identity) : m).toList())
                .replacing(now);
        final long term =
                (disk.votes().term() / BLOCK - 1) * BLOCK + placeInBlock(now, config.self());
        if (!isTermOfForce(log.lastTerm(), term) || disk.votes().votedFor() != VoteStore.NOBODY) {
            throw new IllegalStateException("call prepare first, and close the storage after it");
        }
        final DirectBuffer payload = forced.encode();
        if (!log.hasRoom(payload.capacity())) {
            throw new IllegalStateException("the log has no room for one more entry;"
                    + " free some space on its disk");
        }
        if (kept < log.lastIndex()) {
            log.truncateFrom(kept + 1);          // only an append makes that durable
        }
        // After a cut this may wait for a new segment.
        log.append(term, EntryType.CONFIGURATION, 1, payload, 0, payload.capacity());
        log.storage.endBatch();
        disk.votes().storeMembers(new VoteStore.Members(log.lastIndex(), payload));
        return forced;
    }

    /** Where in its block the term of the forced entry lies that member {@code id} writes. */
    private static long placeInBlock(final Configuration before, final int id) {
        return BLOCK - FORCED_TERMS + (before.member(id) == null ? Configuration.MEMBERS_MAX
                : before.members().indexOf(before.member(id)));
    }

    /**
     * Refuses a log that ends with this member's own forced entry, if the stored term is from
     * before it. {@link #prepare} rules that out, so somebody has put older files over the
     * recovered ones, probably to undo the recovery. The member would still count only the
     * survivors, and lead in terms that the others use too.
     *
     * <p>The entry of another member proves nothing, as a follower may store it before the term.
     */
    static void requireTermOfOwnEntry(final int self, final RaftLog log, final Storage disk) {
        final long kept = lastIndexToKeep(log, disk);
        if (kept < log.lastIndex() && disk.votes().term() < log.lastTerm()
                && log.lastTerm() % BLOCK == placeInBlock(log.membership.asOf(kept), self)) {
            throw new IllegalStateException("the directory mixes files from before and after"
                    + " \"quorate recover\", as happens if a copy is copied over it; if the"
                    + " other members have a leader, replace this member's disk; otherwise run the"
                    + " same \"recover --members\" again");
        }
    }

    /**
     * Whether an entry is that of {@link #force}, judged by its term. A leader's term is close to
     * that of the entry before, or in the first half of a block if a recovery has raised it.
     */
    public static boolean isTermOfForce(final long termBefore, final long term) {
        return term - termBefore > BLOCK && term % BLOCK >= BLOCK - FORCED_TERMS;
    }

    /** Returns one of five million terms for a leader, each far above {@code term}. */
    static long termFarAbove(final long term, final long random) {
        final long drawn = Math.floorMod(random, 10_000 * BLOCK / 2);
        return (term / BLOCK + 3 + drawn / (BLOCK / 2)) * BLOCK + drawn % (BLOCK / 2);
    }

    /** Whether two terms are so far apart that a recovery must have come between them. */
    public static boolean liesBetween(final long term, final long other) {
        return Math.abs(term - other) > BLOCK;
    }

    /** Whether a log ends with the entry of {@link #force}. */
    static boolean hasWrittenEndOf(final RaftLog log) {
        return log.membership.historyIndex() == log.lastIndex()
                && isTermOfForce(log.termBeforeLast(), log.lastTerm());
    }

    /**
     * Removes the entry of {@link #force} from the end of a follower's log, unless it is known to
     * be the leader's. Its index and term do not prove that the logs agree up to it. Nothing is
     * lost: such an entry is committed only by a later one, which this member has not acknowledged.
     *
     * @param agreedIndex up to which the log is known to agree with the leader's
     */
    static void dropEntryAfter(final RaftState state, final long agreedIndex) {
        final long last = state.lastIndex();
        if (last > Math.max(agreedIndex, state.commitIndex()) && hasWrittenEndOf(state.log)) {
            state.log.truncateFrom(last);
            state.damage.onTruncated(last);
        }
    }

    private static long lastIndexToKeep(final RaftLog log, final Storage disk) {
        final Snapshot newest = disk.snapshots().newest();
        final boolean isReplaced =
                hasWrittenEndOf(log) && (newest == null || newest.lastIndex() < log.lastIndex());
        return log.lastIndex() - (isReplaced ? 1 : 0);
    }

    /**
     * The last term of a log as an election compares it. A forced entry counts as a fixed step,
     * so that among recovered members the most complete log wins.
     */
    static long lastTermForVotes(final RaftLog log) {
        return hasWrittenEndOf(log) ? log.termBeforeLast() + BLOCK : log.lastTerm();
    }
}
