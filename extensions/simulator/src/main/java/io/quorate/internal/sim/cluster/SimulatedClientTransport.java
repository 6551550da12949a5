package io.quorate.internal.sim.cluster;

import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.port.ClientTransport;
import io.quorate.port.InMemoryClientTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/**
 * A client's end of the simulated network. Its connections break, stall and fill up as those of TCP
 * do, and can lose single frames as those of Aeron do. It finds members by id, not by address.
 */
public final class SimulatedClientTransport extends InMemoryClientTransport
        implements
            TransportFactory {
    /** The silence after which a real transport gives a connection up. */
    private static final long SILENCE_NS = 3 * RunParameters.SECONDS;
    private static final int CAPACITY_MAX = 256;

    private final SimulationContext sim;
    private final SeededRandom random;
    private final Runnable wakeClient;
    private final List<Route> routes;
    private int capacity;
    private double loss;
    private Predicate<ClientRequest> isSwallowed = request -> false;

    /** Calls {@code wakeClient} when something has arrived, or there is room again. */
    public SimulatedClientTransport(final SimulationContext sim, final SeededRandom random,
            final Runnable wakeClient) {
        this.sim = sim;
        this.random = random;
        this.wakeClient = wakeClient;
        routes = IntStream.rangeClosed(1, sim.cluster.nodes()).mapToObj(Route::new).toList();
        capacity = (int) random.logUniform(1, CAPACITY_MAX);
    }

    /** Lets nothing pass to or from a member for that long; 0 ends a stall. */
    public void stall(final int member, final long durationNs) {
        final Route route = routes.get(member - 1);
        route.stalledUntilNs = sim.time.nowNs() + durationNs;
        sim.time.after(durationNs, () -> {
            sim.node(member).wakeSoon();
            wakeClient.run();
        });
    }

    /** Breaks the connection to a member, whose process goes on. */
    public void breakConnection(final int member) {
        final ClientConnection connection = routes.get(member - 1).connection;
        if (connection != null) {
            connection.onProcessEnded(false);
        }
    }

    /** Loses that share of all frames from now on, without a sign to either end. */
    public void lose(final double share) {
        loss = share;
    }

    /** Loses the requests that match, from now on, without a sign to either end. */
    public void swallow(final Predicate<ClientRequest> requests) {
        isSwallowed = requests;
    }

    /** Gives all connections the most room, so that they do not limit the rate. */
    public void widen() {
        capacity = CAPACITY_MAX;
    }

    /** Lets the address of the member with its id lead to a node of another cluster. */
    public void misroute(final SimulatedNode stranger) {
        routes.get(stranger.id() - 1).stranger = stranger;
    }

    @Override
    public boolean connect(final int member) {
        return routes.get(member - 1).connect();
    }

    @Override
    public boolean send(final int member, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return connect(member) && (isSwallowed.test((ClientRequest) message)
                || routes.get(member - 1).connection.requests.send(message, body, offset, length));
    }

    @Override
    public int poll(final Transport.FrameHandler handler, final int limit) {
        int count = 0;
        for (final Route route : routes) {
            count += route.connection == null ? 0
                    : route.connection.replies.poll(handler, limit - count);
        }
        return count;
    }

    @Override
    public int breaksOf(final int member) {
        return routes.get(member - 1).breaks;
    }

    @Override
    public int frameCapacity() {
        return sim.conditions.network().frameCapacity();
    }

    @Override
    public boolean canChangeMembers() {
        return true;
    }

    @Override
    public void close() {
        routes.forEach(route -> breakConnection(route.member));
    }

    @Override
    public List<String> names() {
        return List.of("simulated");
    }

    @Override
    public Transport open(final Settings settings) {
        throw new UnsupportedOperationException("only a client uses this transport");
    }

    @Override
    public ClientTransport openClient(final Settings settings) {
        return this;
    }

    /** The way to one member, across its connections. */
    final class Route {
        private final int member;
        private ClientConnection connection;             // null until the client has one
        private SimulatedNode stranger;                  // answers in the member's place; or null
        private boolean isConnecting;
        private long stalledUntilNs;
        private int breaks;

        Route(final int member) {
            this.member = member;
        }

        private boolean connect() {
            if (connection == null && !isConnecting) {
                isConnecting = true;
                sim.time.after(drawDelayNs() + drawDelayNs(), this::finishConnecting);
            }
            return connection != null;
        }

        private void finishConnecting() {
            final SimulatedNode node = stranger != null ? stranger : sim.node(member);
            if (node.isUp() && !node.isPaused() && !isStalled()) {
                isConnecting = false;
                connection = new ClientConnection(sim, this, node::wakeSoon, wakeClient);
                node.wire().accept(connection);
                wakeClient.run();
            } else {
                sim.time.after(sim.cluster.heartbeatNs(), () -> isConnecting = false);
            }
        }

        /** Lets the client find out that its connection has ended. */
        void reportEnd(final boolean isSilent) {
            sim.time.after(isSilent ? SILENCE_NS : drawDelayNs(), () -> {
                connection = null;
                breaks++;
                wakeClient.run();
            });
        }

        boolean isStalled() {
            return sim.time.nowNs() < stalledUntilNs;
        }

        boolean losesNext() {
            return loss > 0 && random.chance(loss);
        }

        int capacity() {
            return capacity;
        }

        long drawDelayNs() {
            final RunParameters.Network wires = sim.conditions.network();
            return wires.delayNs() + random.exponential(wires.jitterNs());
        }
    }
}
