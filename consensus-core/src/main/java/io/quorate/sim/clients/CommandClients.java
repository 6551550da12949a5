package io.quorate.sim.clients;

import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.sim.Event;
import io.quorate.sim.checks.ReplyChecker;
import io.quorate.sim.cluster.PlantedBug;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.cluster.StateMachineFactory;
import io.quorate.sim.settings.SeededRandom;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Clients that submit commands now and then, to the leader as far as they know it. */
public final class CommandClients {
    private static final DirectBuffer NO_REPLY = new UnsafeBuffer(0, 0);

    private final SimulationContext sim;
    private final SeededRandom random;
    private final Workload workload;
    private final ReplyChecker answers;
    private final PlantedBug plant;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[4096]);

    public CommandClients(final SimulationContext sim, final SeededRandom random,
            final Workload workload, final ReplyChecker answers, final PlantedBug plant) {
        this.plant = plant;
        this.sim = sim;
        this.random = random;
        this.workload = workload;
        this.answers = answers;
    }

    public void begin() {
        sim.repeat(random, sim.conditions.load().meanNs(), this::come);
    }

    private void come() {
        final SimulatedNode node = target();
        if (node.isUp()) {
            int left = 1 + random.below(sim.conditions.load().burst() * 2);
            while (left-- > 0 && workload.hasFreeClient()) {
                act(node);
            }
        }
    }

    private SimulatedNode target() {
        final int hint = answers.leaderHint();
        return hint > 0 && random.chance(0.9) ? sim.node(hint)
                : sim.anyNode(random);
    }

    /** Submits a read to one of those nodes at random; returns the read's number, or 0 for none. */
    public int readAtOneOf(final List<SimulatedNode> members) {
        final Workload.Read read =
                workload.read(answers.reads() + 1, ReadLevel.LINEARIZABLE);
        return read == null ? 0 : ask(members.get(random.below(members.size())), read);
    }

    private void act(final SimulatedNode leader) {
        final Workload.Read read = workload.read(answers.reads() + 1);
        if (read == null) {
            submit(leader);
            return;
        }
        final SimulatedNode any = sim.anyNode(random);
        ask(any.isUp() ? any : leader, read);
    }

    /** Submits a read to a running node of any role, and returns the read's number. */
    public int ask(final SimulatedNode node, final Workload.Read read) {
        final int number = answers.nextReadNumber();
        sim.note(Event.READ, node, read.level().name(), number, 0, 0, 0);
        final Outcome outcome = node.submitters().commands().read(plant.level(read.level()),
                -number, read.query(), 0, read.query().capacity());
        if (outcome != Outcome.ACCEPTED) {
            answers.closeRead(node, number, outcome, 0, NO_REPLY);
        }
        node.wakeSoon();
        return number;
    }

    /** Submits one command to a node that is up, and returns the command's number. */
    public int submit(final SimulatedNode node) {
        final int id = answers.nextCommandNumber();
        final byte[] command = workload.command(id);
        buffer.putLong(0, id);
        buffer.putBytes(StateMachineFactory.PREFIX_LENGTH, command);
        sim.note(Event.SUBMIT, node, id, 0);
        final Outcome outcome = node.submitters().commands().submit(id, buffer, 0,
                StateMachineFactory.PREFIX_LENGTH + command.length);
        if (outcome != Outcome.ACCEPTED) {
            answers.close(node, id, outcome, NO_REPLY);
        }
        node.wakeSoon();
        return id;
    }
}
