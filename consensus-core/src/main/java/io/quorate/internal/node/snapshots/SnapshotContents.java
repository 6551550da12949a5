package io.quorate.internal.node.snapshots;

import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.time.ClockAndTimersCodec;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.port.SnapshotPart;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.wire.SnapshotBlock;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/** Everything that a snapshot contains: the sessions, date and timers, and the state machine. */
final class SnapshotContents {
    private final SessionTable sessions;
    private final ClockAndTimersCodec time;
    private final StateMachine stateMachine;
    private final Loan loan;

    SnapshotContents(final SessionTable sessions, final ClockAndTimersCodec time,
            final StateMachine stateMachine, final Loan loan) {
        this.loan = loan;
        this.sessions = sessions;
        this.time = time;
        this.stateMachine = stateMachine;
        requireWhole(stateMachine.getClass());
    }

    /**
     * Throws if the state machine can take snapshots but not restore them, as it could not restart.
     */
    private static void requireWhole(final Class<?> machine) {
        if (isOwn(machine, "snapshot")) {
            for (final String name : new String[] {"beginRestore", "restore"}) {
                if (!isOwn(machine, name)) {
                    throw new IllegalArgumentException(machine.getName() + " implements snapshot()"
                            + " but not " + name + "(), so it could not start from its own"
                            + " snapshots; add " + name + "(), or remove snapshot() to keep the"
                            + " entire log");
                }
            }
        }
    }

    private static boolean isOwn(final Class<?> machine, final String name) {
        return Stream.of(machine.getMethods()).anyMatch(method -> method.getName().equals(name)
                && method.getDeclaringClass() != SnapshotPart.class);
    }

    /** A view of the state machine as it is now; null if it has no snapshots. */
    SnapshotView machine() {
        loan.begin(Loan.Call.SNAPSHOT);
        try {
            return stateMachine.snapshot();
        } finally {
            loan.end();
        }
    }

    /** Lets a view write its next records; returns whether those were the last. */
    boolean write(final SnapshotView view, final SnapshotSink sink, final int maxBytes) {
        loan.begin(Loan.Call.SNAPSHOT);
        try {
            return view.write(sink, maxBytes);
        } finally {
            loan.end();
        }
    }

    void close(final SnapshotView view) {
        loan.during(Loan.Call.SNAPSHOT, view::close);
    }

    /** Writes all sessions and timers, which are small compared to the state machine. */
    void putSessions(final SnapshotSink sink) {
        try (SnapshotView view = sessions.snapshot()) {
            view.write(sink, Integer.MAX_VALUE);
        }
        time.putAll(sink);
    }

    /** Clears the state before a snapshot is restored. */
    void beginRestore() {
        sessions.beginRestore();
        time.clear();
        loan.during(Loan.Call.RESTORE, stateMachine::beginRestore);
    }

    /** Restores a record of that section. */
    void restore(final int section, final DirectBuffer record, final int offset,
            final int length) {
        if (section == SnapshotBlock.MACHINE) {
            loan.begin(Loan.Call.RESTORE);
            try {
                stateMachine.restore(record, offset, length);
            } finally {
                loan.end();
            }
        } else if (ClockAndTimersCodec.isOne(record, offset)) {
            time.restore(record, offset, length);
        } else {
            sessions.restore(record, offset, length);
        }
    }
}
