package io.quorate.node.engine;

import io.quorate.node.Clocks;
import io.quorate.node.IngressConfig;
import io.quorate.node.status.CounterValues;
import io.quorate.port.CommandValidator;
import io.quorate.port.LoggedQueries;
import io.quorate.port.StateMachine;
import io.quorate.port.Transport;
import io.quorate.port.UrgentCommands;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import io.quorate.session.SessionTable;
import io.quorate.wire.ClientReplies;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;

/**
 * The parts that admit clients' requests, hold them while they wait, and route their replies.
 * {@link Ingress} feeds them.
 */
final class RequestPipeline {
    private static final int FORWARD_TIMEOUT = 4;        // in election timeouts

    final Loan loan;
    final ExecutionPace pace = new ExecutionPace();
    final SessionTable sessions;
    final AdmissionControl admission;
    final StateSizeLimiter sizeLimiter;
    final ResponseRouter router;
    final LocalSubmitters submitters;
    final PendingCommands pending;
    final ForwardedRequests forwarded;
    final PendingReads reads;
    final ReadBarriers barriers;
    final TimeAndTimerDispatcher time;
    final ReplicatedClockCorrector date;
    final TimeEntryProposer timeEntries;
    final RequestAuthorizer authorizer;
    /** Null if the leader cannot validate commands. */
    final CommandValidator validator;
    final LoggedQueries loggedQueries;                   // null if there are none
    final UrgentCommands urgentCommands;                 // likewise
    final LeaderAnnouncer announcer;
    final LogClock clock;
    private final Raft raft;

    RequestPipeline(final NodeDescription node, final Raft raft, final Loan loan) {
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
        loggedQueries = stateMachine.ability(LoggedQueries.class);
        urgentCommands = stateMachine.ability(UrgentCommands.class);
    }

    private <M extends Message> M sentBy(final RaftConfig config, final M message) {
        message.speaker(config.clusterId(), config.self(), raft.incarnation().number());
        return raft.cluster().stamp(message);
    }

    /** Tells the clients that their requests wait for the state machine. */
    void announceBusy(final long nowNs) {
        announcer.onBusy(reads.runningFor(), reads.runningCorrelation(), nowNs);
    }

    /**
     * Answers requests whose outcome is unknown, as leadership has changed or they have timed out.
     */
    int expireRequests(final long nowNs) {
        clock.followLog(nowNs);
        return pending.abandonUncommitted() + forwarded.expire(nowNs);
    }
}
