package io.quorate.server;

import io.quorate.port.StorageInspection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What {@code recover --dry-run} prints of one shard: what would be kept, and what lost. */
final class RecoveryPreview {
    private RecoveryPreview() {
    }

    /** Returns the lines; {@code survivors} is empty if the members stay as they are. */
    static List<String> of(final StorageInspection found, final Set<Integer> survivors) {
        final List<String> lines = new ArrayList<>();
        if (found.snapshotIndex() > 0) {
            lines.add("would keep the snapshot of "
                    + new LogEnd(found.snapshotTerm(), found.snapshotIndex()));
        }
        lines.add(found.firstIndex() > found.lastIndex() ? "would keep no entries of the log"
                : "would keep entries " + found.firstIndex() + " to " + found.lastIndex()
                        + " of the log");
        final LogEnd end = LogEnd.of(found);
        lines.add("the log would end with " + end + (end.index() == found.lastIndex() ? ""
                : ", not counting the entry of an earlier recover"));
        addLosses(found, lines);
        if (!survivors.isEmpty()) {
            lines.add("would make members " + survivors + " the only voters, and lose all entries"
                    + " that only other members hold; all sessions would end");
        }
        lines.add(found.refusal() == null ? "the member accepts its directory as it is"
                : "the member refuses its directory as it is: " + found.refusal());
        return lines;
    }

    private static void addLosses(final StorageInspection found, final List<String> lines) {
        found.losses().forEach(loss -> lines.add("would lose bytes: " + loss.description()));
        if (found.reachedIndex() > found.lastIndex()) {
            lines.add("would lose entries " + (found.lastIndex() + 1) + " to "
                    + found.reachedIndex() + " at least, which this member has held");
        } else if (found.refusal() != null) {
            lines.add("entries after " + found.lastIndex() + " may be lost without a trace");
        } else if (found.losses().isEmpty()) {
            lines.add("would lose nothing that this directory holds");
        }
    }
}
