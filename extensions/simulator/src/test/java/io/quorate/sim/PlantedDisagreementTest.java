package io.quorate.sim;

import io.quorate.PlantedFields;
import io.quorate.client.QuorateClient;
import io.quorate.internal.frames.MessageType;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.wire.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs in how members compare their replies, and in how a client meets overload or strangers. */
@Tag("ci")
class PlantedDisagreementTest {
    private static void assertFound(final TestInfo test, final String rule, final Fault fault,
            final PlantedBug bug) {
        new BugHunt(test).assertFound(rule, seed -> Simulation.of(seed).minutes(1).with(fault)
                .plant(new PlantedBug() {
                    @Override
                    public PlantedBug after(final Fault running) {
                        return running == fault ? bug : NONE;
                    }
                }));
    }

    @Test
    void aMemberThatHearsNoChecksumsIsFound(final TestInfo test) {
        assertFound(test, "I16 .* to (stop|show red).*", Fault.DIVERGENT_MEMBER,
                new MessageForger() {
                    @Override
                    boolean isReceived(final SimulatedNode node, final Message header) {
                        return Message.typeOf(header.buffer(), 0) != MessageType.EXECUTION_REPORT
                                || node.raft().comparison().agreedIndex() == 0;
                    }
                });
    }

    @Test
    void aMemberThatForgetsThatItHasDivergedIsFound(final TestInfo test) {
        assertFound(test, "I16 .* answers from .*", Fault.DIVERGENT_MEMBER, new MessageForger() {
            private boolean hasStopped;

            @Override
            void onCycle(final SimulatedNode node) {
                if (node.isUp() && node.raft().comparison().isSilenced()) {
                    PlantedFields.set(node.raft().comparison(), "stops", !hasStopped);
                    hasStopped = true;
                }
            }
        });
    }

    @Test
    void aClientThatSendsWhatIsAboutToExpireIsFound(final TestInfo test) {
        assertFound(test, "I17 .*", Fault.LASTING_OVERLOAD, new PlantedBug() {
            @Override
            public void onClientCycle(final QuorateClient client) {
                PlantedFields.set(client, "agent.connection.waiting.pace.isMeasuring", false);
            }
        });
    }

    @Test
    void aClientThatBelievesTheFirstAnswerIsFound(final TestInfo test) {
        assertFound(test, "I18 .* was executed by .*", Fault.FOREIGN_ADDRESS, new PlantedBug() {
            @Override
            public void onClientCycle(final QuorateClient client) {
                PlantedFields.set(client, "agent.channel.leader", 1);
            }
        });
    }
}
