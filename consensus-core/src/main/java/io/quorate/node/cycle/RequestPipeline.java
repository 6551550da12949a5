package io.quorate.node.cycle;

import io.quorate.node.Clocks;
import io.quorate.node.IngressConfig;
import io.quorate.node.NodeCounters;
import io.quorate.node.admission.AdmissionControl;
import io.quorate.node.admission.StateSizeLimiter;
import io.quorate.node.admission.UnappliedBytes;
import io.quorate.node.admission.UncommittedBytes;
import io.quorate.node.apply.Applier;
import io.quorate.node.apply.SkipRequests;
import io.quorate.node.apply.StateMachineTime;
import io.quorate.node.counters.CounterValues;
import io.quorate.node.events.DutyCycleLogger;
import io.quorate.node.local.LocalIngress;
import io.quorate.node.local.LocalSubmitters;
import io.quorate.node.membership.FoundingRequests;
import io.quorate.node.membership.UpgradeRequests;
import io.quorate.node.reads.PendingReads;
import io.quorate.node.replies.PendingCommands;
import io.quorate.node.replies.RemoteClients;
import io.quorate.node.replies.RemoteReplyBatch;
import io.quorate.node.replies.ResponseRouter;
import io.quorate.node.replies.UnsentReplies;
import io.quorate.node.requests.CommandBatch;
import io.quorate.node.requests.DateKeeper;
import io.quorate.node.requests.ForwardedRequests;
import io.quorate.node.requests.LogClock;
import io.quorate.node.requests.Proposer;
import io.quorate.node.requests.RequestDispatcher;
import io.quorate.node.requests.TimeEntryProposer;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.raft.Configuration;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import io.quorate.raft.Role;
import io.quorate.session.SessionTable;
import io.quorate.wire.ClientReplies;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;

/**
 * Creates and connects the parts that handle clients' requests.
 * <pre>
 *   submitters ─► LocalIngress ────┐
 *   clients ────► MessageReceiver ─┼─► RequestDispatcher
 *   members ────► MessageReceiver ─┘          │
 *                                             ├─► Proposer ─► log ─► PendingCommands ─┐
 *                                             ├─► ForwardedRequests ─► leader ────────┤
 *                                             └─► PendingReads ───────────────────────┤
 *                                                                                     │
 *   submitters ◄── LocalSubmitters ◄──┬── ResponseRouter ◄────────────────────────────┘
 *   clients ◄───── RemoteClients ◄────┘
 * </pre>
 */
public final class RequestPipeline {
    private static final int FORWARD_TIMEOUT = 4;        // in election timeouts

    public final SessionTable sessions;
    public final AdmissionControl admission;
    public final StateSizeLimiter room;
    public final ResponseRouter router;
    public final LocalSubmitters submitters;
    public final PendingCommands pending;
    public final ForwardedRequests forwarded;
    public final PendingReads reads;
    public final SkipRequests skips;
    public final FoundingRequests founding;
    public final UpgradeRequests upgrades;
    public final Proposer proposer;
    public final StateMachineTime time;
    public final DateKeeper date;
    public final TimeEntryProposer timeEntries;
    public final DutyCycleLogger notices = new DutyCycleLogger();
    private final LogClock clock;
    private final Raft raft;
    public final RequestDispatcher requests;
    public final LocalIngress ingress;

    public RequestPipeline(final Raft raft, final RaftConfig config, final IngressConfig limits,
            final Storage storage, final Transport transport, final StateMachine stateMachine,
            final Clocks clocks, final NodeCounters published) {
        final CounterValues counters = published.values();
        this.raft = raft;
        sessions = new SessionTable(limits.sessions());
        clock = new LogClock(raft, clocks, sessions);
        time = new StateMachineTime(stateMachine, sessions);
        date = new DateKeeper(raft, config, clocks, clock, time, notices);
        timeEntries = new TimeEntryProposer(raft, clock, time, date);
        submitters = new LocalSubmitters(limits);
        final UnsentReplies unsent = new UnsentReplies();
        final RemoteClients remoteClients = new RemoteClients(transport, counters,
                id -> addressOf(raft, id), spokenBy(config, raft, ClientReply.allocated()),
                new RemoteReplyBatch(transport, counters,
                        spokenBy(config, raft, ClientReplies.allocated()), unsent,
                        longestToRemote(limits)), unsent);
        admission = new AdmissionControl(limits.admission(),
                new UncommittedBytes(config.maxUncommitted()), new UnappliedBytes(storage.log()),
                counters);
        router = new ResponseRouter(submitters, remoteClients, admission, limits.replyCapacity(),
                longestToRemote(limits));
        forwarded = new ForwardedRequests(raft, transport, counters,
                spokenBy(config, raft, ClientRequest.allocated()), router,
                FORWARD_TIMEOUT * config.electionTimeoutNsMax(),
                clocks.monotonic().nanoTime());
        pending = new PendingCommands(raft, router, counters, config.maxUncommitted());
        room = new StateSizeLimiter(stateMachine, raft, storage.log());
        proposer = new Proposer(raft, pending, limits, clock, admission,
                new CommandBatch(raft, storage.log().maxPayloadLength()), timeEntries, room);
        founding = new FoundingRequests(config.self(), raft);
        upgrades = new UpgradeRequests(raft);
        skips = new SkipRequests(raft, storage.log(), pending);
        reads = new PendingReads(raft, stateMachine, router, counters, clocks, limits,
                config.electionTimeoutNsMin());
        requests = new RequestDispatcher(raft, proposer, reads, forwarded, pending, router,
                counters, limits);
        ingress = new LocalIngress(limits, submitters, requests, date);
    }

    /** Bytes of the longest reply over the network, where clients can also ask for the members. */
    private static int longestToRemote(final IngressConfig limits) {
        return Math.max(limits.replyCapacity(), Configuration.LENGTH_MAX);
    }

    private static <M extends Message> M spokenBy(final RaftConfig config, final Raft raft,
            final M message) {
        message.speaker(config.clusterId(), config.self(), raft.incarnation().number());
        return raft.cluster().stamp(message);
    }

    private static String addressOf(final Raft raft, final int member) {
        final Configuration.Member found = raft.configuration().member(member);
        return found == null ? "" : found.address();
    }

    /** Updates the bytes in use, for the circuit breakers. */
    public void limit(final long nowNs, final Applier applier) {
        admission.updateUsage(nowNs, raft.role() == Role.LEADER ? raft.term() : 0,
                raft.commitIndex(),
                applier.appliedIndex(), applier.appliedBytes(), applier.restoredIndex());
    }

    /**
     * Answers requests whose outcome is unknown, as leadership has changed or they have timed out.
     */
    public int expireRequests(final long nowNs) {
        clock.followLog(nowNs);
        return pending.answerInDoubt() + forwarded.expireRequests(nowNs) + skips.answerIfDecided()
                + upgrades.advance();
    }
}
