package io.quorate.node.addresses;

import java.util.ArrayList;
import java.util.List;

/**
 * The processes that have lately sent as one peer: one as a rule, two after a restart or beside a
 * clone. Of two that run at once, the one that answers at the peer's address is the member.
 */
final class PeerProcessTracker {
    private static final int COUNT_MAX = 4;
    private static final int FORGOTTEN_TICKS = 8 * PeerAddressChooser.TICKS_PER_TRY;

    private final List<PeerProcess> all = new ArrayList<>();
    private PeerProcess answering;       // the last that answered a probe; null if none did

    /** The process of that incarnation; null if it is new. */
    PeerProcess find(final int incarnation) {
        if (answering != null && answering.incarnation == incarnation) {
            return answering;
        }
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).incarnation == incarnation) {
                return all.get(i);
            }
        }
        return null;
    }

    /** Adds a process. If the list is full, drops the one that has been silent longest. */
    PeerProcess add(final int incarnation, final long newestProbe) {
        if (all.size() == COUNT_MAX) {
            PeerProcess quietest = null;
            for (final PeerProcess process : all) {
                if (process != answering
                        && (quietest == null || process.silentTicks() > quietest.silentTicks())) {
                    quietest = process;
                }
            }
            all.remove(quietest);
        }
        all.add(new PeerProcess(incarnation, newestProbe));
        return all.get(all.size() - 1);
    }

    /**
     * Records that {@code process} has answered a probe, and so is the real member. Other processes
     * that were known before that probe are ignored from now on.
     */
    void onAnswer(final PeerProcess process, final long probe) {
        answering = process;
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i) != process && all.get(i).firstProbe < probe) {
                all.get(i).ignore();
            }
        }
    }

    /** Forgets which process is the member, until one answers a probe again. */
    void forgetAnswer() {
        answering = null;
    }

    void onTick() {
        for (int i = all.size() - 1; i >= 0; i--) {
            all.get(i).onTick();
            if (all.get(i) != answering && all.get(i).silentTicks() > FORGOTTEN_TICKS) {
                all.remove(i);
            }
        }
    }

    /** The last process that answered at the peer's address; null if none did. */
    PeerProcess answering() {
        return answering;
    }

    /** The most recently heard live process other than the confirmed member; null if none. */
    PeerProcess other() {
        PeerProcess other = null;
        for (int i = 0; i < all.size(); i++) {
            final PeerProcess process = all.get(i);
            if (process != answering && process.isAlive()
                    && (other == null || process.silentTicks() <= other.silentTicks())) {
                other = process;
            }
        }
        return other;
    }

    /** Returns a second running process that claims to be this peer; null if there is none. */
    PeerProcess rival() {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).isRival()) {
                return all.get(i);
            }
        }
        return null;
    }

    /** Whether a process other than the confirmed member may be running at {@code address}. */
    boolean mayHaveOtherAt(final String address) {
        for (int i = 0; i < all.size(); i++) {
            final PeerProcess process = all.get(i);
            if (process != answering && (process.isAlive() || process.isRival())
                    && (process.ownAddress().isEmpty() || process.ownAddress().equals(address))) {
                return true;
            }
        }
        return false;
    }

    /** Whether none of the peer's processes has sent a message recently. */
    boolean areSilent() {
        return (answering == null || !answering.isAlive()) && other() == null;
    }
}
