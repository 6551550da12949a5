package io.quorate.internal.node.addresses;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.internal.messages.AddressReport;
import io.quorate.internal.node.addresses.AddressProbes.ConfigurationRecency;
import io.quorate.internal.raft.Raft;
import io.quorate.raft.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the address of one peer: that in this member's file or, where no process with the peer's
 * storage answers, that in the log. They are tried in turn, and the one that answers is kept. The
 * likeliest gets three times as long, as a connection may be slow to open.
 *
 * <p>An address that only the peer's own file has is never tried, as the process there may be a
 * clone. One that a newer configuration gives it is: this member may have missed that entry.
 */
final class PeerAddressChooser {
    /** For so many ticks an address is tried, and a process that was heard counts as alive. */
    static final int TICKS_PER_TRY = 4;

    final int id;
    final PeerProcessTracker processes = new PeerProcessTracker();
    private final int ticksPerTry;
    private String inFile = "";
    private byte[] inFileAsBytes = {};
    private String inLog = "";
    private String inNewerLog = "";
    private ConfigurationRecency newerLog = ConfigurationRecency.EMPTY;
    private Configuration.Member member;         // null if the configuration does not name it
    private long configurationIndex;
    private List<String> candidates = List.of();
    private String address = "";
    private String likeliest = "";               // the file's, or where the peer was last
    private int triedTicks;                      // at this address, without an answer
    private int unconfirmedTicks;                // in which it was heard and answered no probe
    private int ageTicks;
    private long newestProbe;
    private long probeBeforeAddress;             // later ones were sent to the present address
    private long owedAnswer = AddressReport.UNASKED;

    /**
     * Creates a route without an address.
     *
     * @param probe the number that those of its probes follow
     */
    PeerAddressChooser(final int id, final int self, final long probe) {
        this.id = id;
        // Two members that try in step could miss each other for ever.
        ticksPerTry = TICKS_PER_TRY + (id < self ? 1 : 0);
        newestProbe = probe;
        probeBeforeAddress = probe;
    }

    /**
     * Sets the peer's addresses from the configuration file and from the log; empty means none.
     *
     * @param now      the peer in the newest configuration; null if that does not name it
     * @param isLeader whether this member leads; if so, it switches at once to a new address in its
     *     log
     */
    void update(final String file, final String log, final Configuration.Member now,
            final ConfigurationRecency age, final boolean isLeader) {
        final boolean isOrdered = isLeader && now != null && !now.address().isEmpty()
                && (member == null || !member.address().equals(now.address()));
        inFile = file;
        inFileAsBytes = file.getBytes(UTF_8);
        inLog = log;
        member = now;
        configurationIndex = age.configurationIndex();
        inNewerLog = newerLog.isNewerThan(age) ? inNewerLog : "";
        updateCandidates();
        if (isOrdered && !address.equals(now.address())) {
            processes.forgetAnswer();
            stayAt(now.address());
        }
    }

    private void updateCandidates() {
        candidates = Stream.of(inFile, inLog, inNewerLog)
                .filter(candidate -> !candidate.isEmpty()).distinct().toList();
        if (!candidates.isEmpty() && !candidates.contains(address)) {
            stayAt(candidates.get(0));
        }
        final PeerProcess answering = processes.answering();
        if (answering != null && !(candidates.contains(answering.reachedAt())
                && hasStorage(answering))) {
            processes.forgetAnswer();
        }
    }

    private void stayAt(final String next) {
        likeliest = next;
        goTo(next);
    }

    private void goTo(final String next) {
        if (!next.equals(address)) {
            address = next;
            triedTicks = 0;
            probeBeforeAddress = newestProbe;
        }
    }

    /**
     * Registers a new process of the peer. If the peer was silent, its most likely address gets a
     * new timeout.
     */
    PeerProcess onNewProcess(final int incarnation) {
        if (processes.areSilent() && address.equals(likeliest)) {
            triedTicks = 0;
        }
        return processes.add(incarnation, newestProbe);
    }

    /**
     * Records a process's address report. May switch to that address if the peer answers at no
     * other.
     */
    void onReport(final PeerProcess process, final AddressReport report, final Raft raft) {
        boolean isTime = process.onReport(report) || triedTicks >= TICKS_PER_TRY;
        if (report.isRecorded() && !candidates.contains(process.ownAddress())) {
            final ConfigurationRecency its = new ConfigurationRecency(report.term(),
                    report.configurationIndex());
            if (its.isNewerThan(ConfigurationRecency.of(raft))) {
                isTime = true;
                inNewerLog = process.ownAddress();
                newerLog = its;
                updateCandidates();
            }
        }
        if (!onAnswer(process, report.number()) && isTime && !isAnswered() && hasStorage(process)
                && candidates.contains(process.ownAddress())) {
            stayAt(process.ownAddress());
        }
    }

    /** Notes the answer to a probe; returns whether the member was found at the present address. */
    boolean onAnswer(final PeerProcess process, final long probe) {
        if (probe <= probeBeforeAddress || probe > newestProbe) {
            return false;
        }
        probeBeforeAddress = probe;              // a late copy of the answer proves nothing
        if (!hasStorage(process)) {
            if (processes.answering() == process) {
                processes.forgetAnswer();
            }
            return false;
        }
        unconfirmedTicks = 0;
        likeliest = address;
        process.onAnswer(address);
        processes.onAnswer(process, probe);
        return true;
    }

    /** Switches to the next address once the current one has gone unanswered for long enough. */
    void onTick() {
        processes.onTick();
        ageTicks++;
        if (isAnswered() && hasChoice() && ++unconfirmedTicks > 3 * TICKS_PER_TRY) {
            processes.forgetAnswer();            // it sends, but the way to it has broken
        }
        if (isAnswered()) {
            goTo(processes.answering().reachedAt());
            triedTicks = processes.answering().silentTicks();
        } else if (!hasChoice()) {
            triedTicks = 0;                      // a second address must not end this one's turn
        } else if (++triedTicks >= ticksToTry()) {
            goTo(candidates.get((candidates.indexOf(address) + 1) % candidates.size()));
        }
    }

    /**
     * Returns for how many ticks to try the current address. The most likely address gets three
     * times as long, unless the peer seems to listen elsewhere.
     */
    private int ticksToTry() {
        final PeerProcess heard = processes.other();
        return address.equals(likeliest) && (heard == null || !heard.ownAddress().isEmpty())
                ? 3 * ticksPerTry : ticksPerTry;
    }

    /**
     * Whether a probe is needed to learn which process answers at the current address. A peer that
     * is down and has only one address is not probed: it probes this member when it starts.
     */
    boolean needsProbe() {
        if (address.isEmpty()) {
            return false;
        }
        final PeerProcess answering = processes.answering();
        if (processes.other() != null || processes.rival() != null) {
            return true;
        }
        return answering == null ? hasChoice() || ageTicks <= 3 * TICKS_PER_TRY
                : hasChoice() && (answering.silentTicks() > 0 || unconfirmedTicks >= TICKS_PER_TRY);
    }

    /**
     * Queues the answer to a probe. An ignored process cannot displace an answer that is already
     * queued.
     */
    void oweAnswer(final PeerProcess process, final long probe) {
        if (!process.isIgnored() || owedAnswer == AddressReport.UNASKED) {
            owedAnswer = probe;
        }
    }

    /** Takes the number of the probe that awaits an answer; {@code UNASKED} if there is none. */
    long takeOwedAnswer() {
        final long owed = owedAnswer;
        owedAnswer = AddressReport.UNASKED;
        return owed;
    }

    /** The number of a new probe. */
    long nextProbe() {
        return ++newestProbe;
    }

    /** Whether a process has answered a probe as this peer, and is still sending. */
    boolean isAnswered() {
        return processes.answering() != null && processes.answering().isAlive();
    }

    /** Whether the peer has sent nothing for {@link #TICKS_PER_TRY} ticks. */
    boolean isSilent() {
        return ageTicks >= TICKS_PER_TRY && processes.areSilent();
    }

    boolean hasStorage(final PeerProcess process) {
        return process.hasStorageOf(member, configurationIndex);
    }

    /** Whether the newest configuration names the peer. */
    boolean isMember() {
        return member != null;
    }

    boolean hasChoice() {
        return candidates.size() > 1;
    }

    /** The addresses that are tried. */
    List<String> candidates() {
        return candidates;
    }

    /** Where messages go now; empty if the transport needs no address. */
    String address() {
        return address;
    }

    /** The address in this member's file; empty if that has none. */
    String inFile() {
        return inFile;
    }

    /** The address in this member's file, in UTF-8. The array must not be changed. */
    byte[] inFileAsBytes() {
        return inFileAsBytes;
    }

    /**
     * The processes that have lately sent as one peer: one as a rule, two after a restart or beside
     * a clone. Of two that run at once, the one that answers at the peer's address is the member.
     */
    static final class PeerProcessTracker {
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
                            && (quietest == null
                                    || process.silentTicks() > quietest.silentTicks())) {
                        quietest = process;
                    }
                }
                all.remove(quietest);
            }
            all.add(new PeerProcess(incarnation, newestProbe));
            return all.getLast();
        }

        /**
         * Records that {@code process} has answered a probe, and so is the real member. Other
         * processes that were known before that probe are ignored from now on.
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
                        && (process.ownAddress().isEmpty()
                                || process.ownAddress().equals(address))) {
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
}
