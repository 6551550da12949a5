package io.quorate.node.admin;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.Quorate;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.ConfigException;
import io.quorate.node.Explanation;
import io.quorate.node.IngressConfig;
import io.quorate.node.MemberStatus;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.node.Outcome;
import io.quorate.node.access.SecurityStatusCodec;
import io.quorate.node.health.ExplanationCodec;
import io.quorate.node.health.ProcessReportCollector;
import io.quorate.node.health.ReportCodec;
import io.quorate.node.membership.PeerAddresses;
import io.quorate.node.replies.RequesterIds;
import io.quorate.node.requests.IncomingRequest;
import io.quorate.node.requests.RequestPipeline;
import io.quorate.node.snapshots.SnapshotManager;
import io.quorate.port.LogStorage;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import io.quorate.wire.ClientRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Carries out administrative requests, of clients and of other threads: status, members, change of
 * members, transfer of leadership, snapshot, skip of an entry, founding, upgrade. Each is answered
 * once it is done, and none is forwarded. It allocates.
 */
public final class AdminRequestHandler {
    private static final int TASKS_MAX = 1024;           // clients' requests beyond it are refused
    private static final String VERSION = Quorate.version();

    private final int self;
    private final Raft raft;
    private final LogStorage log;
    private final RequestPipeline pipeline;
    private final SnapshotManager snapshots;
    private final NodeCounters counters;
    private final Supplier<Explanation> explanation;
    private final int replyCapacity;
    private final AdminMailbox mailbox = new AdminMailbox();
    private final MembershipChangeQueue changes;
    private final BackupRequestHandler backups;

    /** What the node has for its administration. */
    public record Parts(Raft raft, LogStorage log, RequestPipeline pipeline,
            PeerAddresses addresses, SnapshotManager snapshots, NodeCounters counters,
            Supplier<Explanation> explanation) {
    }

    public AdminRequestHandler(final int self, final Parts parts, final IngressConfig limits) {
        this.self = self;
        raft = parts.raft;
        log = parts.log;
        pipeline = parts.pipeline;
        snapshots = parts.snapshots;
        counters = parts.counters;
        explanation = parts.explanation;
        replyCapacity = limits.replyCapacity();
        changes = new MembershipChangeQueue(raft, parts.addresses, mailbox);
        backups = new BackupRequestHandler(raft, snapshots, pipeline.router);
    }

    /** Returns the mailbox to which other threads post tasks. */
    public AdminMailbox mailbox() {
        return mailbox;
    }

    /** Runs the tasks; returns how much was done. Call it after {@link Raft#onTime}. */
    public int runTasks(final long nowNs) {
        backups.onTime(nowNs);
        final long lastIndex = raft.lastIndex();
        changes.recordMoves();
        return mailbox.poll() + (raft.lastIndex() == lastIndex ? 0 : 1);
    }

    /** Any thread: changes the members. */
    public CompletableFuture<ChangeAnswer> change(final MembershipChange change) {
        return changes.ask(change);
    }

    /** Any thread: transfers leadership. */
    public CompletableFuture<TransferOutcome> transfer(final int toId) {
        return mailbox.post(new LeadershipTransferTask(raft, toId));
    }

    /** Any thread: founds the cluster without its silent members. */
    public CompletableFuture<Void> found() {
        return mailbox.post(new FoundingTask(self, raft));
    }

    /** Any thread: upgrades the cluster. */
    public CompletableFuture<Void> upgrade() {
        return mailbox.post(new UpgradeTask(raft));
    }

    /** Any thread: explains the node's state; the result is null if the node has stopped. */
    public CompletableFuture<Explanation> explain() {
        return mailbox.post(new AdminTask<>() {
            @Override
            protected void poll() {
                complete(explanation.get());
            }

            @Override
            protected void onStopped() {
                complete(null);
            }
        });
    }

    /** Handles a client's request that is neither a read nor becomes an entry. */
    @SuppressWarnings("FutureReturnValueIgnored")        // the handler takes failures, too
    public void take(final IncomingRequest request) {
        final long requester = request.requester();
        final long correlation = request.correlation();
        carryOut(request).whenComplete((reply, failure) -> answer(requester, correlation,
                failure == null ? reply : AdminReply.refused(reasonOf(failure))));
    }

    /**
     * Carries out a request and returns its reply. If the future fails, the request is refused with
     * the failure's message.
     */
    private CompletableFuture<AdminReply> carryOut(final IncomingRequest request) {
        return switch (request.kind()) {
            case ClientRequest.STATUS -> now(describe(request));
            case ClientRequest.MEMBERS -> now(members(request));
            case ClientRequest.SNAPSHOT -> now(snapshot());
            case ClientRequest.BACKUP -> now(backups.answer(request));
            default -> mailbox.size() < TASKS_MAX ? begin(request) : now(Outcome.BACK_PRESSURED);
        };
    }

    /** Begins a request that needs a task. */
    private CompletableFuture<AdminReply> begin(final IncomingRequest request) {
        return switch (request.kind()) {
            case ClientRequest.CHANGE -> onChange(request);
            case ClientRequest.TRANSFER -> onTransfer(request);
            case ClientRequest.SKIP -> onSkip(request);
            case ClientRequest.FOUND -> found().thenApply(done -> AdminReply.of(Outcome.ANSWERED));
            case ClientRequest.UPGRADE -> onUpgrade();
            default -> now(Outcome.UNSUPPORTED);
        };
    }

    /** Answers a status request, whose level selects the content. */
    private AdminReply describe(final IncomingRequest request) {
        return switch (request.level()) {
            case ExplanationCodec.LEVEL ->
                whole(request, 0, new UnsafeBuffer(ExplanationCodec.encode(explanation.get())));
            case ReportCodec.COUNTERS_LEVEL ->
                whole(request, 0, new UnsafeBuffer(ReportCodec.encodeCounters(counters::get)));
            case ReportCodec.REPORT_LEVEL ->
                whole(request, 0,
                        new UnsafeBuffer(ReportCodec.encode(ProcessReportCollector.report())));
            case SecurityStatusCodec.LEVEL -> whole(request, 0,
                    new UnsafeBuffer(SecurityStatusCodec.encode(pipeline.guard.status())));
            default -> status();
        };
    }

    private AdminReply status() {
        final UnsafeBuffer status = new UnsafeBuffer(new byte[MemberStatus.LENGTH]);
        final Configuration.Member member = raft.configuration().member(self);
        MemberStatus.write(status, self, member == null ? MemberRole.NONE : member.before(),
                counters, VERSION);
        return new AdminReply(Outcome.ANSWERED, counters.get(NodeCounter.APPLIED_INDEX), status);
    }

    /**
     * Returns a reply that lists the members. While the log has no configuration, only a leader
     * answers, with the members from its configuration file.
     */
    private AdminReply members(final IncomingRequest request) {
        return raft.configurationIndex() == 0 && raft.role() != Role.LEADER
                ? AdminReply.of(Outcome.NOT_LEADER)
                : whole(request, raft.configurationIndex(), raft.configuration().encode());
    }

    /**
     * Creates a reply with the complete body, or refuses if a local submitter has too little room
     * for it. Such a submitter can ask the node directly.
     */
    private AdminReply whole(final IncomingRequest request, final long index,
            final DirectBuffer body) {
        return RequesterIds.isSubmitter(request.requester()) && body.capacity() > replyCapacity
                ? AdminReply.of(Outcome.UNSUPPORTED)
                : new AdminReply(Outcome.ANSWERED, index, body);
    }

    private AdminReply snapshot() {
        snapshots.ask();
        return AdminReply.answered(counters.get(NodeCounter.APPLIED_INDEX), "");
    }

    private CompletableFuture<AdminReply> onSkip(final IncomingRequest request) {
        if (request.length() != Long.BYTES && request.length() != Long.BYTES + 1) {
            return now(Outcome.UNSUPPORTED);
        }
        final long index = request.buffer().getLong(request.offset(), LITTLE_ENDIAN);
        if (pipeline.sessions.hasSkipped(index)) {       // so a request may be given again
            return CompletableFuture.completedFuture(AdminReply.answered(0, "agreed before"));
        }
        return mailbox.post(new SkipEntryTask(raft, log, pipeline.pending, index,
                request.length() > Long.BYTES));
    }

    private CompletableFuture<AdminReply> onChange(final IncomingRequest request) {
        final MembershipChange change;
        try {
            change = MembershipChange.decode(request.buffer(), request.offset(), request.length());
            requireAddresses(change);
        } catch (final IllegalArgumentException | IllegalStateException | ConfigException e) {
            return now(AdminReply.refused(e.getMessage()));
        }
        return change(change).thenApply(AdminRequestHandler::changed);
    }

    /** Refuses wrong addresses, which would stop all members that try to connect to them. */
    private void requireAddresses(final MembershipChange change) {
        final Configuration.Member member = raft.configuration().member(self);
        final boolean needsAddress = member != null && !member.address().isEmpty();
        for (final MembershipChange.Wanted wanted : change.members()) {
            if (needsAddress || !wanted.address().isEmpty()) {
                NodeConfigBuilder.requireAddress(wanted.id(), wanted.address());
            }
        }
    }

    private static AdminReply changed(final ChangeAnswer told) {
        if (told.code() == Raft.NOT_LEADER) {
            return AdminReply.of(Outcome.NOT_LEADER);
        } else if (told.code() == Raft.BACK_PRESSURED) {
            return AdminReply.of(Outcome.BACK_PRESSURED);
        }
        return told.isDone() ? AdminReply.answered(told.code(), told.toString())
                : AdminReply.refused(told.toString());
    }

    private CompletableFuture<AdminReply> onTransfer(final IncomingRequest request) {
        if (request.length() != Integer.BYTES) {
            return now(Outcome.UNSUPPORTED);
        }
        return raft.role() != Role.LEADER ? now(Outcome.NOT_LEADER)
                : transfer(request.buffer().getInt(request.offset(), LITTLE_ENDIAN))
                        .thenApply(this::transferred);
    }

    private AdminReply transferred(final TransferOutcome outcome) {
        return switch (outcome) {
            case DONE -> AdminReply.answered(0, outcome.name());
            case LOST -> AdminReply.refused(outcome + ": member " + raft.leaderId()
                    + " leads in term " + raft.term() + " (0 is none)");
            default -> AdminReply.refused(outcome.name());
        };
    }

    private CompletableFuture<AdminReply> onUpgrade() {
        final UpgradeTask task = new UpgradeTask(raft);
        return mailbox.post(task).handle((done, failure) -> failure == null
                ? AdminReply.of(Outcome.ANSWERED)
                : task.isLeader() ? AdminReply.refused(reasonOf(failure))
                : AdminReply.of(Outcome.NOT_LEADER));
    }

    private static String reasonOf(final Throwable failure) {
        return (failure instanceof CompletionException ? failure.getCause() : failure).getMessage();
    }

    private static CompletableFuture<AdminReply> now(final Outcome outcome) {
        return now(AdminReply.of(outcome));
    }

    private static CompletableFuture<AdminReply> now(final AdminReply reply) {
        return CompletableFuture.completedFuture(reply);
    }

    /** Answers a request. A node that has stopped answers nothing. */
    private void answer(final long requester, final long correlation, final AdminReply reply) {
        if (!pipeline.submitters.isStopped()) {
            pipeline.router.send(requester, correlation, reply.outcome(), raft.leaderId(),
                    reply.index(), reply.body(), reply.body().capacity());
        }
    }
}
