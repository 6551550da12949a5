package io.quorate.internal.sim.faults;

import io.quorate.internal.abilities.LoggedQueries;
import io.quorate.internal.ports.CommandValidator;
import io.quorate.internal.sim.checks.InvariantChecker;
import io.quorate.internal.sim.checks.ReplyChecker;
import io.quorate.internal.sim.checks.TypedCommandChecker;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.GrowingStateMachine;
import io.quorate.port.SenderListener;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.TimedStateMachine;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Wraps the state machine of one process, and shows checkers its commands, replies and restores. It
 * strips the number in front of each command.
 */
public final class ObservedStateMachine extends ForwardingStateMachine {
    /** Bytes of a command's number. */
    public static final int PREFIX_LENGTH = 8;

    private final SimulationContext sim;
    private final InvariantChecker checks;
    private final ProcessFaults faults;
    private final SimulatedNode node;
    private long dateMs = Long.MIN_VALUE;                // as it was told last
    private String sender;                               // likewise

    ObservedStateMachine(final SimulationContext sim, final InvariantChecker checks,
            final ProcessFaults faults, final SimulatedNode node, final StateMachine machine) {
        super(machine);
        this.checks = checks;
        this.faults = faults;
        this.sim = sim;
        this.node = node;
    }

    /** Returns a command with its number in front. */
    public static DirectBuffer numbered(final long number, final byte[] command) {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[PREFIX_LENGTH + command.length]);
        bytes.putLong(0, number);
        bytes.putBytes(PREFIX_LENGTH, command);
        return bytes;
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        final long number = command.getLong(offset);
        final int written = machine.apply(index, command, offset + PREFIX_LENGTH,
                length - PREFIX_LENGTH, reply);
        checks.typedCommands.onReply(reply, written);
        final int replied = faults.unkeptReplies.pad(number, reply, written);
        node.execute(sim.conditions.load().applyNs());
        checks.onApply(node, index, number, ReplyChecker.hash(reply, replied));
        faults.fullState.onApply(node, index, number);
        faults.owners.onApply(node, index, number, sender);
        if (checks.dates.isOn()) {
            checks.dates.onApply(node, index, dateMs);
        }
        faults.slowCalls.onCall(node, 0.1);
        return faults.longAnswers.isOf(number) ? faults.longAnswers.write(reply) : replied;
    }

    /**
     * Returns the state machine's optional interface {@code type}. Depending on the run, dates and
     * senders are intercepted for the checkers, and the state's size is simulated.
     */
    @Override
    public <T> T ability(final Class<T> type) {
        if (type == LoggedQueries.class) {
            return null;                         // the checkers know only commands with their id
        }
        if (type == GrowingStateMachine.class && faults.fullState.isOn()) {
            return type.cast(faults.fullState.sizeOf(node));
        }
        if (type == SenderListener.class && faults.owners.isOn()) {
            final SenderListener within = machine.ability(SenderListener.class);
            return type.cast((SenderListener) name -> {
                sender = name;
                if (within != null) {
                    within.onSender(name);
                }
            });
        }
        if (type == TimedStateMachine.class && checks.dates.isOn()) {
            final TimedStateMachine within = machine.ability(TimedStateMachine.class);
            return type.cast((TimedStateMachine) timeMs -> {
                dateMs = timeMs;
                if (within != null) {
                    within.onTime(timeMs);
                }
            });
        }
        final T found = super.ability(type);
        if (type == CommandValidator.class && found != null) {
            return type.cast(TypedCommandChecker.watch((CommandValidator) found, PREFIX_LENGTH));
        }
        return type == GrowingStateMachine.class && found != null
                ? type.cast(new WithoutNumbers((GrowingStateMachine) found)) : found;
    }

    /** Returns false, because its validator strips the numbers too. */
    @Override
    protected boolean changesCommands() {
        return false;
    }

    /** Asks a state machine about the size of commands as it will get them. */
    private record WithoutNumbers(GrowingStateMachine machine) implements GrowingStateMachine {
        @Override
        public long items() {
            return machine.items();
        }

        @Override
        public long usedBytes() {
            return machine.usedBytes();
        }

        @Override
        public long addedBytes(final DirectBuffer command, final int offset, final int length) {
            return machine.addedBytes(command, offset + PREFIX_LENGTH, length - PREFIX_LENGTH);
        }

        @Override
        public long replacedBytes(final DirectBuffer command, final int offset, final int length) {
            return machine.replacedBytes(command, offset + PREFIX_LENGTH, length - PREFIX_LENGTH);
        }
    }

    /** Answers a query. An empty query gets an empty reply without reaching the state machine. */
    @Override
    public int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        if (OversizedReplies.isQuery(length)) {
            return faults.longAnswers.write(reply);
        }
        final int replied = length == 0 ? 0 : machine.query(query, offset, length, reply);
        faults.slowCalls.onCall(node, 0.1);
        return replied;
    }

    @Override
    public SnapshotView snapshot() {
        final SnapshotView view = orFail(machine::snapshot);
        faults.slowCalls.onCall(node, 1);
        return view == null ? null : new WatchedView(view);
    }

    /** Runs a snapshot method of the state machine, and fails the simulation if it throws. */
    private <T> T orFail(final Supplier<T> snapshotCall) {
        try {
            return snapshotCall.get();
        } catch (final RuntimeException e) {
            throw new RuleViolation("snapshots: the state machine of node {} cannot take a"
                    + " snapshot: {}", node.id(), e);
        }
    }

    @Override
    public void beginRestore() {
        machine.beginRestore();
        faults.slowRestores.onBegin(node);
        checks.onRestore(node, node.stored().snapshotIndex());
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        node.crashPoints().onPortCall();
        machine.restore(record, offset, length);
        faults.slowCalls.onCall(node, 1);
        faults.slowRestores.onRecord(node);
    }

    /** A view whose writing may be the moment at which the process ends. */
    private final class WatchedView implements SnapshotView {
        private final SnapshotView view;

        WatchedView(final SnapshotView view) {
            this.view = view;
        }

        @Override
        public boolean write(final SnapshotSink sink, final int maxBytes) {
            node.crashPoints().onPortCall();
            final boolean isDone =
                    orFail(() -> view.write(sink, sim.conditions.compaction().sliceBytes()));
            faults.slowCalls.onCall(node, 0.5);
            return isDone;
        }

        @Override
        public void close() {
            view.close();
        }
    }
}
