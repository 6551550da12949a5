package io.quorate.sim.clients;

import io.quorate.client.LocalReply;
import io.quorate.client.QuorateClient;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.sim.Fault;
import io.quorate.sim.checks.RuleViolation;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.cluster.StateMachineFactory;
import io.quorate.sim.network.SimulatedNetwork;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;
import io.quorate.wire.ClientRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The production client, and the network between it and the members: requests and answers are lost,
 * a connection takes nothing for a moment, and the client stands still for longer than its session
 * lasts. Each command is executed once at most, and once if the client says so (I12).
 */
public final class SimulatedClient extends SimulatedClientChannel {
    /** Its commands are numbered from here on, so that nobody else's are taken for them. */
    public static final long FIRST_NUMBER = 1L << 40;
    private static final int WINDOW = 8;
    private static final long POLL_NS = 5 * RunParameters.MILLIS;
    private static final long SILENCE_NS = 12 * RunParameters.SECONDS;

    private final SeededRandom random;
    private final Workload workload;
    private final boolean isOn;
    private final QuorateClient client;                  // null unless the run has it
    private final List<Long> executedAt = new ArrayList<>();     // by number; 0 for never
    private long refusesUntilNs;
    private long silentUntilNs;
    private boolean isDeaf;                              // what arrives while it is silent is lost
    private int open;
    private RuleViolation violation;                     // seen in a callback; null for none

    public SimulatedClient(final SimulationContext sim, final Workload workload) {
        super(sim);
        this.workload = workload;
        random = sim.faults.random(Fault.CLIENT);
        isOn = sim.has(Fault.CLIENT);
        client = isOn ? connect() : null;
    }

    private QuorateClient connect() {
        final var builder = QuorateClient.builder(SimulatedNetwork.CLUSTER_ID).window(WINDOW)
                .callTimeout(Duration.ofSeconds(random.logUniform(2, 60)))
                .responseTimeout(Duration.ofNanos(2 * sim.cluster.electionNsMax()));
        for (int id = 1; id <= sim.cluster.nodes(); id++) {
            builder.member(id, "");
        }
        return builder.connect(this, sim.time::nowNs);
    }

    public boolean isOn() {
        return isOn;
    }

    public void begin() {
        if (isOn) {
            sim.time.after(POLL_NS, this::work);
        }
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
        final byte[] command = workload.harmless(random);
        final UnsafeBuffer bytes =
                new UnsafeBuffer(new byte[StateMachineFactory.PREFIX_LENGTH + command.length]);
        final int number = executedAt.size();
        executedAt.add(0L);
        bytes.putLong(0, -(FIRST_NUMBER + number));
        bytes.putBytes(StateMachineFactory.PREFIX_LENGTH, command);
        open++;
        client.submit(bytes.byteArray(), reply -> onReply(number, reply));
    }

    /**
     * Checks a reply. A violation is stored for later, as the client ignores what a callback
     * throws.
     */
    private void onReply(final int number, final Reply reply) {
        open--;
        try {
            check(number, reply);
        } catch (final RuleViolation seen) {
            violation = seen;
        }
    }

    private void check(final int number, final Reply reply) {
        if (reply.outcome().isDone()) {
            sim.coverage.count(Fault.CLIENT);
            if (executedAt.get(number) == 0) {
                sim.checks.fail("I12 exactly once: the client was told that its command {} is"
                        + " committed, and nobody has executed it", number);
            }
        } else if (reply.outcome() != Outcome.INDETERMINATE && executedAt.get(number) != 0) {
            sim.checks.fail("I12 exactly once: the client was told {} of its command {}, which"
                    + " was executed at {}", reply.outcome(), number, executedAt.get(number));
        }
    }

    @Override
    public void onFirstApply(final long number, final long index, final int reply) {
        final int at = (int) (number - FIRST_NUMBER);
        if (executedAt.get(at) != 0) {
            sim.checks.fail("I12 exactly once: command {} of the client was executed at {} and "
                    + "again at {}", at, executedAt.get(at), index);
        }
        executedAt.set(at, index);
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
        final ClientRequest copy = copyOf(request);
        sim.time.after(delayNs(), () -> arrive(sim.node(member), copy, bytes));
        return true;
    }

    private long delayNs() {
        final RunParameters.Network wires = sim.conditions.network();
        return wires.delayNs() + random.exponential(wires.jitterNs());
    }

    @Override
    public void submit(final SimulatedNode node, final ClientRequest request,
            final DirectBuffer body) {
        node.submitters().client().submit(request, body, 0, body.capacity());
    }

    @Override
    public void onAnswer(final Answer answer) {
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
