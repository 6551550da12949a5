package io.quorate.peers;

import java.util.List;
import java.util.stream.Collectors;

/**
 * What is measured side by side.
 *
 * @param kinds the peers, in the order of the table
 * @param plan  what each fork does
 * @param forks of each peer
 * @param external what forks must know of peers that are not ours
 */
record PeerComparisonPlan(List<PeerKind> kinds, ForkPlan plan, int forks,
        UserSuppliedPeers external) {
    PeerComparisonPlan {
        kinds = List.copyOf(kinds);
    }

    /** Returns the systems that can be measured on this machine with the plan's durability. */
    List<PeerKind> able() {
        return kinds.stream().filter(kind -> kind.hindrance(plan.durability()).isEmpty()).toList();
    }

    /** Estimates how many seconds the whole comparison takes. */
    int seconds() {
        return forks * able().stream().mapToInt(plan::seconds).sum();
    }

    /** Describes this comparison in one line, for the progress output. */
    String describe() {
        return "Three nodes of each of " + able().size() + " peers on this machine, "
                + able().stream().map(plan::links).distinct().sorted()
                        .map(links -> "links " + links.label() + ", ").collect(Collectors.joining())
                + plan.durability().label() + ", commands of "
                + String.join(", ", plan.payloads().stream().map(String::valueOf).toList())
                + " bytes, " + forks + (forks == 1 ? " fork" : " forks in turns") + "; about "
                + Math.max(1, Math.round(seconds() / 60.0)) + " min.";
    }
}
