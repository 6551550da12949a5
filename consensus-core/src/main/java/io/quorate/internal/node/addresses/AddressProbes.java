package io.quorate.internal.node.addresses;

import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.AddressReport;
import io.quorate.internal.messages.Check;
import io.quorate.internal.messages.CheckReply;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.port.Outbound;
import io.quorate.raft.Configuration;
import io.quorate.raft.Role;
import io.quorate.wire.Message;

/**
 * Asks who listens at a peer's address, and answers when a peer asks. A probe is a {@link Check}
 * of term 0, which builds of wire version 4 answer too: with a {@link CheckReply} instead of an
 * {@link AddressReport}. A message that finds no room is dropped, as the next tick repeats it.
 */
final class AddressProbes {
    /** Checks of failure detectors have numbers above 0. */
    private static final long PROBE_MARK = Long.MIN_VALUE;

    private final Raft raft;
    private final int self;
    private final Outbound outbound;
    private final Check probe;
    private final AddressReport report;
    private String ownAddress = "";
    private boolean hasNews;

    AddressProbes(final RaftConfig config, final Raft raft, final long identity,
            final Outbound outbound) {
        this.raft = raft;
        this.outbound = outbound;
        self = config.self();
        probe = fromSelf(config, Check.allocated()).probe();
        report = fromSelf(config, AddressReport.allocated()).identity(identity);
    }

    private <M extends Message> M fromSelf(final RaftConfig config, final M message) {
        message.speaker(config.clusterId(), self, raft.incarnation().number());
        return raft.cluster().stamp(message);
    }

    void ownAddress(final String address) {
        ownAddress = address;
        report.ownAddress(address);
    }

    /**
     * Returns the first probe number for the {@code nth} peer. No other peer or incarnation uses
     * that range.
     */
    long firstNumber(final long nth) {
        return PROBE_MARK | (raft.incarnation().firstRequestNumber() + (nth << 24));
    }

    /**
     * Records a peer's message, and consumes it if it is a probe or an answer to one.
     *
     * @return whether to pass the message on; false for probes, their answers, and messages of a
     *     clone
     */
    boolean onMessage(final PeerAddressChooser route, final Message message) {
        if (ownAddress.isEmpty()) {
            return true;
        }
        PeerProcess process = route.processes.find(message.incarnation());
        if (process == null) {
            if (isOfAnotherCluster(message)) {
                return true;                     // Raft refuses it, and says so
            }
            process = route.onNewProcess(message.incarnation());
        }
        process.onMessage();
        final boolean isTaken = switch (message.type()) {
            case MessageType.CHECK -> onCheck(route, process, (Check) message);
            case MessageType.CHECK_REPLY -> onCheckReply(route, process, (CheckReply) message);
            case MessageType.ADDRESS_REPORT -> onReport(route, process, (AddressReport) message);
            default -> false;
        };
        hasNews |= isTaken;
        return !isTaken && !process.isIgnored();
    }

    private boolean isOfAnotherCluster(final Message message) {
        return message.isIdentityCommitted() && probe.isIdentityCommitted()
                && message.clusterIdentity() != probe.clusterIdentity();
    }

    private static boolean onCheck(final PeerAddressChooser route, final PeerProcess process,
            final Check check) {
        if (check.isProbe()) {
            route.oweAnswer(process, check.number());
        }
        return check.isProbe();
    }

    private static boolean onCheckReply(final PeerAddressChooser route, final PeerProcess process,
            final CheckReply reply) {
        final boolean isOfProbe = (reply.number() & PROBE_MARK) != 0;
        if (isOfProbe) {
            route.onAnswer(process, reply.number());
        }
        return isOfProbe;
    }

    private boolean onReport(final PeerAddressChooser route, final PeerProcess process,
            final AddressReport received) {
        route.onReport(process, received, raft);
        return true;
    }

    /** Whether a probe or an answer has arrived since the last {@link #emit}. */
    boolean hasNews() {
        return hasNews;
    }

    /**
     * Sends the pending answers to probes. If {@code isTick}, also sends probes and unsolicited
     * address reports.
     */
    void emit(final PeerAddressChooser[] routes, final boolean isTick) {
        if (!hasNews && !isTick) {
            return;
        }
        hasNews = false;
        for (final PeerAddressChooser route : routes) {
            final long owed = route.takeOwedAnswer();
            if (owed != AddressReport.UNASKED || isTick && isToBeTold(route)) {
                sendReport(route, owed);
            }
            if (isTick && route.needsProbe()) {
                outbound.send(route.id, probe.number(route.nextProbe()));
            }
        }
    }

    /**
     * Returns whether to send this member's address to a peer, because the peer is silent when it
     * should not be. Silence between two followers is normal.
     */
    private boolean isToBeTold(final PeerAddressChooser route) {
        final boolean isFollowing = raft.role() == Role.FOLLOWER && raft.leaderId() != 0;
        return route.isMember() && route.isSilent() && (!isFollowing || route.hasChoice());
    }

    private void sendReport(final PeerAddressChooser route, final long number) {
        final Configuration.Member recorded = raft.configuration().member(self);
        outbound.send(route.id, report.number(number).receiverAddress(route.inFileAsBytes())
                .log(ConfigurationRecency.lastTermOf(raft), raft.configurationIndex(),
                        recorded != null && recorded.address().equals(ownAddress)));
    }

    /**
     * How new the configuration of a log is. The index alone would not tell: an entry with a higher
     * one may be from an older term, and about to be truncated.
     *
     * @param lastTerm           the term of the log's last entry
     * @param configurationIndex the index of its newest configuration
     */
    record ConfigurationRecency(long lastTerm, long configurationIndex) {
        static final ConfigurationRecency EMPTY = new ConfigurationRecency(0, 0);

        static ConfigurationRecency of(final Raft raft) {
            return new ConfigurationRecency(lastTermOf(raft), raft.configurationIndex());
        }

        static long lastTermOf(final Raft raft) {
            return raft.compaction().termAt(raft.lastIndex());
        }

        boolean isNewerThan(final ConfigurationRecency other) {
            return lastTerm != other.lastTerm ? lastTerm > other.lastTerm
                    : configurationIndex > other.configurationIndex;
        }
    }
}
