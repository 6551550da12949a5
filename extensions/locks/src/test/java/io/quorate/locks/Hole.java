package io.quorate.locks;

import io.quorate.internal.abilities.HistoryAwareStateMachine;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.CoordinatorResponse;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.HistoryListener;
import io.quorate.port.StateMachine;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The known holes of lock services, each planted in clients or members, and its rule. */
enum Hole {
    NONE(0, null),

    /** A grant is taken without a look at the clocks. */
    GRANT_AFTER_THE_LEASE(2, "a grant after the session's end is none") {
        @Override
        SessionKeepAlive lease(final CoordinatorConnection connection,
                final CoordinatorRequest opening) {
            return new SessionKeepAlive(connection, opening, SessionDoubt.never()) {
                @Override
                SessionKeepAlive successor() {
                    return lease(connection, opening);
                }

                @Override
                boolean isAlive() {
                    return isCalledByClaim() ? endReason() == null : super.isAlive();
                }
            };
        }
    },

    /** After a reconnect it competes again while its last callback still runs. */
    TWO_LEADERS_AFTER_A_RECONNECT(2, "a term begins when the last callback has returned") {
        @Override
        LeadershipCampaign.Callbacks callbacks(final LeadershipCampaign.Callbacks real) {
            return new LeadershipCampaign.Callbacks() {
                private Runnable onReturned;

                @Override
                public void start(final LockRequest term, final Runnable returned) {
                    final boolean[] hasRun = {false};
                    onReturned = () -> {
                        if (!hasRun[0]) {
                            hasRun[0] = true;
                            returned.run();
                        }
                    };
                    real.start(term, onReturned);
                }

                @Override
                public void interrupt() {
                    real.interrupt();
                    onReturned.run();
                }
            };
        }
    },

    /**
     * A leader counts no time, and waits for the cluster to say that the session has ended. Claims
     * still look at the clocks, or another rule would break first.
     */
    LEADER_IS_NEVER_TOLD(11, "a leader is told that it is none") {
        @Override
        SessionKeepAlive lease(final CoordinatorConnection connection,
                final CoordinatorRequest opening) {
            return new SessionKeepAlive(connection, opening, SessionDoubt.never()) {
                @Override
                SessionKeepAlive successor() {
                    return lease(connection, opening);
                }

                @Override
                long remainingNs() {
                    return isCalledByClaim() && !isCalledBy("LeadershipCampaign.checkDoubt")
                            ? super.remainingNs() : Long.MAX_VALUE;
                }
            };
        }
    },

    /** A release that gets no answer is not repeated, and its session lives on. */
    LEFTOVER_BLOCKS_ALL(9, "nothing that was given up blocks others") {
        @Override
        CoordinatorConnection connection(final SimulatedProcess process) {
            return new CoordinatorConnection(process.client, process) {
                @Override
                void command(final CoordinatorRequest request, final BooleanSupplier isWanted,
                        final Consumer<CoordinatorResponse> onResponse) {
                    super.command(request, request.op() == Opcode.UNLOCK ? () -> false
                            : isWanted,
                            onResponse);
                }
            };
        }
    },

    /** After a second without an answer, a watch goes on from the present version. */
    WATCH_MISSES_CHANGES(1, "a watcher's changes are the log's") {
        @Override
        CoordinatorConnection connection(final SimulatedProcess process) {
            return new CoordinatorConnection(process.client, process) {
                @Override
                void query(final CoordinatorRequest request, final BooleanSupplier isWanted,
                        final Consumer<CoordinatorResponse> onResponse) {
                    final long sentNs = process.nanoTime();
                    super.query(request, isWanted, response -> {
                        if (request.op() == Opcode.CHANGES && request.ms() > 0
                                && process.nanoTime() - sentNs > 1_000 * SimulatedWorld.MS) {
                            query(request.withNumber(response.number()), isWanted, onResponse);
                        } else {
                            onResponse.accept(response);
                        }
                    });
                }
            };
        }
    },
    /** The coordinator is not told of a loss: sessions go on, and locks are granted at once. */
    SESSIONS_SURVIVE_A_LOSS(3, "no lock has two holders") {
        @Override
        StateMachine machine(final Coordinator real) {
            return new ForwardingStateMachine(real) {
                @Override
                public <T> T ability(final Class<T> type) {
                    return type == HistoryListener.class || type == HistoryAwareStateMachine.class
                            ? null : super.ability(type);
                }
            };
        }
    },
    /** A new history ends the sessions, but does not wait for owners that are cut off. */
    NO_GRACE_PERIOD(18, "no lock has two holders") {
        @Override
        StateMachine machine(final Coordinator real) {
            return new ChangedHistory(real) {
                @Override
                public long ageMs() {
                    return Integer.MAX_VALUE;
                }
            };
        }
    },
    /** Tokens go on from the date of the surviving state, even if that is ahead of the clocks. */
    TOKENS_FROM_THE_DATE_ALONE(4, "tokens rise") {
        @Override
        StateMachine machine(final Coordinator real) {
            return new ChangedHistory(real) {
                @Override
                public long leadMs() {
                    return 0;
                }
            };
        }
    };

    /** Where the search begins: a seed that has found it. */
    final long seed;
    final String rule;

    Hole(final long seed, final String rule) {
        this.seed = seed;
        this.rule = rule;
    }

    private static boolean isCalledByClaim() {
        return isCalledBy("LockRequest.");
    }

    private static boolean isCalledBy(final String method) {
        return StackWalker.getInstance().walk(frames -> frames.limit(6).anyMatch(
                frame -> (frame.getClassName() + "." + frame.getMethodName()).contains(method)));
    }

    /** Whether it shows only when the members lose entries. */
    boolean needsLoss() {
        return compareTo(SESSIONS_SURVIVE_A_LOSS) >= 0;
    }

    StateMachine machine(final Coordinator real) {
        return real;
    }

    CoordinatorConnection connection(final SimulatedProcess process) {
        return new CoordinatorConnection(process.client, process);
    }

    SessionKeepAlive lease(final CoordinatorConnection connection,
            final CoordinatorRequest opening) {
        return new SessionKeepAlive(connection, opening, SessionDoubt.never());
    }

    LeadershipCampaign.Callbacks callbacks(final LeadershipCampaign.Callbacks real) {
        return real;
    }
}
