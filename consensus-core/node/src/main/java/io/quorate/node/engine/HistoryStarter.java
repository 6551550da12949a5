package io.quorate.node.engine;

import io.quorate.port.HistoryListener;
import io.quorate.port.StateMachine;
import io.quorate.raft.Configuration;
import io.quorate.raft.FormatUpgrade;
import io.quorate.session.HistoryState;
import io.quorate.session.SessionTable;

/**
 * Begins a new history when a forced configuration is applied: ends the clients' sessions, and then
 * tells the state machine. Before wire version 6 the sessions go on, as older builds keep them.
 */
final class HistoryStarter {
    private final HistoryListener listener;              // null if the state machine has none
    private final SessionTable sessions;
    private final FormatUpgrade upgrade;

    HistoryStarter(final StateMachine stateMachine, final SessionTable sessions,
            final FormatUpgrade upgrade) {
        listener = stateMachine.ability(HistoryListener.class);
        this.sessions = sessions;
        this.upgrade = upgrade;
    }

    /** Looks at the configuration of an entry that is being applied. */
    void onConfiguration(final long index, final long term, final Configuration configuration) {
        if (!configuration.isForced()) {
            return;
        }
        if (upgrade.isInEffectAt(HistoryState.FIRST_VERSION, index)) {
            sessions.beginHistory(HistoryState.idOf(configuration.clusterIdentity(), term, index),
                    configuration.floorMs());
        }
        if (listener != null) {
            listener.onNewHistory();
        }
    }
}
