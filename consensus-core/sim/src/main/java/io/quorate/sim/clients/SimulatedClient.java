package io.quorate.sim.clients;

import io.quorate.client.LocalReply;
import io.quorate.client.QuorateClient;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.sim.Fault;
import io.quorate.sim.checks.ReplyChecker;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.events.RuleViolation;
import io.quorate.sim.faults.ObservedStateMachine;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;
import io.quorate.wire.ClientRequest;
import java.time.Duration;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The production client, and the network between it and the members: requests and answers are lost,
 * a connection takes nothing for a moment, and the client stands still for longer than its session
 * lasts. Each command is executed once at most, and once if the client says so (I12).
 */
public final class SimulatedClient extends SimulatedClientChannel {
    /** Its commands are numbered from here on, so that nobody else's are taken for them. */
    private static final long FIRST_NUMBER = 1L << 40;
    private static final int WINDOW = 8;
    private static final long POLL_NS = 5 * RunParameters.MILLIS;
    private static final long SILENCE_NS = 12 * RunParameters.SECONDS;

    private final ReplyChecker replies;
    private final SeededRandom random;
    private final Workload workload;
    private final QuorateClient client;
    private int submitted;
    private long refusesUntilNs;
    private long silentUntilNs;
    private boolean isDeaf;                              // what arrives while it is silent is lost
    private int open;
    private RuleViolation violation;                     // seen in a callback; null for none

    public SimulatedClient(final SimulationContext sim, final ReplyChecker replies,
            final Workload workload) {
        super(sim);
        this.replies = replies;
        this.workload = workload;
        random = sim.faults.random(Fault.CLIENT);
        final var builder = QuorateClient.builder(RunParameters.CLUSTER_ID).window(WINDOW)
                .callTimeout(Duration.ofSeconds(random.logUniform(2, 60)))
                .responseTimeout(Duration.ofNanos(2 * sim.cluster.electionNsMax()));
        for (int id = 1; id <= sim.cluster.nodes(); id++) {
            builder.member(id, "");
        }
        client = builder.connect(this, sim.time::nowNs);
    }

    /** Joins the clients of the run; no node may have started yet. */
    public void begin() {
        sim.clients.add(this);
        sim.time.after(POLL_NS, this::work);
    }

    private void work() {
        if (sim.isHealed) {
            return;
        }
        final boolean isSubmitting = open < WINDOW && random.chance(0.05);
        if (isSubmitting) {
            for (int left = 1 + random.below(WINDOW - open); left > 0; left--) {
                submit();
            }
        }
        client.doWork();
        if (violation != null) {
            throw violation;
        }
        // Silence right after it has sent commands leaves them executed and unanswered.
        final boolean isSilent = random.chance(isSubmitting ? 0.1 : open == 0 ? 0.0005 : 0.002);
        if (isSilent) {
            silentUntilNs = sim.time.nowNs() + SILENCE_NS;
            isDeaf = random.chance(0.5);
        }
        sim.time.after(isSilent ? SILENCE_NS : open == 0 ? 10 * POLL_NS : POLL_NS, this::work);
    }

    private void submit() {
        final long number = -(FIRST_NUMBER + submitted++);
        open++;
        client.submit(ObservedStateMachine.numbered(number, workload.harmless(random)).byteArray(),
                reply -> onReply(number, reply));
    }

    /** Checks a reply, and keeps a violation for later: the client ignores what callbacks throw. */
    private void onReply(final long number, final Reply reply) {
        open--;
        final long executedAt = replies.appliedAt(number);
        final Outcome outcome = reply.outcome();
        sim.countIf(Fault.CLIENT, outcome.isDone());
        if (outcome != Outcome.INDETERMINATE && outcome.isDone() != (executedAt != 0)) {
            violation = new RuleViolation("I12 exactly once: the client got the outcome {} for its"
                    + " command {}, which was {}", outcome, number,
                    executedAt == 0 ? "never executed" : "executed at " + executedAt);
        }
    }

    // ---- the network ----------------------------------------------------------------------------

    @Override
    public boolean send(final int member, final ClientRequest request, final DirectBuffer body,
            final int offset, final int length) {
        final boolean isBack = sim.time.nowNs() - silentUntilNs < RunParameters.SECONDS;
        if (random.chance(isBack ? 0.2 : 0.02)) {
            refusesUntilNs = sim.time.nowNs() + random.logUniform(POLL_NS, RunParameters.SECONDS);
        }
        if (refusesUntilNs > sim.time.nowNs()) {
            return false;
        }
        if (random.chance(sim.conditions.network().loss())) {
            return true;
        }
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[length]);
        bytes.putBytes(0, body, offset, length);
        carry(member, request, bytes, delayNs());
        return true;
    }

    private long delayNs() {
        final RunParameters.Network wires = sim.conditions.network();
        return wires.delayNs() + random.exponential(wires.jitterNs());
    }

    @Override
    void carryBack(final int member, final Answer answer) {
        if (!random.chance(sim.conditions.network().loss())) {
            final LocalReply reply = new LocalReply().keep(answer);
            sim.time.after(delayNs(), () -> {
                if (!isDeaf || sim.time.nowNs() >= silentUntilNs) {
                    receive(reply);
                }
            });
        }
    }
}
