package io.quorate.sim;

import io.quorate.PlantedFields;
import io.quorate.client.QuorateClient;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.port.ForwardingLog;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.LogStorage;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.raft.Role;
import java.time.Duration;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs between clients and the log: in the client, in batches of commands, in sessions' time. */
@Tag("ci")
class PlantedClientTest {
    /**
     * Its session has ended, and the answer to its newest attempt was lost. The client then tells a
     * refusal, or sends the command again. Few seeds have that, and one member runs them fastest.
     */
    @Test
    void aCommandWithoutAnAnswerThatCountsAsNotExecutedIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I12 .* (outcome|and again) .*", seed -> Simulation.of(seed)
                .nodes(1).minutes(1).with(Fault.CLIENT).plant(inClient(connection -> {
                    if ((boolean) PlantedFields.get(connection, "session.isEnded")) {
                        trustSilence((Object[]) PlantedFields.get(connection, "window.calls"));
                    }
                })));
    }

    /** Changes the {@code ClusterConnection} of each client before each of its cycles. */
    private static PlantedBug inClient(final Consumer<Object> change) {
        return new PlantedBug() {
            @Override
            public void onClientCycle(final QuorateClient client) {
                change.accept(PlantedFields.get(client, "agent.connection"));
            }
        };
    }

    @Test
    void aClientThatNeverLeavesASilentMemberIsFound(final TestInfo test) {
        final long forEverNs = Long.MAX_VALUE / 16;
        new BugHunt(test).assertFound("I15 .*", inClient(connection -> {
            final Object old = PlantedFields.get(connection, "settings");
            PlantedFields.set(connection, "settings", PlantedFields.make(old,
                    PlantedFields.get(old, "clusterId"), PlantedFields.get(old, "members"),
                    PlantedFields.get(old, "window"), forEverNs, forEverNs, 1L, 1L, 1L, true));
        }));
    }

    @Test
    void aClientThatIgnoresTheNoticeOfANewLeaderIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I15 .* silent leader.*", inClient(
                connection -> PlantedFields.set(connection, "announcedTerm", Long.MAX_VALUE)));
    }

    @Test
    void aClientThatSendsNoReadIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I15 .*", inClient(
                connection -> PlantedFields.set(connection, "sessionless.readsMax", 0)));
    }

    /**
     * A client forgets whom it has asked, so two members that are cut off pass it back and forth.
     */
    @Test
    void aSearchThatBeginsAnewAfterEachRefusalIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I15 .* working majority.*", seed -> Simulation.of(seed)
                .nodes(5).minutes(1).plant(inClient(
                        connection -> PlantedFields.set(connection, "members.turns", -1L))));
    }

    @Test
    void aClientThatStaysWhereOnlyOtherReadsAreAnsweredIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I15 .* no read .*", inClient(connection -> {
            if (!hasCommands(connection)) {
                countAnyReplyAsProgress(connection);
            }
        }));
    }

    @Test
    void aClientThatStaysWhereItsCommandsAreLostIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I15 .* no command .*", inClient(connection -> {
            if (hasCommands(connection)) {
                countAnyReplyAsProgress(connection);
            }
        }));
    }

    private static boolean hasCommands(final Object connection) {
        return !PlantedFields.get(connection, "window.first")
                .equals(PlantedFields.get(connection, "window.next"));
    }

    private static void countAnyReplyAsProgress(final Object connection) {
        PlantedFields.set(connection, "oldestSentNs", PlantedFields.get(connection, "nowNs"));
    }

    @Test
    void anOperatorWhoNeverLooksAfterARequestIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I15 .* an operator still waits.*", new PlantedBug() {
            @Override
            public void onClientCycle(final QuorateClient client) {
                PlantedFields.set(client, "responseTimeout", Duration.ofDays(10_000));
            }
        });
    }

    private static void trustSilence(final Object[] calls) {
        for (final Object call : calls) {
            final Enum<?> execution =
                    call == null ? null : (Enum<?>) PlantedFields.get(call, "execution");
            if (execution != null && execution.name().equals("AWAITS_ANSWER")) {
                PlantedFields.set(call, "execution", Enum.valueOf(execution.getDeclaringClass(),
                        "NOT_EXECUTED"));
            }
        }
    }

    /**
     * After a command that is too long for its batch, the leader gives the next command the wrong
     * index.
     */
    @Test
    void aBatchThatOutlivesACommandTooLongForItIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("(answers|I11).*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.MIXED_TRAFFIC).plant(new PlantedBug() {
                    @Override
                    public Storage storage(final SimulatedNode node, final Storage storage) {
                        return new Storage(new Miscounting(node, storage.log()), storage.votes(),
                                storage.snapshots());
                    }
                }));
    }

    /** A leader counts the frame after a long command as if that command were not there. */
    private static final class Miscounting extends ForwardingLog {
        private static final int BATCH_MAX = 2_000;
        private final SimulatedNode node;
        private long longIndex;

        Miscounting(final SimulatedNode node, final LogStorage log) {
            super(log);
            this.node = node;
        }

        @Override
        public long append(final long term, final int type, final int count,
                final DirectBuffer payload, final int offset, final int length) {
            final long index = super.append(term, type, count, payload, offset, length);
            final boolean isBehindLong = longIndex != 0 && index - count == longIndex;
            final boolean isCommand = type == EntryType.COMMAND && node.role() == Role.LEADER;
            longIndex = isCommand && length > BATCH_MAX ? index : 0;
            return isBehindLong && isCommand ? index - 1 : index;
        }
    }

    /** No session ends until the others' clocks have come as far. */
    @Test
    void aSessionClockThatFollowsTheHighestWallClockIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I13 .* a session for a new client.*",
                seed -> Simulation.of(seed).minutes(1).with(Fault.WALL_CLOCK_STEP)
                        .plant(new MessageForger() {
                            @Override
                            void onCycle(final SimulatedNode node) {
                                final Object clock =
                                        PlantedFields.get(node.agent(), "cycle.pipeline.clock");
                                PlantedFields.set(clock, "isSet", true);
                                PlantedFields.set(clock, "baseNs", node.clock().nanoTime());
                                PlantedFields.set(clock, "baseMs", Math.max(
                                        node.agent().sessions().nowMs(),
                                        node.clock().both().wall().time()));
                            }
                        }));
    }

    @Test
    void aQueryThatEndsItsMemberIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("a member ended.*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.LONG_ANSWER).plant(new PlantedBug() {
                    @Override
                    public StateMachine stateMachine(final SimulatedNode node,
                            final StateMachine machine) {
                        return new ForwardingStateMachine(machine) {
                            @Override
                            public int query(final DirectBuffer query, final int offset,
                                    final int length, final MutableDirectBuffer reply) {
                                final int written = super.query(query, offset, length, reply);
                                if (written > node.sim().ingress.maxReplyLength()) {
                                    throw new InternalError("an answer too long");
                                }
                                return written;
                            }
                        };
                    }
                }));
    }
}
