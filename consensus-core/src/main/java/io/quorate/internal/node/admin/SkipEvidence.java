package io.quorate.internal.node.admin;

import io.quorate.internal.messages.HeldEntryState;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Decides from what the members know of an entry whether it may be skipped. Every member must pause
 * before it and know that it has never executed it, and one must have failed at it.
 *
 * <p>A silent member blocks the skip, because it may be the one whose program could execute the
 * entry, and has answered a client. The failure is required too, because an {@code ExecutionRecord}
 * can be out of date after a power failure. That alone then causes a refusal, and no loss.
 *
 * @param states by member id
 */
record SkipEvidence(long index, SortedMap<Integer, HeldEntryState> states) {
    /** Returns why the leader must wait before it can decide; null if it need not. */
    String reasonToWait() {
        return !has(HeldEntryState.NOT_PAUSED) || has(HeldEntryState.EXECUTED) ? null
                : "entry " + index + " is not skipped, because " + named(HeldEntryState.NOT_PAUSED)
                        + " may have executed it; start every member with it in hold-entries and"
                        + " wait until \"status\" shows " + (index - 1) + " as applied, or remove"
                        + " a member that will not return";
    }

    /** Returns why the entry must not be skipped; null if it may be. */
    String refusal(final boolean withTimers) {
        if (has(HeldEntryState.EXECUTED)) {
            return named(HeldEntryState.EXECUTED) + " executed entry " + index + " successfully,"
                    + " so a client may rely on it; if the index is wrong, correct hold-entries and"
                    + " restart the members; otherwise fix the program or the host of the members"
                    + " that fail";
        }
        if (has(HeldEntryState.UNKNOWN)) {
            return named(HeldEntryState.UNKNOWN) + " may have executed entry " + index
                    + " without a record, so a client may rely on it; fix the program, or see"
                    + " docs/operate/repair.md#skip-a-command";
        }
        if (!has(HeldEntryState.COMMAND_FAILED) && !has(HeldEntryState.TIMER_FAILED)) {
            return "no member has a record of failing at entry " + index + "; compare the index"
                    + " with the members' error message; if it is right, start one member without"
                    + " it in hold-entries, so that it fails again, and then with it. A hang or a"
                    + " crash counts from the second time";
        }
        if (withTimers == has(HeldEntryState.TIMER_FAILED)) {
            return null;
        }
        return withTimers
                ? "no timer has failed at entry " + index + "; skip it without --timers, and"
                        + " without +timers in hold-entries"
                : "a timer has failed at entry " + index + "; add --timers";
    }

    private boolean has(final HeldEntryState state) {
        return states.containsValue(state);
    }

    private String named(final HeldEntryState state) {
        final List<Integer> ids = states.entrySet().stream()
                .filter(member -> member.getValue() == state).map(Map.Entry::getKey).toList();
        return ids.size() == 1 ? "member " + ids.getFirst() : "members " + ids;
    }
}
