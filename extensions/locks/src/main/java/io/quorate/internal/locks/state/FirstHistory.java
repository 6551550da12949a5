package io.quorate.internal.locks.state;

import io.quorate.internal.abilities.HistoryAwareStateMachine.History;

/** The history of a coordinator that no node has been given yet, as in a user's unit test. */
enum FirstHistory implements History {
    INSTANCE;

    @Override
    public long id() {
        return 0;
    }

    @Override
    public long leadMs() {
        return 0;
    }

    @Override
    public long ageMs() {
        return 0;
    }

    @Override
    public long lockWaitMs() {
        return 0;
    }

    @Override
    public long ownLockTimeoutMsMax() {
        return CoordinatorCommandApplier.TIMEOUT_MS_MAX;
    }
}
