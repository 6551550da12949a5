package io.quorate.internal.node.addresses;

import io.quorate.internal.raft.Raft;
import io.quorate.raft.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Names clones, and members that listen where nobody looks for them, with the remedy. Each is
 * logged once when it appears, and is part of the node's explanation while it lasts.
 */
final class AddressWarnings {
    private final Raft raft;
    private final PeerAddresses addresses;
    private List<String> logged = List.of();
    private long seenTicks;

    AddressWarnings(final Raft raft, final PeerAddresses addresses) {
        this.raft = raft;
        this.addresses = addresses;
    }

    /** Logs new warnings. Checks once a tick, and allocates only while something is wrong. */
    void logNew(final Consumer<String> log) {
        if (seenTicks == addresses.ticks()) {
            return;
        }
        seenTicks = addresses.ticks();
        if (isAnythingWrong() || !logged.isEmpty()) {
            final List<String> now = sentences();
            now.stream().filter(sentence -> !logged.contains(sentence))
                    .forEach(sentence -> log.accept("sees that " + sentence));
            logged = now;
        }
    }

    private boolean isAnythingWrong() {
        for (final PeerAddressChooser route : addresses.routes()) {
            if (hasDouble(route) || isElsewhere(route)) {
                return true;
            }
        }
        return isUnreached();
    }

    /** The current warnings. */
    List<String> sentences() {
        final List<String> sentences = new ArrayList<>();
        for (final PeerAddressChooser route : addresses.routes()) {
            if (hasDouble(route)) {
                sentences.add(ofDouble(route));
            } else if (isElsewhere(route)) {
                sentences.add(ofElsewhere(route));
            }
        }
        if (isUnreached()) {
            sentences.add(ofUnreached());
        }
        return sentences;
    }

    private static boolean hasDouble(final PeerAddressChooser route) {
        final PeerProcess rival = route.processes.rival();
        return route.isAnswered() && rival != null && route.hasStorage(rival)
                && (!rival.ownAddress().isEmpty()
                        || rival.ageTicks() > 2 * PeerAddressChooser.TICKS_PER_TRY);
    }

    private static String ofDouble(final PeerAddressChooser route) {
        final PeerProcess member = route.processes.answering();
        final String here = route.candidates().contains(member.ownAddress()) ? member.ownAddress()
                : member.reachedAt();
        final String there = route.processes.rival().ownAddress();
        return "two processes claim to be member " + route.id + ": one answers at " + here
                + ", and another process with the same identity, a clone or an old copy, "
                + (there.isEmpty()
                        ? "sends from an unknown address and is ignored; find it and stop it"
                        : "listens at " + there + " and is ignored; stop it, or permanently stop"
                                + " the first process and run: " + move(route.id, there));
    }

    private static boolean isElsewhere(final PeerAddressChooser route) {
        final PeerProcess other = route.processes.other();
        return route.isMember() && !route.isAnswered() && other != null && route.hasStorage(other)
                && other.ageTicks() > PeerAddressChooser.TICKS_PER_TRY && !other.ownAddress()
                        .isEmpty()
                && !route.candidates().contains(other.ownAddress());
    }

    private static String ofElsewhere(final PeerAddressChooser route) {
        final String there = route.processes.other().ownAddress();
        return "member " + route.id + " does not answer at "
                + String.join(" or ", route.candidates()) + ", and a process with its identity"
                + " says that it listens at " + there + "; if the member has moved there, run: "
                + move(route.id, there);
    }

    /**
     * Whether this member receives nothing, and listens at an address other than the one in its
     * log.
     */
    private boolean isUnreached() {
        final Configuration.Member recorded = raft.configuration().member(addresses.self());
        if (recorded == null || recorded.address().isEmpty() || raft.leaderId() != 0
                || recorded.address().equals(addresses.ownAddress())
                || addresses.ticks() <= 3 * PeerAddressChooser.TICKS_PER_TRY) {
            return false;
        }
        for (final PeerAddressChooser route : addresses.routes()) {
            if (!route.isSilent()) {
                return false;
            }
        }
        return true;
    }

    private String ofUnreached() {
        return "no other member reaches this member at " + addresses.ownAddress() + ", and its log"
                + " records its address as "
                + raft.configuration().member(addresses.self()).address() + "; if its directory is"
                + " a copy of one that is in use, stop this member; if it has moved, put the new"
                + " address into the other members' configuration files, or run: "
                + move(addresses.self(), addresses.ownAddress());
    }

    private static String move(final int id, final String address) {
        return "members move " + id + " "
                + (AddressChanges.isWildcard(address) ? "HOST:PORT" : address);
    }
}
