package io.quorate.locks;

import static io.quorate.locks.SimulatedWorld.MS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private final List<String> writes = new ArrayList<>();
    private long newestIndex;
    private String broken;                               // null while all rules hold

    LockRules(final SimulatedWorld world) {
        this.world = world;
    }

    /** Notes the first rule that is broken; clients would swallow an exception. */
    void require(final boolean holds, final String rule, final Object detail) {
        if (!holds && broken == null) {
            broken = rule + ": " + detail + ", at " + world.nowNs() / MS + " ms";
        }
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

    void onHolder(final String name, final Holder holder) {
        final Holder before = holder(name);
        holders.put(name, holder);
        if (holder.token() != 0 && !holder.equals(before)) {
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
        writes.add(change);
    }

    int grants() {
        return grantedTo.size();
    }

    /** All writes in the log's order. */
    List<String> writes() {
        return writes;
    }

    /** The keys and values after that many writes. */
    SortedMap<String, String> stateAfter(final int count) {
        final SortedMap<String, String> state = new TreeMap<>();
        writes.subList(0, count).forEach(write -> state.put(write.substring(0, KEY_LENGTH),
                write.substring(KEY_LENGTH)));
        return state;
    }

    // ---- the owners -----------------------------------------------------------------------------

    void onGranted(final String name, final String owner, final long token) {
        require(owner.equals(grantedTo.get(token)), "a token has one owner", token);
        require(holder(name).token() == token, "a grant after the session's end is none", owner);
    }

    /** An owner that runs has just found its lock valid. */
    void onBelieved(final String name, final String owner, final long token) {
        require(holder(name).token() == token, "the owner gives up before the cluster", owner);
    }

    /** An owner's callback runs, and was not told to return. */
    void onLeading(final String owner, final long token, final long runningNs) {
        require(holder(LEADERSHIP).token() == token || runningNs < TELLING_NS,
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
