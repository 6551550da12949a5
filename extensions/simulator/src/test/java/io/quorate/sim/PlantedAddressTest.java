package io.quorate.sim;

import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.AddressReport;
import io.quorate.internal.sim.cluster.PlantedBug;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.Configuration;
import io.quorate.wire.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs of where a member looks for the others, and of which process it takes for a member. */
@Tag("ci")
class PlantedAddressTest {
    /** A newcomer sends its answers to where the oldest entries have its leader. */
    @Test
    void aNewcomerThatBelievesTheOldAddressesInItsLogIsFound(final TestInfo test) {
        final Supplier<PlantedBug> plant = () -> new PlantedBug() {
            private final Map<Integer, Long> firstDisks = new HashMap<>();

            @Override
            public Transport transport(final SimulatedNode node, final Transport transport) {
                final long disk = node.stored().identity;
                return firstDisks.computeIfAbsent(node.id(), id -> disk) == disk ? transport
                        : new ByTheLog(node, transport);
            }
        };
        new BugHunt(test).assertFound("I13 .*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.MOVED_MEMBER, Fault.REPLACED_DISK).plant(plant.get()));
    }

    /** Sends to the address in the log wherever that has one. */
    private static final class ByTheLog extends ForwardingTransport {
        private final SimulatedNode node;

        ByTheLog(final SimulatedNode node, final Transport transport) {
            super(transport);
            this.node = node;
        }

        @Override
        public void peers(final List<Peer> peers) {
            transport.peers(node.isUp() ? peers.stream().map(this::inLog).toList() : peers);
        }

        private Peer inLog(final Peer peer) {
            final Configuration.Member member = node.raft().configuration().member(peer.id());
            return member == null ? peer : new Peer(peer.id(), member.address());
        }
    }

    /**
     * The others listen only to the newest process of a member, even if that is a copy that nobody
     * sends to.
     */
    @Test
    void aCloneThatSilencesItsOriginalIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("I13 .*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.CLONE).plant(new MessageForger() {
                    private final Map<Integer, Integer> ranks = new HashMap<>();  // by incarnation
                    private final Map<Long, Integer> newest = new HashMap<>();    // by both members

                    @Override
                    void onCycle(final SimulatedNode node) {
                        rankOf(node.raft().incarnation().number());
                    }

                    private int rankOf(final int incarnation) {
                        return ranks.computeIfAbsent(incarnation, unseen -> ranks.size());
                    }

                    @Override
                    boolean isReceived(final SimulatedNode node, final Message header) {
                        final int rank = rankOf(header.incarnation());
                        return rank >= newest.merge((long) node.lives() << 16 | node.id() << 8
                                | header.from(), rank, Math::max);
                    }
                }));
    }

    /** The others switch to a new address just because a process announces it as its own. */
    @Test
    void aMemberThatIsMovedByItsOwnWordIsFound(final TestInfo test) {
        new BugHunt(test).assertFound("addresses: .*", seed -> Simulation.of(seed).minutes(1)
                .with(Fault.CLONE).plant(new MessageForger() {
                    private final AddressReport report = new AddressReport();

                    @Override
                    boolean isReceived(final SimulatedNode node, final Message header) {
                        if (Message.typeOf(header.buffer(), 0) == MessageType.ADDRESS_REPORT) {
                            report.wrap(header.buffer(), 0, header.buffer().capacity());
                            report.log(Long.MAX_VALUE, report.configurationIndex(), true).seal(0);
                        }
                        return true;
                    }
                }));
    }
}
