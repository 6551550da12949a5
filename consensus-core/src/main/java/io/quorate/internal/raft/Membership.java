package io.quorate.internal.raft;

import static io.quorate.raft.Configuration.voters;

import io.quorate.raft.Configuration;
import io.quorate.raft.Configuration.Member;
import io.quorate.raft.MemberRole;
import io.quorate.wire.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/**
 * The configurations in the log. The newest one is in effect, committed or not (thesis §4.1). If
 * its entry is truncated, the one before is in effect again.
 */
public final class Membership {
    /** A configuration; {@code isRepetition} if it begins a new history and changes no member. */
    private record Entry(long index, Configuration configuration, boolean isRepetition) {
    }

    /** Only the newest change can be truncated: the two newest have all members that matter. */
    private static final int RECENT = 2;

    final MemberSlots slots;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final IntPredicate isNamed = this::isNamed;
    private final int[] displacedIds = new int[MemberSlots.CAPACITY];      // by slot; 0 for none
    private Quorum quorum;
    private long version;
    private long historyIndex;                   // of the newest forced configuration; 0 for none
    private long refused;

    /** Starts with the members from the settings, until the log has a configuration. */
    Membership(final Configuration initial, final int self) {
        slots = new MemberSlots(self);
        put(0, initial);
    }

    /** The configuration in effect. */
    Configuration current() {
        return entries.getFirst().configuration();
    }

    /** Returns the log index of the configuration in effect; 0 if it comes from the settings. */
    long index() {
        return entries.getFirst().index();
    }

    /**
     * Returns whether the voters are changing: the configuration is joint, or the entry that ends a
     * joint one is not committed.
     */
    boolean isChanging(final long commitIndex) {
        return current().isJoint() || index() > commitIndex
                && changes().skip(1).limit(1).anyMatch(e -> e.configuration().isJoint());
    }

    /** The quorum of the configuration in effect, by slot. */
    Quorum quorum() {
        return quorum;
    }

    /**
     * Returns whether any configuration in the log or snapshot includes this member. A member that
     * was never included must not vote.
     */
    boolean hasBeenMember() {
        final int self = slots.idOf(MemberSlots.SELF);
        return entries.stream().anyMatch(entry -> entry.configuration().member(self) != null);
    }

    /** Whether this member is a voter. */
    boolean isVoter() {
        return quorum.includes(MemberSlots.SELF);
    }

    /**
     * Whether the newest configuration in the log lacks this member: it is being removed, or has
     * not yet received the entry that adds it. A removed member cannot count on hearing from a
     * leader again, not even that its removal is committed.
     */
    public boolean excludesSelf() {
        return index() > 0 && current().member(slots.idOf(MemberSlots.SELF)) == null;
    }

    /**
     * Returns whether this member may lead. A removed voter still may until its removal is
     * committed (thesis §4.2.2).
     */
    boolean mayLead(final long commitIndex) {
        return isVoter() || index() > commitIndex && changes().skip(1).findFirst()
                .map(before -> before.configuration().member(slots.idOf(MemberSlots.SELF)))
                .filter(Member::isVoter).isPresent();
    }

    /** The members of the configuration in effect, then those of the one before it. */
    public List<Member> recent() {
        return changes().limit(RECENT).flatMap(e -> e.configuration().members().stream())
                .toList();
    }

    /** The configurations without repetitions, newest first. */
    private Stream<Entry> changes() {
        return entries.stream().filter(entry -> !entry.isRepetition());
    }

    void append(final long index, final DirectBuffer payload, final int offset, final int length) {
        final Configuration next = Configuration.decode(payload, offset, length);
        if (index() > 0 && !next.isForced()) {
            requireSuccessor(next);
        }
        put(index, next);
    }

    /**
     * Checks that {@code next} may follow the current configuration. Voters may change only by
     * entering and then leaving a joint configuration (§6).
     */
    private void requireSuccessor(final Configuration next) {
        final List<Integer> voters = voters(next.members(), Member::before);
        final boolean isEntry = voters.equals(voters(current().members(), Member::before))
                && !current().isJoint();
        final boolean isExit = voters.equals(voters(current().members(), Member::after))
                && !next.isJoint();
        if (!isEntry && !isExit) {
            throw new InvariantViolation("voters changed without both majorities (§6): from "
                    + current() + " to " + next);
        }
    }

    /** Replaces all configurations by that of a snapshot, whose entry is committed. */
    void resetTo(final long index, final Configuration configuration) {
        entries.clear();
        put(index, configuration);
    }

    /**
     * Whether the members are unchanged since the configuration at {@code index}, ignoring storage
     * identities. A change that was undone counts too, or a late request would bring back a member
     * that was added and removed meanwhile.
     */
    boolean isUnchangedSince(final long index) {
        final List<Member> members = withoutIdentities(current());
        return entries.stream()
                .takeWhile(entry -> withoutIdentities(entry.configuration()).equals(members))
                .anyMatch(entry -> entry.index() == index);
    }

    private static List<Member> withoutIdentities(final Configuration configuration) {
        return configuration.members().stream().map(member -> new Member(member.id(),
                Configuration.UNBOUND, member.before(), member.after(), member.priority(),
                member.address())).toList();
    }

    /** Returns the configuration that was in effect at log index {@code index}. */
    public Configuration asOf(final long index) {
        return entryAsOf(index).configuration();
    }

    /** The configurations of the log's entries up to {@code index}, newest first. */
    List<Configuration> upTo(final long index) {
        return entries.stream().filter(entry -> entry.index() > 0 && entry.index() <= index)
                .map(Entry::configuration).toList();
    }

    /** The entry at which the log's newest history begins; 0 if it knows of none. */
    public long historyIndex() {
        return historyIndex;
    }

    /** Returns the log index of the configuration that was in effect at {@code index}. */
    long indexAsOf(final long index) {
        return entryAsOf(index).index();
    }

    private Entry entryAsOf(final long index) {
        return entries.stream().filter(entry -> entry.index() <= index).findFirst().orElseThrow();
    }

    void truncateFrom(final long index) {
        while (entries.getFirst().index() >= index && entries.size() > 1) {
            entries.pop();
        }
        onConfigurationChange();
    }

    private void put(final long index, final Configuration configuration) {
        entries.push(new Entry(index, configuration, configuration.isForced() && !entries.isEmpty()
                && configuration.members().equals(current().members())));
        onConfigurationChange();
    }

    /** A number that rises whenever the configuration in effect may have changed. */
    public long version() {
        return version;
    }

    private void onConfigurationChange() {
        version++;
        historyIndex = entries.stream().filter(entry -> entry.configuration().isForced())
                .mapToLong(Entry::index).findFirst().orElse(0);
        for (final Member member : current().members()) {
            if (slots.assign(member.id(), isNamed) < 0) {
                throw new InvariantViolation("no slot is left for member " + member.id());
            }
        }
        quorum = new Quorum(voterSlots(Member::before),
                voterSlots(Member::after));
    }

    private int[] voterSlots(final Function<Member, MemberRole> role) {
        return voters(current().members(), role).stream().mapToInt(slots::slotOf).toArray();
    }

    private boolean isNamed(final int id) {
        return changes().limit(RECENT).anyMatch(e -> e.configuration().member(id) != null);
    }

    /**
     * Returns the slot of a message's sender, assigning one even if this log does not know the
     * sender yet. Returns -1 and counts a refusal if the sender has this member's id, or no slot is
     * free.
     */
    int senderSlot(final Message message) {
        final int slot = slots.assign(message.from(), isNamed);
        return slot <= MemberSlots.SELF ? countRefused() : slot;
    }

    /**
     * Returns the sender's slot; -1 if the configuration names a storage other than
     * {@code identity} for it. This keeps a member that has lost its disk from voting twice.
     */
    int senderSlot(final Message message, final long identity) {
        final int slot = senderSlot(message);
        if (slot < 0) {
            return slot;
        }
        final boolean isAccepted = current().acceptsIdentity(message.from(), identity);
        displacedIds[slot] = isAccepted ? 0 : message.from();
        return isAccepted ? slot : countRefused();
    }

    /**
     * Whether the last reply of member {@code id} came from a storage other than the one that the
     * log names.
     */
    boolean hasOtherStorage(final int slot, final int id) {
        return displacedIds[slot] == id && current().member(id) != null;
    }

    int countRefused() {
        refused++;
        return -1;
    }

    long refused() {
        return refused;
    }
}
