package io.quorate.locks;

import static io.quorate.locks.SimulatedWorld.MS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the log says of locks and keys, and the rules that hold owners and watchers against it. */
final class LockRules {
    static final String LEADERSHIP = "scheduler";
    static final String LOCK = "invoice";
    static final List<String> NAMES = List.of(LEADERSHIP, LOCK);
    /** All keys have this length, so that a change is its key and its value in one text. */
    static final int KEY_LENGTH = 3;
    /** The check of a lease's clocks is due after a twentieth of the longest timeout. */
    private static final long TELLING_NS = 250 * MS;
    private static final long RELEASING_NS = 8_000 * MS;
    private static final Holder NOBODY = new Holder("", 0);

    private final SimulatedWorld world;
    private final Map<String, Holder> holders = new HashMap<>();
    private final Map<String, Long> newestTokens = new HashMap<>();
    private final Map<Long, String> grantedTo = new HashMap<>();
    private final Map<Long, Long> releasedNs = new HashMap<>();
    private final List<List<String>> histories = new ArrayList<>(List.of(new ArrayList<>()));
    private final List<Long> writeIndexes = new ArrayList<>();   // of the present history's writes
    private final Set<Long> oldTokens = new HashSet<>();         // granted by earlier histories
    private long survivingIndex;                         // entries up to here are applied again
    private long newestIndex;
    private String watched = "";                         // the beginning of the rules that count
    private String broken;                               // null while all rules hold

    LockRules(final SimulatedWorld world) {
        this.world = world;
    }

    /** Notes the first rule that is broken; clients would swallow an exception. */
    void require(final boolean holds, final String rule, final Object detail) {
        if (!holds && broken == null && rule.startsWith(watched)) {
            broken = rule + ": " + detail + ", at " + world.nowNs() / MS + " ms";
        }
    }

    /** Ignores all other rules, for a hole that breaks several. */
    void watchOnly(final String rule) {
        watched = rule;
    }

    String broken() {
        return broken;
    }

    // ---- the log --------------------------------------------------------------------------------

    boolean isFirstApplyOf(final long index) {
        final boolean isFirst = index > newestIndex;
        newestIndex = Math.max(newestIndex, index);
        return isFirst;
    }

    long newestIndex() {
        return newestIndex;
    }

    /**
     * Begins a new history.
     *
     * @param keptIndex up to here it is the same as the last one
     * @param lastIndex the end of the log from which it goes on
     */
    void onLoss(final long keptIndex, final long lastIndex) {
        writeIndexes.removeIf(index -> index > keptIndex);
        histories.add(new ArrayList<>(writes().subList(0, writeIndexes.size())));
        oldTokens.addAll(grantedTo.keySet());
        holders.clear();
        newestIndex = keptIndex;
        survivingIndex = lastIndex;
    }

    void onHolder(final String name, final Holder holder) {
        final Holder before = holders.put(name, holder);     // null at a history's first look
        if (holder.token() != 0 && before != null && !holder.equals(before)
                && newestIndex > survivingIndex) {
            require(!grantedTo.containsKey(holder.token()), "a token has one owner", holder);
            require(holder.token() > newestTokens.getOrDefault(name, 0L), "tokens rise", holder);
            grantedTo.put(holder.token(), holder.owner());
            newestTokens.put(name, holder.token());
        }
    }

    private Holder holder(final String name) {
        return holders.getOrDefault(name, NOBODY);
    }

    void onWritten(final String lock, final long token, final String change) {
        require(token == holder(lock).token(), "no write of a former owner is taken", change);
        require(!writes().contains(change), "a command is executed once", change.trim());
        writes().add(change);
        writeIndexes.add(newestIndex);
    }

    int grants() {
        return grantedTo.size();
    }

    long highestToken() {
        return grantedTo.keySet().stream().max(Long::compare).orElse(0L);
    }

    /** All writes of the present history, in the log's order. */
    List<String> writes() {
        return histories.getLast();
    }

    /** The writes of each history, oldest first. */
    List<List<String>> histories() {
        return histories;
    }

    /** The keys and values after that many writes. */
    static SortedMap<String, String> stateAfter(final List<String> writes, final int count) {
        final SortedMap<String, String> state = new TreeMap<>();
        writes.subList(0, count).forEach(write -> state.put(write.substring(0, KEY_LENGTH),
                write.substring(KEY_LENGTH)));
        return state;
    }

    // ---- the owners -----------------------------------------------------------------------------

    void onGranted(final String name, final String owner, final long token) {
        require(owner.equals(grantedTo.get(token)), "a token has one owner", token);
        require(mayTrust(name, token), "a grant after the session's end is none", owner);
    }

    /** The owner of a lost history's grant cannot know of the loss; it must only be alone. */
    private boolean mayTrust(final String name, final long token) {
        return holder(name).token() == token || oldTokens.contains(token);
    }

    /** An owner was told that its write is applied. */
    void onAcknowledged(final String change) {
        require(histories.stream().anyMatch(writes -> writes.contains(change)),
                "a reply is that of the client's own command", change.trim());
    }

    /** An owner that runs has just found its lock valid. */
    void onBelieved(final String name, final String owner, final long token) {
        require(mayTrust(name, token), "the owner gives up before the cluster", owner);
    }

    /** An owner's callback runs, and was not told to return. */
    void onLeading(final String owner, final long token, final long runningNs) {
        require(mayTrust(LEADERSHIP, token) || runningNs < TELLING_NS,
                "a leader is told that it is none", owner);
    }

    void onReleased(final long token) {
        releasedNs.put(token, world.nowNs());
    }

    /** Call it while no fault has struck since that time. */
    void checkNoLeftover(final long calmSinceNs) {
        holders.values().forEach(holder -> require(!releasedNs.containsKey(holder.token())
                || world.nowNs() - Math.max(calmSinceNs, releasedNs.get(holder.token()))
                        < RELEASING_NS, "nothing that was given up blocks others", holder));
    }
}
