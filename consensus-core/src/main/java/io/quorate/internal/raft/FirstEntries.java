package io.quorate.internal.raft;

import io.quorate.raft.Configuration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Appends the entries with which a leader begins its term. Only with an entry of its own term can
 * it commit those of earlier ones (§8). That entry is an upgrade if one is due, or else a no-op.
 *
 * <p>A leader that may lack committed entries begins a new history first, so that every log with an
 * entry of its term has that one too. Only the upgrade that founds a cluster comes before it.
 *
 * <p>A history ends sessions and delays locks only under the versions that know those rules. So it
 * begins again behind an upgrade. If a crash separates the two, the next leader sees that from the
 * end of its log.
 */
final class FirstEntries {
    private enum Kind {
        HISTORY, UPGRADE, NO_OP
    }

    private final RaftState state;
    private final Queue<Kind> due = new ArrayDeque<>();
    private int version;                     // of the upgrade
    private long floorMs;                    // of the history that begins again

    FirstEntries(final RaftState state) {
        this.state = state;
    }

    /**
     * Decides what this term begins with.
     *
     * @param mayLackEntries whether this log may lack committed entries
     */
    void begin(final boolean mayLackEntries) {
        version = Math.max(state.upgrade.firstVersion(),
                mayLackEntries ? state.upgrade.lostVersion() : 0);
        final boolean upgrades = !state.upgrade.isInLog(version);
        final boolean repeatsHistory = endsWithOldHistory() || endsWithNamedRestore();
        floorMs = repeatsHistory ? state.configuration().floorMs() : 0;
        due.clear();
        if (mayLackEntries && upgrades && state.lastIndex() > 0) {
            due.add(Kind.HISTORY);
        }
        if (upgrades) {
            due.add(Kind.UPGRADE);
        }
        if (mayLackEntries || repeatsHistory) {
            due.add(Kind.HISTORY);
        }
        if (!upgrades) {
            due.add(Kind.NO_OP);
        }
    }

    /** Whether a history began under an older version, and at most a first entry has followed. */
    private boolean endsWithOldHistory() {
        final long index = state.membership.historyIndex();
        return index >= Math.max(state.log.firstIndex(), state.lastIndex() - 1)
                && !state.upgrade.hasBaselineAt(index);
    }

    /** See {@link BackupRestoreBootstrap#beginLog}. Only a restore names no member's storage. */
    private boolean endsWithNamedRestore() {
        return state.lastIndex() > 0 && state.membership.historyIndex() == state.lastIndex()
                && LastResort.liesBetween(state.log.lastTerm(), state.term())
                && state.configuration().members().stream()
                        .allMatch(member -> member.identity() == Configuration.UNBOUND);
    }

    /** Appends the entries that are still due, as far as the storage is ready for them. */
    void append() {
        while (!due.isEmpty() && append(due.element())) {
            due.remove();
        }
    }

    private boolean append(final Kind kind) {
        return switch (kind) {
            case HISTORY -> state.log.append(state.term(),
                    state.configuration().asNewHistory().withFloorMs(floorMs));
            case UPGRADE -> state.upgrade.append(state.term(), version);
            case NO_OP -> state.upgrade.appendNoOp(state.term());
        };
    }

    /** Whether all are in the log, so that commands may follow. */
    boolean areAppended() {
        return due.isEmpty();
    }
}
