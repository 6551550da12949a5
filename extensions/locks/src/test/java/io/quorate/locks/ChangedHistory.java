package io.quorate.locks;

import io.quorate.internal.abilities.HistoryAwareStateMachine;
import io.quorate.port.ForwardingStateMachine;

/** Stands between a node and its coordinator, so that a subclass can falsify the history. */
abstract class ChangedHistory extends ForwardingStateMachine
        implements
            HistoryAwareStateMachine,
            HistoryAwareStateMachine.History {
    private History real;

    ChangedHistory(final Coordinator coordinator) {
        super(coordinator);
    }

    @Override
    public void useHistory(final History history) {
        real = history;
        machine.ability(HistoryAwareStateMachine.class).useHistory(this);
    }

    @Override
    public long id() {
        return real.id();
    }

    @Override
    public long leadMs() {
        return real.leadMs();
    }

    @Override
    public long floorLeadMs() {
        return real.floorLeadMs();
    }

    @Override
    public long ageMs() {
        return real.ageMs();
    }

    @Override
    public long lockWaitMs() {
        return real.lockWaitMs();
    }

    @Override
    public long ownLockTimeoutMsMax() {
        return real.ownLockTimeoutMsMax();
    }
}
