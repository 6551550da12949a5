package io.quorate.node.engine;

import io.quorate.node.Clocks;
import io.quorate.node.IngressConfig;
import io.quorate.node.status.CounterValues;
import io.quorate.node.status.NodeLoggerFacade;
import io.quorate.port.CommandValidator;
import io.quorate.port.OperatorCommands;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import io.quorate.session.SessionTable;
import io.quorate.wire.ClientReplies;
import io.quorate.wire.ClientReply;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;

/**
 * Creates and connects the parts that handle clients' requests.
 * <pre>
 *   submitters ─► LocalIngress ────┐
 *   clients ───────────────────────┼─► RequestDispatcher
 *   members ────► MessageReceiver ─┘          │
 *                                             ├─► Proposer ─► log ─► PendingCommands ─┐
 *                                             ├─► ForwardedRequests ─► leader ────────┤
 *                                             ├─► PendingReads ───────────────────────┤
 *                                             └─► AdminRequestHandler ────────────────┤
 *   submitters, clients, members ◄── ResponseRouter ◄─────────────────────────────────┘
 * </pre>
 */
public final class RequestPipeline {
    private static final int FORWARD_TIMEOUT = 4;        // in election timeouts
    private static final long MULTIPLIER = 6364136223846793005L;     // Knuth's, from MMIX
    private static final int MEMBER_LIMIT = 256;         // frames in one cycle
    private static final int CLIENT_LIMIT = 1024;        // frames or local requests in one cycle

    public final SessionTable sessions;
    public final AdmissionControl admission;
    public final StateSizeLimiter room;
    public final ResponseRouter router;
    public final LocalSubmitters submitters;
    public final PendingCommands pending;
    public final ForwardedRequests forwarded;
    public final PendingReads reads;
    public final TimeAndTimerDispatcher time;
    public final ReplicatedClockCorrector date;
    public final TimeEntryProposer timeEntries;
    public final NodeLoggerFacade notices = new NodeLoggerFacade();
    public final RequestAuthorizer guard;
    public final RequestDispatcher requests;
    public final MessageReceiver receiver;
    public final LocalIngress ingress;
    /** Null if the leader cannot validate commands. */
    public final CommandValidator validator;
    final LoggedQueries loggedQueries;                   // null if there are none
    final Proposer proposer;
    final LeaderAnnouncer announcer;
    private final LogClock clock;
    private final Raft raft;
    private final Transport transport;
    private long random;                                 // the same sequence in each run

    public RequestPipeline(final Raft raft, final RaftConfig config, final IngressConfig limits,
            final Storage storage, final Transport transport, final StateMachine stateMachine,
            final Clocks clocks, final CounterValues counters) {
        this.raft = raft;
        this.transport = transport;
        sessions = new SessionTable(limits.sessions());
        clock = new LogClock(raft, clocks, sessions);
        time = new TimeAndTimerDispatcher(stateMachine, sessions);
        date = new ReplicatedClockCorrector(raft, config, clocks, clock, time, notices);
        timeEntries = new TimeEntryProposer(raft, clock, time, date);
        final long nowNs = clocks.monotonic().nanoTime();
        submitters = new LocalSubmitters(limits);
        router = new ResponseRouter(raft, transport, counters, submitters,
                sentBy(config, ClientReply.allocated()), sentBy(config, ClientReplies.allocated()),
                limits.replyCapacity());
        announcer = new LeaderAnnouncer(raft, router, nowNs);
        guard = new RequestAuthorizer(raft, sessions, router, transport,
                stateMachine.ability(OperatorCommands.class));
        forwarded = new ForwardedRequests(raft, transport, counters, guard,
                sentBy(config, ClientRequest.allocated()), router,
                FORWARD_TIMEOUT * config.electionTimeoutNsMax(), nowNs);
        pending = new PendingCommands(raft, router, config.maxUncommitted());
        reads = new PendingReads(raft, stateMachine, router, counters, clocks, limits,
                config.electionTimeoutNsMin(), transport);
        admission = new AdmissionControl(limits.admission(),
                () -> pending.bytes() + forwarded.bytes() + reads.bytes(),
                pending::uncommittedBytes, new UnappliedBytes(storage.log()), counters);
        room = new StateSizeLimiter(stateMachine, raft, raft.storedDamage().checkedLog());
        validator = CommandValidator.of(stateMachine);
        loggedQueries = stateMachine.ability(LoggedQueries.class);
        proposer = new Proposer(raft, this, limits, clock, storage.log().maxPayloadLength());
        requests = new RequestDispatcher(raft, config.clusterId(), this, counters, limits);
        receiver = new MessageReceiver(config, raft, requests, forwarded, counters);
        ingress = new LocalIngress(submitters, requests, proposer.runCapacity());
    }

    private <M extends Message> M sentBy(final RaftConfig config, final M message) {
        message.speaker(config.clusterId(), config.self(), raft.incarnation().number());
        return raft.cluster().stamp(message);
    }

    /** Reads what members, clients and submitters have sent; returns how much that was. */
    public int poll() {
        proposer.nextCycle();
        random = random * MULTIPLIER + 1;
        final boolean isLocalFirst = random < 0;         // the package comment has the reason
        int work = isLocalFirst ? pollSubmitters() : 0;
        work += transport.poll(receiver, MEMBER_LIMIT);
        work += transport.pollClients(requests, CLIENT_LIMIT);
        return work + (isLocalFirst ? 0 : pollSubmitters());
    }

    /**
     * Reads the requests of local submitters, unless a new leader is still finding out the date.
     */
    private int pollSubmitters() {
        return date.isAboutToKnow() ? 0 : ingress.poll(CLIENT_LIMIT);
    }

    /** Updates the bytes in use, for the circuit breakers. */
    public void updateBreakers(final long nowNs, final Applier applier) {
        admission.updateUsage(nowNs, raft.commitIndex(), applier.appliedIndex(),
                applier.appliedBytes(), applier.restoredIndex());
    }

    /** Tells the clients of a new leader. */
    public void announceLeader(final long nowNs) {
        announcer.onCycle(nowNs);
    }

    /**
     * Answers requests whose outcome is unknown, as leadership has changed or they have timed out.
     */
    public int expireRequests(final long nowNs) {
        clock.followLog(nowNs);
        return pending.abandonUncommitted() + forwarded.expire(nowNs);
    }
}
