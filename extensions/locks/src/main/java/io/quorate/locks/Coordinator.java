package io.quorate.locks;

import io.quorate.JvmFlags;
import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.abilities.HistoryAwareStateMachine;
import io.quorate.internal.abilities.LoggedQueries;
import io.quorate.internal.abilities.OperatorCommands;
import io.quorate.internal.abilities.Placement;
import io.quorate.internal.abilities.UrgentCommands;
import io.quorate.internal.checkpoint.RecordOwner;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.internal.locks.state.CoordinatorCheckpointer;
import io.quorate.internal.locks.state.CoordinatorCommandApplier;
import io.quorate.internal.locks.state.CoordinatorPlacement;
import io.quorate.internal.locks.state.CoordinatorQueryHandler;
import io.quorate.internal.locks.state.CoordinatorRecords;
import io.quorate.internal.locks.state.CoordinatorSnapshotter;
import io.quorate.internal.locks.state.CoordinatorTables;
import io.quorate.internal.locks.state.SessionOwnerMonitor;
import io.quorate.internal.ports.CommandValidator;
import io.quorate.internal.sessions.HistoryState;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.LaunchListener;
import io.quorate.node.RaftNode;
import io.quorate.port.CloseableStateMachine;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.GrowingStateMachine;
import io.quorate.port.HistoryListener;
import io.quorate.port.PersistentStateMachine;
import io.quorate.port.SenderListener;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.TimedStateMachine;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import io.quorate.port.UpgradeListener;
import io.quorate.port.WaitingStateMachine;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The state machine that {@link Session} and {@link Store} talk to. It adds sessions, locks,
 * watches and a store of keys to a service's own state machine:
 * <pre>
 *   RaftNode node = RaftNode.launch(config, Coordinator.around(new Bank()));
 * </pre>
 * The service gets all its own commands, queries, timers and snapshots as before, and its directory
 * opens as it is. Wrap it on all members before the first session is opened. The cluster must be
 * upgraded, which each new one is.
 */
public final class Coordinator extends ForwardingStateMachine
        implements
            TimedStateMachine,
            TimerStateMachine,
            WaitingStateMachine,
            GrowingStateMachine,
            SenderListener,
            UpgradeListener,
            HistoryListener,
            LaunchListener,
            CloseableStateMachine {
    private static final CoordinatorResponse NOT_UPGRADED =
            CoordinatorResponse.refused("the cluster is not upgraded;"
                    + " run \"quorate client FILE upgrade\" once all members have this build");

    private final KeyValueStore ownStore;                // null if the service is the store
    private final SessionOwnerMonitor monitor = new SessionOwnerMonitor();
    private final CoordinatorTables tables;
    private final CoordinatorCommandApplier commands;
    private final CoordinatorPlacement placement;
    private final CoordinatorQueryHandler queries;
    private final CoordinatorSnapshotter snapshots;
    private final TimedStateMachine timed;               // these are null if the service is none
    private final GrowingStateMachine growing;
    private final WaitingStateMachine waiting;
    private final SenderListener senders;
    private String sender = UNKNOWN;
    private long upgradeIndex = Long.MAX_VALUE;

    private Coordinator(final StateMachine service) {
        JvmFlags.requireCore(List.of());
        super(service);
        ownStore = service instanceof KeyValueStore ? null : new KeyValueStore();
        tables = new CoordinatorTables(ownStore == null ? (KeyValueStore) service : ownStore,
                monitor);
        commands = new CoordinatorCommandApplier(tables, service);
        placement = new CoordinatorPlacement(tables, service);
        queries = new CoordinatorQueryHandler(tables, placement);
        snapshots = new CoordinatorSnapshotter(tables, service);
        timed = service.ability(TimedStateMachine.class);
        growing = service.ability(GrowingStateMachine.class);
        waiting = service.ability(WaitingStateMachine.class);
        senders = service.ability(SenderListener.class);
    }

    /**
     * Creates the state machine of {@code quorate node}: a coordinator around a
     * {@link KeyValueStore}.
     */
    public static Coordinator create() {
        return around(new KeyValueStore());
    }

    /**
     * Wraps a service's state machine in a coordinator. If the service is a
     * {@link PersistentStateMachine}, each of its checkpoints includes the whole {@link Store} and
     * up to 4 MiB of watched changes. An {@link io.quorate.port.IncrementalStateMachine} writes
     * only what has changed.
     */
    public static Coordinator around(final StateMachine service) {
        return new Coordinator(service);
    }

    @Override
    public void onSender(final String name) {
        sender = name;
        if (senders != null) {
            senders.onSender(name);
        }
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        if (!CoordinatorRequest.isOne(command, offset, length) || index <= upgradeIndex) {
            return machine.apply(index, command, offset, length, reply);
        }
        return commands.apply(index, CoordinatorRequest.decode(command, offset, length), sender,
                reply);
    }

    /** Returns false, because the leader can look inside a {@link Condition}. */
    @Override
    protected boolean changesCommands() {
        return false;
    }

    @Override
    public int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        if (!CoordinatorRequest.isOne(query, offset, length)) {
            return machine.query(query, offset, length, reply);
        }
        return upgradeIndex == Long.MAX_VALUE ? NOT_UPGRADED.write(reply, 0)
                : queries.answer(CoordinatorRequest.decode(query, offset, length), reply);
    }

    private boolean isLogged(final DirectBuffer query, final int offset, final int length) {
        return CoordinatorRequest.isOne(query, offset, length)
                && queries.isLogged(CoordinatorRequest.decode(query, offset, length));
    }

    @Override
    public Wait waitOf(final DirectBuffer query, final int offset, final int length) {
        if (CoordinatorRequest.isOne(query, offset, length)) {
            return queries.waitOf(CoordinatorRequest.decode(query, offset, length));
        }
        return waiting == null ? null : waiting.waitOf(query, offset, length);
    }

    @Override
    public void useWaker(final Consumer<Object> waker) {
        tables.useWaker(waker);
        tell(WaitingStateMachine.class, service -> service.useWaker(waker));
    }

    @Override
    public void useTimers(final Timers timers) {
        tables.useTimers(timers);
        tell(TimerStateMachine.class, service -> service.useTimers(timers));
    }

    @Override
    public void onTime(final long timeMs) {
        tables.onTime(timeMs);
        if (timed != null) {
            timed.onTime(timeMs);
        }
    }

    @Override
    public void onTimer(final long id) {
        if (!tables.onTimer(id) && machine.ability(TimerStateMachine.class) != null) {
            machine.ability(TimerStateMachine.class).onTimer(id);
        }
    }

    /**
     * Keeps the timers of locks and sessions from being skipped.
     *
     * @hidden
     */
    @Override
    public boolean isTimerSkippable(final long id) {
        return !tables.ownsTimer(id);
    }

    @Override
    public void onUpgrade(final long index) {
        upgradeIndex = index;
        if (ownStore != null) {
            ownStore.onUpgrade(index);
        }
        tell(UpgradeListener.class, service -> service.onUpgrade(index));
    }

    @Override
    public void onUpgrade(final int version, final long index) {
        if (version == HistoryState.FIRST_VERSION) {
            tables.onVersion6(index);
        }
        if (ownStore != null) {
            ownStore.onUpgrade(version, index);
        }
        tell(UpgradeListener.class, service -> service.onUpgrade(version, index));
    }

    @Override
    public void onNewHistory() {
        tables.onNewHistory();
        tell(HistoryListener.class, HistoryListener::onNewHistory);
    }

    @Override
    public void onLaunched(final RaftNode node) {
        monitor.start(node);
        tell(LaunchListener.class, service -> service.onLaunched(node));
    }

    private <T> void tell(final Class<T> type, final Consumer<T> call) {
        final T service = machine.ability(type);
        if (service != null) {
            call.accept(service);
        }
    }

    @Override
    public long items() {
        return (growing == null ? 0 : growing.items()) + (ownStore == null ? 0 : ownStore.items());
    }

    @Override
    public long usedBytes() {
        return tables.usedBytes() + (growing == null ? 0 : growing.usedBytes())
                + (ownStore == null ? 0 : ownStore.usedBytes());
    }

    @Override
    public long addedBytes(final DirectBuffer command, final int offset, final int length) {
        if (CoordinatorRequest.isOne(command, offset, length)) {
            return commands.addedBytes(CoordinatorRequest.decode(command, offset, length));
        }
        return growing == null ? 0 : growing.addedBytes(command, offset, length);
    }

    @Override
    public long replacedBytes(final DirectBuffer command, final int offset, final int length) {
        if (CoordinatorRequest.isOne(command, offset, length)) {
            return commands.replacedBytes(CoordinatorRequest.decode(command, offset, length));
        }
        return growing == null ? 0 : growing.replacedBytes(command, offset, length);
    }

    @Override
    public SnapshotView snapshot() {
        return snapshots.snapshot();
    }

    @Override
    public void beginRestore() {
        snapshots.beginRestore();
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        snapshots.restore(record, offset, length);
    }

    @Override
    public <T> T ability(final Class<T> type) {
        if (type == BuiltInServices.class) {     // the own store takes only requests of a Store
            return type.cast(new BuiltInServices(
                    BuiltInServices.orNone(machine.ability(BuiltInServices.class)).store(),
                    BuiltInServices.Support.YES));
        }
        if (type == HistoryAwareStateMachine.class) {
            return type.cast((HistoryAwareStateMachine) tables::useHistory);
        }
        if (type == OperatorCommands.class) {
            return type.cast((OperatorCommands) Coordinator::orderIn);
        }
        if (type == UrgentCommands.class) {
            return type.cast((UrgentCommands) Coordinator::isSignOfLife);
        }
        if (type == Placement.class) {
            return type.cast(placement);
        }
        if (type == RecordOwner.class) {
            return type.cast(new CoordinatorRecords(tables));
        }
        if (type == LoggedQueries.class) {
            return type.cast((LoggedQueries) this::isLogged);
        }
        final T found = super.ability(type);
        if (type == CommandValidator.class && found != null) {
            return type.cast(new GuardedCommandValidator((CommandValidator) found));
        }
        return type == PersistentStateMachine.class && found != null
                ? type.cast(new CoordinatorCheckpointer((PersistentStateMachine) found, snapshots))
                : found;
    }

    private static boolean isSignOfLife(final DirectBuffer command, final int offset,
            final int length) {
        return CoordinatorRequest.isOne(Opcode.KEEP_ALIVE, command, offset, length)
                || CoordinatorRequest.isOne(Opcode.OPEN, command, offset, length);
    }

    private static String orderIn(final DirectBuffer command, final int offset, final int length) {
        final CoordinatorRequest request =
                CoordinatorRequest.isOne(Opcode.REVOKE, command, offset, length)
                        ? CoordinatorRequest.decode(command, offset, length) : null;
        return request == null ? null : "end session " + request.session();
    }

    @Override
    public void close() throws Exception {
        monitor.close();
        if (ownStore != null) {
            ownStore.close();
        }
        final CloseableStateMachine service = machine.ability(CloseableStateMachine.class);
        if (service != null) {
            service.close();
        }
    }

    /** Lets a service validate its commands also if a {@link Condition} has wrapped them. */
    private record GuardedCommandValidator(CommandValidator service) implements CommandValidator {
        @Override
        public void onStart(final IntSupplier appliedVersion, final boolean isAsked) {
            service.onStart(appliedVersion, isAsked);
        }

        @Override
        public String refusalOf(final DirectBuffer command, final int offset, final int length) {
            if (!CoordinatorRequest.isOne(command, offset, length)) {
                return service.refusalOf(command, offset, length);
            }
            final CoordinatorRequest request = CoordinatorRequest.decode(command, offset, length);
            return request == null || request.op() != Opcode.GUARDED ? null
                    : service.refusalOf(new UnsafeBuffer(request.body()), 0, request.body().length);
        }

        @Override
        public byte[] standInFor(final DirectBuffer command, final int offset, final int length,
                final String refusal) {
            if (!CoordinatorRequest.isOne(command, offset, length)) {
                return service.standInFor(command, offset, length, refusal);
            }
            final CoordinatorRequest guarded = CoordinatorRequest.decode(command, offset, length);
            return guarded.withBody(service.standInFor(new UnsafeBuffer(guarded.body()), 0,
                    guarded.body().length, refusal)).encode();
        }
    }
}
