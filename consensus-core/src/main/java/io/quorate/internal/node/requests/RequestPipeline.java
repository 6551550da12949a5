package io.quorate.internal.node.requests;

import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.abilities.LoggedQueries;
import io.quorate.internal.abilities.Placement;
import io.quorate.internal.abilities.UrgentCommands;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.node.access.RequestAuthorizer;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.replies.LeaderAnnouncer;
import io.quorate.internal.node.replies.LocalSubmitters;
import io.quorate.internal.node.replies.PendingCommands;
import io.quorate.internal.node.replies.ResponseRouter;
import io.quorate.internal.node.standin.ExecutionPace;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.node.time.LogClock;
import io.quorate.internal.node.time.ReplicatedClockCorrector;
import io.quorate.internal.node.time.TimeAndTimerDispatcher;
import io.quorate.internal.node.time.TimeEntryProposer;
import io.quorate.internal.ports.CommandValidator;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.node.Clocks;
import io.quorate.node.IngressConfig;
import io.quorate.port.StateMachine;
import io.quorate.port.Transport;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import org.agrona.DirectBuffer;

/**
 * The parts that admit clients' requests, hold them while they wait, and route their replies.
 * {@link Ingress} feeds them.
 */
public final class RequestPipeline {
    private static final int FORWARD_TIMEOUT = 4;        // in election timeouts

    public final Loan loan;
    public final ExecutionPace pace = new ExecutionPace();
    public final SessionTable sessions;
    public final AdmissionControl admission;
    public final StateSizeLimiter sizeLimiter;
    public final ResponseRouter router;
    public final LocalSubmitters submitters;
    public final PendingCommands pending;
    public final ForwardedRequests forwarded;
    public final PendingReads reads;
    public final ReadBarriers barriers;
    public final TimeAndTimerDispatcher time;
    public final ReplicatedClockCorrector date;
    public final TimeEntryProposer timeEntries;
    public final RequestAuthorizer authorizer;
    /** Null if the leader cannot validate commands. */
    public final CommandValidator validator;
    /** Whether the state machine is known to lack a coordinator. */
    public final boolean hasNoLocks;
    final LoggedQueries loggedQueries;                   // null if there are none
    final UrgentCommands urgentCommands;                 // likewise
    private final Placement placement;                   // likewise
    public final LeaderAnnouncer announcer;
    final LogClock clock;
    private final Raft raft;

    public RequestPipeline(final NodeDescription node, final Raft raft, final Loan loan) {
        this.raft = raft;
        this.loan = loan;
        final RaftConfig config = node.config;
        final IngressConfig limits = node.limits;
        final Transport transport = node.transport;
        final StateMachine stateMachine = node.stateMachine;
        final Clocks clocks = node.clocks;
        final CounterValues counters = node.counters.values();
        sessions = new SessionTable(limits.sessions());
        clock = new LogClock(raft, clocks, sessions);
        time = new TimeAndTimerDispatcher(stateMachine, sessions, loan);
        date = new ReplicatedClockCorrector(raft, config, clocks, clock, time, node.log);
        timeEntries = new TimeEntryProposer(raft, clock, time, date);
        final long nowNs = clocks.monotonic().nanoTime();
        submitters = new LocalSubmitters(limits);
        router = new ResponseRouter(raft, transport, counters, submitters,
                sentBy(config, ClientReply.allocated()), sentBy(config, ClientReplies.allocated()),
                limits.replyCapacity());
        announcer = new LeaderAnnouncer(raft, router, submitters, nowNs);
        authorizer = new RequestAuthorizer(node, raft, sessions, router);
        forwarded = new ForwardedRequests(raft, transport, counters, authorizer,
                sentBy(config, ClientRequest.allocated()), router,
                FORWARD_TIMEOUT * config.electionTimeoutNsMax(), nowNs);
        pending = new PendingCommands(raft, router, config.maxUncommitted());
        reads = new PendingReads(node, raft, router, loan);
        barriers = new ReadBarriers(reads);
        admission = new AdmissionControl(node,
                () -> pending.bytes() + forwarded.bytes() + reads.bytes(),
                pending::uncommittedBytes,
                () -> pace.bearable() - (raft.lastIndex() - pending.answeredIndex()));
        sizeLimiter = new StateSizeLimiter(node, raft);
        validator = CommandValidator.of(stateMachine);
        hasNoLocks = BuiltInServices.orNone(stateMachine.ability(BuiltInServices.class))
                .locks() == BuiltInServices.Support.NO;
        loggedQueries = stateMachine.ability(LoggedQueries.class);
        urgentCommands = stateMachine.ability(UrgentCommands.class);
        placement = stateMachine.ability(Placement.class);
    }

    /** Returns why a command or query belongs in another shard; null if it does not. */
    String wrongShard(final DirectBuffer request, final int offset, final int length) {
        return placement == null ? null : placement.refusalOf(request, offset, length);
    }

    private <M extends Message> M sentBy(final RaftConfig config, final M message) {
        message.speaker(config.clusterId(), config.self(), raft.incarnation().number());
        return raft.cluster().stamp(message);
    }

    /** Tells the clients that their requests wait for the state machine. */
    public void announceBusy(final long nowNs) {
        announcer.onBusy(reads.runningFor(), reads.runningCorrelation(), nowNs);
    }

    /**
     * Answers requests whose outcome is unknown, as leadership has changed or they have timed out.
     */
    public int expireRequests(final long nowNs) {
        clock.followLog(nowNs);
        return pending.abandonUncommitted() + forwarded.expire(nowNs);
    }
}
