package io.quorate.internal.node.admin;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.quorate.Quorate;
import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.node.addresses.PeerAddresses;
import io.quorate.internal.node.admin.AdminTask.LeadershipTransferTask;
import io.quorate.internal.node.admin.AdminTask.MembershipChangeTask;
import io.quorate.internal.node.admin.AdminTask.SkipEntryTask;
import io.quorate.internal.node.admin.AdminTask.UpgradeTask;
import io.quorate.internal.node.apply.Applier;
import io.quorate.internal.node.config.MemberLine;
import io.quorate.internal.node.health.MemberReporter;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.replies.IncomingRequest;
import io.quorate.internal.node.replies.OutgoingReply;
import io.quorate.internal.node.replies.RequesterIds;
import io.quorate.internal.node.requests.RequestPipeline;
import io.quorate.internal.node.snapshots.ApplyPipeline;
import io.quorate.internal.node.snapshots.SnapshotManager;
import io.quorate.internal.node.status.ExtendedStatusCodec;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.ConfigException;
import io.quorate.node.Explanation;
import io.quorate.node.MemberStatus;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.node.Outcome;
import io.quorate.node.ProcessReport;
import io.quorate.port.LogStorage;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.RefusalReason;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Carries out administrative requests, of clients and of other threads: status, members, change of
 * members, transfer of leadership, snapshot, skip of an entry, founding, upgrade. Each is answered
 * once it is done, and none is forwarded. It allocates.
 *
 * <p><b>Admin requests are client requests.</b> Status, members, membership changes, leadership
 * transfers and snapshots use the client protocol and are never forwarded. A change is sent once
 * and answered when it is done, so a lost answer never leads to a second transfer.
 */
public final class AdminRequestHandler {
    private static final int TASKS_MAX = 1024;           // clients' requests beyond it are refused
    private static final String VERSION = Quorate.version();

    private final RaftConfig config;
    private final int self;
    private final Raft raft;
    private final LogStorage log;
    private final Applier applier;
    private final RequestPipeline pipeline;
    private final SnapshotManager snapshots;
    private final NodeCounters counters;
    private final MemberReporter reporter;
    private final AdminMailbox mailbox = new AdminMailbox();
    private final PeerAddresses addresses;
    private final BackupRequestHandler backups;
    private final BuiltInServices services;
    private long cycleNs;

    public AdminRequestHandler(final NodeDescription node, final Raft raft,
            final RequestPipeline pipeline, final ApplyPipeline apply,
            final PeerAddresses addresses, final MemberReporter reporter, final long nowNs) {
        config = node.config;
        self = config.self();
        log = node.storage.log();
        applier = apply.applier;
        counters = node.counters;
        services = BuiltInServices.orNone(node.stateMachine.ability(BuiltInServices.class));
        snapshots = apply.snapshots;
        cycleNs = nowNs;
        this.raft = raft;
        this.pipeline = pipeline;
        this.reporter = reporter;
        this.addresses = addresses;
        backups = new BackupRequestHandler(raft, snapshots, pipeline.router);
    }

    /** Returns the mailbox to which other threads post tasks. */
    public AdminMailbox mailbox() {
        return mailbox;
    }

    /**
     * Runs the tasks; returns how much was done. Between the changes that were asked for, a leader
     * records members' new addresses. Call it after {@link Raft#onTime}.
     */
    @SuppressWarnings("FutureReturnValueIgnored")        // a refused move is tried again later
    public int runTasks(final long nowNs) {
        cycleNs = nowNs;
        backups.onTime(nowNs);
        final long lastIndex = raft.lastIndex();
        final MembershipChange moves =
                mailbox.isRunning(MembershipChangeTask.class) ? null : addresses.pollMoves();
        if (moves != null) {
            change(moves);
        }
        return mailbox.poll() + (raft.lastIndex() == lastIndex ? 0 : 1);
    }

    /** Any thread: changes the members. */
    public CompletableFuture<ChangeAnswer> change(final MembershipChange change) {
        return mailbox.post(new MembershipChangeTask(raft, addresses, change));
    }

    /** Any thread: transfers leadership. */
    public CompletableFuture<TransferOutcome> transfer(final int toId) {
        return mailbox.post(new LeadershipTransferTask(raft, toId));
    }

    /** Any thread: founds the cluster, even if the members {@code without} stay silent. */
    public CompletableFuture<Void> found(final Set<Integer> without) {
        return mailbox.post(new FoundingTask(config, raft, without, () -> cycleNs,
                () -> reporter.report(cycleNs)));
    }

    /** Any thread: upgrades the cluster. */
    public CompletableFuture<Void> upgrade() {
        return mailbox.post(new UpgradeTask(raft));
    }

    /** Explains why the cluster makes no progress. */
    public Explanation explanation() {
        return reporter.report(cycleNs).explain();
    }

    /** Any thread: explains the node's state; the result is null if the node has stopped. */
    public CompletableFuture<Explanation> explain() {
        return mailbox.post(new AdminTask<>() {
            @Override
            protected void poll() {
                complete(explanation());
            }

            @Override
            protected void onStopped() {
                complete(null);
            }
        });
    }

    /** Handles a client's request that is neither a read nor becomes an entry. */
    @SuppressWarnings("FutureReturnValueIgnored")        // a failure becomes a refusal
    public void take(final IncomingRequest request) {
        final long requester = request.requester;
        final long correlation = request.correlation;
        final Consumer<OutgoingReply> answer = reply -> {
            if (!pipeline.submitters.isStopped()) {
                pipeline.router.send(requester, correlation, raft.leaderId(), reply);
            }
        };
        switch (request.kind) {
            case ClientRequest.STATUS -> answer.accept(describe(request));
            case ClientRequest.MEMBERS -> answer.accept(members(request));
            case ClientRequest.SNAPSHOT -> answer.accept(snapshot());
            case ClientRequest.BACKUP -> answer.accept(backups.answer(request));
            default -> (mailbox.size() < TASKS_MAX ? begin(request) : now(Outcome.BACK_PRESSURED))
                    .exceptionally(AdminRequestHandler::refusal).thenAccept(answer);
        }
    }

    /** Begins a request that needs a task. If the future fails, the request is refused. */
    private CompletableFuture<OutgoingReply> begin(final IncomingRequest request) {
        return switch (request.kind) {
            case ClientRequest.CHANGE -> onChange(request);
            case ClientRequest.TRANSFER -> onTransfer(request);
            case ClientRequest.SKIP -> onSkip(request);
            case ClientRequest.FOUND -> onFound(request);
            case ClientRequest.UPGRADE -> onUpgrade();
            default -> now(Outcome.UNSUPPORTED);
        };
    }

    /** Answers a status request; its level field selects the content, such as the counters. */
    private OutgoingReply describe(final IncomingRequest request) {
        return switch (request.level) {
            case ExtendedStatusCodec.EXPLANATION_LEVEL ->
                whole(request, 0, ExtendedStatusCodec.encode(explanation()));
            case ExtendedStatusCodec.COUNTERS_LEVEL ->
                whole(request, 0, ExtendedStatusCodec.encodeCounters(counters::get));
            case ExtendedStatusCodec.REPORT_LEVEL ->
                whole(request, 0, ExtendedStatusCodec.encode(ProcessReport.ofThisProcess()));
            case ExtendedStatusCodec.SECURITY_LEVEL ->
                whole(request, 0, ExtendedStatusCodec.encode(pipeline.authorizer.status()));
            default -> status();
        };
    }

    private OutgoingReply status() {
        final byte[] status = new byte[MemberStatus.LENGTH];
        final Configuration.Member member = raft.configuration().member(self);
        MemberStatus.write(new UnsafeBuffer(status), self,
                member == null ? MemberRole.NONE : member.before(), counters, VERSION);
        MemberStatus.writeServices(status, services);
        return OutgoingReply.of(Outcome.ANSWERED, counters.get(NodeCounter.APPLIED_INDEX), status);
    }

    /**
     * Returns a reply that lists the members. While the log has no configuration, only a leader
     * answers, with the members from its configuration file. Others refuse, but attach those
     * members unless they know a leader, because a client behind a tunnel may know of no other.
     */
    private OutgoingReply members(final IncomingRequest request) {
        final MutableDirectBuffer encoded = raft.configuration().encode();
        if (raft.troubles().isComplete()) {
            Configuration.markComplete(encoded);
        }
        final byte[] members = encoded.byteArray();
        return raft.configurationIndex() == 0 && raft.role() != Role.LEADER
                ? OutgoingReply.of(Outcome.NOT_LEADER, 0, members)
                : whole(request, raft.configurationIndex(), members);
    }

    /**
     * Creates a reply with {@code body}. If the body is too long for a local submitter, answers
     * {@code UNSUPPORTED} rather than cut it.
     */
    private OutgoingReply whole(final IncomingRequest request, final long index,
            final byte[] body) {
        return RequesterIds.isSubmitter(request.requester)
                && body.length > pipeline.router.longestReplyTo(request.requester)
                        ? OutgoingReply.of(Outcome.UNSUPPORTED)
                        : OutgoingReply.of(Outcome.ANSWERED, index, body);
    }

    private OutgoingReply snapshot() {
        snapshots.ask();
        return OutgoingReply.of(Outcome.ANSWERED, counters.get(NodeCounter.APPLIED_INDEX), "");
    }

    private CompletableFuture<OutgoingReply> onFound(final IncomingRequest request) {
        if (request.length % Integer.BYTES != 0) {
            return now(Outcome.UNSUPPORTED);
        }
        final Set<Integer> without = new HashSet<>();
        for (int at = 0; at < request.length; at += Integer.BYTES) {
            without.add(request.buffer.getInt(request.offset + at, LITTLE_ENDIAN));
        }
        return found(without).thenApply(done -> OutgoingReply.of(Outcome.ANSWERED));
    }

    private CompletableFuture<OutgoingReply> onSkip(final IncomingRequest request) {
        if (request.length < Long.BYTES || request.length > Long.BYTES + 3) {
            return now(Outcome.UNSUPPORTED);
        }
        final long index = request.buffer.getLong(request.offset, LITTLE_ENDIAN);
        final boolean withTimers = request.length % 2 == 1;
        if (withTimers && pipeline.sessions.hasSkipped(index)
                && !pipeline.sessions.hasDroppedTimers(index)) {
            return CompletableFuture.failedFuture(new IllegalStateException("entry " + index
                    + " has already been skipped, as far as the leader knows without its timers; if"
                    + " a member waits at it, remove +timers from its hold-entries and restart"
                    + " it"));
        }
        if (pipeline.sessions.hasSkipped(index)) {       // so a request may be given again
            return completedFuture(OutgoingReply.of(Outcome.ANSWERED, 0, "agreed before"));
        }
        return mailbox.post(new SkipEntryTask(raft, log, pipeline.pending, applier, index,
                withTimers));
    }

    private CompletableFuture<OutgoingReply> onChange(final IncomingRequest request) {
        final MembershipChange change;
        try {
            change = MembershipChange.decode(request.buffer, request.offset, request.length);
            requireAddresses(change);
        } catch (final IllegalArgumentException | IllegalStateException | ConfigException e) {
            return CompletableFuture.failedFuture(e);
        }
        return change(change).thenApply(AdminRequestHandler::changed);
    }

    /** Throws if a change contains an invalid address, which would stop the other members. */
    private void requireAddresses(final MembershipChange change) {
        final Configuration.Member member = raft.configuration().member(self);
        final boolean needsAddress = member != null && !member.address().isEmpty();
        for (final MembershipChange.Wanted wanted : change.members()) {
            if (needsAddress || !wanted.address().isEmpty()) {
                MemberLine.requireAddress(wanted.id(), wanted.address());
            }
        }
    }

    private static OutgoingReply changed(final ChangeAnswer told) {
        if (told.code() == Raft.NOT_LEADER) {
            return OutgoingReply.of(Outcome.NOT_LEADER);
        } else if (told.code() == Raft.BACK_PRESSURED) {
            return OutgoingReply.of(Outcome.BACK_PRESSURED);
        }
        return told.isDone()
                ? OutgoingReply.of(Outcome.ANSWERED, told.code(), told.toString())
                : refusal(switch (told.state()) {
                    case ABORTED -> RefusalReason.ABORTED;
                    case LOST -> RefusalReason.LOST;
                    default -> RefusalReason.ofCode(told.code());
                }, told.toString());
    }

    private CompletableFuture<OutgoingReply> onTransfer(final IncomingRequest request) {
        if (request.length != Integer.BYTES) {
            return now(Outcome.UNSUPPORTED);
        }
        if (raft.role() != Role.LEADER) {
            return now(Outcome.NOT_LEADER);
        }
        final LeadershipTransferTask task = new LeadershipTransferTask(raft,
                request.buffer.getInt(request.offset, LITTLE_ENDIAN));
        return mailbox.post(task).handle((outcome, failure) -> failure == null
                ? transferred(outcome) : refusal(task.refusal, failure.getMessage()));
    }

    private OutgoingReply transferred(final TransferOutcome outcome) {
        return switch (outcome) {
            case DONE -> OutgoingReply.of(Outcome.ANSWERED, 0, outcome.name());
            case LOST -> refusal(RefusalReason.LOST, outcome + ": member " + raft.leaderId()
                    + " leads in term " + raft.term() + " (0 means no leader)");
            default -> refusal(RefusalReason.ABORTED, outcome.name());
        };
    }

    private CompletableFuture<OutgoingReply> onUpgrade() {
        final UpgradeTask task = new UpgradeTask(raft);
        return mailbox.post(task).handle((done, failure) -> failure == null
                ? OutgoingReply.of(Outcome.ANSWERED, 0, new byte[] {Message.NEWEST_VERSION})
                : task.failure == Outcome.REFUSED ? refusal(failure)
                : OutgoingReply.of(task.failure));
    }

    private static OutgoingReply refusal(final Throwable failure) {
        return refusal(RefusalReason.OTHER,
                (failure instanceof CompletionException ? failure.getCause() : failure)
                        .getMessage());
    }

    /** Released command lines search the text for the reason's name, so keep that in its place. */
    private static OutgoingReply refusal(final RefusalReason reason, final String text) {
        return OutgoingReply.of(Outcome.REFUSED, reason.code(), text);
    }

    private static CompletableFuture<OutgoingReply> now(final Outcome outcome) {
        return completedFuture(OutgoingReply.of(outcome));
    }
}
