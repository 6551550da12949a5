package io.quorate.tools.history;

import static io.quorate.node.Outcome.ACCEPTED;

import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.check.KeyValueCall;
import io.quorate.check.Operation;
import io.quorate.kv.KeyValue;
import io.quorate.node.Answer;
import io.quorate.node.AnswerHandler;
import io.quorate.node.Submitter;
import io.quorate.tools.history.HistoryLine.Outcome;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs one operation at a time. A refused request is sent again to another member, for a while. If
 * an answer stays unknown, the client goes on under a new number, as a restarted process would.
 */
final class HistoryClient {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long THINK_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final ClusterRig rig;
    private final HistoryWorkload workload;
    private final SplittableRandom random;
    private final AnswerHandler onAnswer = this::onAnswer;
    private int number;
    private int target;                         // a member's id
    private Submitter submitter;
    private KeyValueCall call;                  // null while it has nothing to do
    private String key;
    private byte[] command;
    private long callNs;
    private long nextNs;
    private boolean isOpen;                     // an answer will follow

    HistoryClient(final int number, final ClusterRig rig, final HistoryWorkload workload,
            final long seed) {
        this.number = number;
        this.rig = rig;
        this.workload = workload;
        random = new SplittableRandom(seed);
        target = number % rig.members().size() + 1;
    }

    /** Polls for an answer, and starts, retries or gives up the current operation. */
    int turn(final long nowNs) {
        final int polled = submitter == null ? 0 : submitter.poll(onAnswer, 1);
        if (call != null && nowNs - callNs > PATIENCE_NS) {
            giveUp(nowNs);
        }
        if (isOpen || nowNs - nextNs < 0 || call == null && workload.isFull()) {
            return polled;
        }
        ask(nowNs);
        return polled + 1;
    }

    private void ask(final long nowNs) {
        if (call == null) {
            begin(nowNs);
        }
        if (submitter == null && rig.member(target).isAlive()) {
            submitter = rig.member(target).node().submitter(1);
        }
        isOpen = submitter != null && submitter.submit(0, new UnsafeBuffer(command), 0,
                command.length) == ACCEPTED;
        if (!isOpen) {
            moveTo(0, nowNs);
        }
    }

    private void begin(final long nowNs) {
        key = workload.anyKey(random);
        call = workload.next(random, key);
        command = switch (call.kind()) {
            case GET -> KeyValue.get(key);
            case PUT -> KeyValue.put(key, Long.toString(call.value()));
            case CAS -> KeyValue.cas(key, call.expect() == KeyValueCall.ABSENT ? null
                    : Long.toString(call.expect()), Long.toString(call.value()));
        };
        callNs = nowNs;
    }

    /** Switches to the leader, or to the next member if that is 0, and delays the next attempt. */
    private void moveTo(final int leader, final long nowNs) {
        CloseHelper.close(submitter);
        submitter = null;
        target = leader > 0 ? leader : target % rig.members().size() + 1;
        nextNs = nowNs + RETRY_NS;
    }

    private void onAnswer(final Answer answer) {
        final long nowNs = System.nanoTime();
        isOpen = false;
        switch (answer.outcome()) {
            case COMMITTED -> {
                final byte[] reply = new byte[answer.reply().capacity()];
                answer.reply().getBytes(0, reply);
                finish(call.answered(result(reply)), nowNs, Outcome.OK);
            }
            case INDETERMINATE -> finish(call, nowNs, Outcome.UNKNOWN);
            case NOT_LEADER -> moveTo(answer.leaderId(), nowNs);
            default -> nextNs = nowNs + RETRY_NS;
        }
    }

    private long result(final byte[] reply) {
        final String found = KeyValue.text(reply);
        final boolean isOk = KeyValue.status(reply) == KeyValue.Status.OK;
        return switch (call.kind()) {
            case GET -> found == null ? KeyValueCall.ABSENT : Long.parseLong(found);
            case PUT, CAS -> isOk ? 1 : 0;
        };
    }

    /**
     * Gives up the operation: if a member accepted it, the outcome is unknown; otherwise it failed.
     */
    private void giveUp(final long nowNs) {
        moveTo(0, nowNs);
        finish(call, nowNs, isOpen ? Outcome.UNKNOWN : Outcome.FAIL);
        isOpen = false;
    }

    private void finish(final KeyValueCall answered, final long nowNs, final Outcome outcome) {
        workload.add(new HistoryLine(new Operation<>(number, key, answered, callNs,
                outcome == Outcome.UNKNOWN ? Operation.NEVER : nowNs), outcome));
        number += outcome == Outcome.UNKNOWN ? HistoryRun.CLIENTS : 0;
        call = null;
        nextNs = nowNs + random.nextLong(THINK_NS);
    }
}
