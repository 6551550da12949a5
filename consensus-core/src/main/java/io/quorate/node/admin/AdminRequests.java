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
import io.quorate.node.cycle.RequestPipeline;
import io.quorate.node.health.ExplanationCodec;
import io.quorate.node.health.ProcessNotes;
import io.quorate.node.health.ReportCodec;
import io.quorate.node.membership.MembershipRequests;
import io.quorate.node.membership.TransferRequests;
import io.quorate.node.requests.RequestRecord;
import io.quorate.node.snapshots.SnapshotManager;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import io.quorate.wire.ClientRequest;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Carries out administrative requests: status, members, change of members, transfer of leadership,
 * snapshot, skip of an entry, founding, upgrade. Each is answered once it is done, and none is
 * forwarded. It allocates.
 */
public final class AdminRequests {
    private static final String VERSION = Quorate.version();

    private final int self;
    private final Raft raft;
    private final RequestPipeline pipeline;
    private final MembershipRequests membershipRequests;
    private final TransferRequests transferRequests;
    private final SnapshotManager snapshots;
    private final NodeCounters counters;
    private final int replyCapacity;
    private Supplier<Explanation> explanation;

    public AdminRequests(final int self, final Raft raft, final RequestPipeline pipeline,
            final MembershipRequests membershipRequests,
            final TransferRequests transferRequests, final SnapshotManager snapshots,
            final NodeCounters counters, final IngressConfig limits) {
        this.self = self;
        this.raft = raft;
        this.pipeline = pipeline;
        this.membershipRequests = membershipRequests;
        this.transferRequests = transferRequests;
        this.snapshots = snapshots;
        this.counters = counters;
        replyCapacity = limits.replyCapacity();
    }

    /** Sets what explains the node's state. Call it before the first request. */
    public AdminRequests explainingBy(final Supplier<Explanation> source) {
        explanation = source;
        return this;
    }

    /** Handles a {@link RequestRecord} that is neither a read nor becomes an entry. */
    public void take(final long token, final DirectBuffer record, final int at, final int length) {
        final int body = at + RequestRecord.HEAD_LENGTH;
        final int bodyLength = length - RequestRecord.HEAD_LENGTH;
        switch (RequestRecord.kind(record, at)) {
            case ClientRequest.STATUS -> describe(token, RequestRecord.level(record, at));
            case ClientRequest.MEMBERS -> tellMembers(token);
            case ClientRequest.CHANGE -> change(token, record, body, bodyLength);
            case ClientRequest.TRANSFER -> transfer(token, record, body, bodyLength);
            case ClientRequest.SNAPSHOT -> snapshot(token);
            case ClientRequest.SKIP -> skip(token, record, body, bodyLength);
            case ClientRequest.FOUND -> pipeline.founding.ask(refusal -> answer(token,
                    refusal == null ? Outcome.ANSWERED : Outcome.REFUSED,
                    refusal == null ? "" : refusal));
            case ClientRequest.UPGRADE -> pipeline.upgrades.ask((outcome, reason) ->
                    answer(token, outcome, outcome == Outcome.REFUSED ? reason : ""));
            default -> answer(token, Outcome.UNSUPPORTED, "");
        }
    }

    /** The level of a request for the status chooses what is told. */
    private void describe(final long token, final int level) {
        switch (level) {
            case ExplanationCodec.LEVEL ->
                tell(token, 0, new UnsafeBuffer(ExplanationCodec.encode(explanation.get())));
            case ReportCodec.COUNTERS_LEVEL ->
                tell(token, 0, new UnsafeBuffer(ReportCodec.encodeCounters(counters::get)));
            case ReportCodec.REPORT_LEVEL ->
                tell(token, 0, new UnsafeBuffer(ReportCodec.encode(ProcessNotes.report())));
            default -> tellStatus(token);
        }
    }

    private void tellStatus(final long token) {
        final UnsafeBuffer status = new UnsafeBuffer(new byte[MemberStatus.LENGTH]);
        final Configuration.Member member = raft.configuration().member(self);
        MemberStatus.write(status, self, member == null ? MemberRole.NONE : member.before(),
                counters, VERSION);
        answer(token, Outcome.ANSWERED, counters.get(NodeCounter.APPLIED_INDEX), status);
    }

    /** Only a leader vouches for members that are in its file and not yet in its log. */
    private void tellMembers(final long token) {
        if (raft.configurationIndex() == 0 && raft.role() != Role.LEADER) {
            answer(token, Outcome.NOT_LEADER, "");
        } else {
            tell(token, raft.configurationIndex(), raft.configuration().encode());
        }
    }

    /**
     * Sends a body that must not be cut. A submitter of this process may have too little room for
     * it, and can ask the node directly.
     */
    private void tell(final long token, final long index, final DirectBuffer body) {
        if (token > 0 && body.capacity() > replyCapacity) {
            answer(token, Outcome.UNSUPPORTED, "");
        } else {
            answer(token, Outcome.ANSWERED, index, body);
        }
    }

    private void snapshot(final long token) {
        snapshots.ask();
        answer(token, Outcome.ANSWERED, counters.get(NodeCounter.APPLIED_INDEX), text(""));
    }

    private void skip(final long token, final DirectBuffer record, final int at,
            final int length) {
        if (length == Long.BYTES || length == Long.BYTES + 1) {
            pipeline.skips.take(token, record.getLong(at, LITTLE_ENDIAN), length > Long.BYTES);
        } else {
            answer(token, Outcome.UNSUPPORTED, "");
        }
    }

    private void change(final long token, final DirectBuffer record, final int at,
            final int length) {
        final MembershipChange change;
        try {
            change = MembershipChange.decode(record, at, length);
            requireAddresses(change);
        } catch (final IllegalArgumentException | IllegalStateException | ConfigException e) {
            answer(token, Outcome.REFUSED, e.getMessage());
            return;
        }
        membershipRequests.ask(change, told -> onChanged(token, told));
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

    private void onChanged(final long token, final ChangeAnswer told) {
        if (told.code() == Raft.NOT_LEADER) {
            answer(token, Outcome.NOT_LEADER, "");
        } else if (told.code() == Raft.BACK_PRESSURED) {
            answer(token, Outcome.BACK_PRESSURED, "");
        } else if (told.isDone()) {
            answer(token, Outcome.ANSWERED, told.code(), text(told.toString()));
        } else {
            answer(token, Outcome.REFUSED, told.toString());
        }
    }

    private void transfer(final long token, final DirectBuffer record, final int at,
            final int length) {
        if (length != Integer.BYTES) {
            answer(token, Outcome.UNSUPPORTED, "");
        } else if (raft.role() != Role.LEADER) {
            answer(token, Outcome.NOT_LEADER, "");
        } else {
            transferRequests.ask(record.getInt(at, LITTLE_ENDIAN),
                    (outcome, refusal) -> onTransferred(token, outcome, refusal));
        }
    }

    private void onTransferred(final long token, final TransferOutcome outcome,
            final Throwable refusal) {
        if (refusal != null) {
            answer(token, Outcome.REFUSED, refusal.getMessage());
        } else {
            answer(token, outcome == TransferOutcome.DONE ? Outcome.ANSWERED : Outcome.REFUSED,
                    transferred(outcome));
        }
    }

    private String transferred(final TransferOutcome outcome) {
        return outcome != TransferOutcome.LOST ? outcome.name() : outcome + ": member "
                + raft.leaderId() + " leads in term " + raft.term() + " (0 is none)";
    }

    private static DirectBuffer text(final String words) {
        return new UnsafeBuffer(words.getBytes(StandardCharsets.UTF_8));
    }

    private void answer(final long token, final Outcome outcome, final String words) {
        answer(token, outcome, 0, text(words));
    }

    /** Answers a request. A node that has stopped answers nothing. */
    private void answer(final long token, final Outcome outcome, final long index,
            final DirectBuffer body) {
        if (pipeline.submitters.isStopped()) {
            return;
        }
        final int length = token < 0 ? body.capacity() : Math.min(body.capacity(), replyCapacity);
        counters.values().countAnswer(outcome);
        pipeline.router.answer(token, outcome, raft.leaderId(), index, body, length);
    }
}
