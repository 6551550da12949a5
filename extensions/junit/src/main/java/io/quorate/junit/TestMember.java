package io.quorate.junit;

import io.quorate.node.Adapters;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeParts;
import io.quorate.node.RaftNode;
import io.quorate.port.StateMachine;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;

/** One member of a {@link TestCluster}, across its restarts. It runs once it is created. */
final class TestMember<M extends StateMachine> {
    private static final long LOOK_NS = 100_000;

    private final NodeConfig config;
    private final IntFunction<M> stateMachines;
    private final Partition partition;
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private FaultyTransport transport;
    private M stateMachine;
    private RaftNode node;

    TestMember(final NodeConfig config, final IntFunction<M> stateMachines,
            final Partition partition) {
        this.config = config;
        this.stateMachines = stateMachines;
        this.partition = partition;
        start();
    }

    private void start() {
        stateMachine = stateMachines.apply(id());
        node = RaftNode.launch(config, stateMachine,
                NodeParts.standard().transport(new Transports()), this::onFailure);
    }

    private void onFailure(final Throwable reason) {
        if (reason != transport.killed) {
            failure.compareAndSet(null, reason);
        }
    }

    /** Kills the member, and waits until its ports and files are free. */
    void kill() {
        node.thread().check(() -> !node.isRunning());
        transport.kill();
        while (node.isRunning()) {                       // or closing would transfer leadership
            LockSupport.parkNanos(LOOK_NS);
        }
        node.close();
    }

    void restart() {
        kill();
        start();
    }

    void requireNoFailure() {
        final Throwable reason = failure.getAndSet(null);
        if (reason != null) {
            throw new AssertionError("member " + id() + " has stopped: " + reason.getMessage(),
                    reason);
        }
    }

    int id() {
        return config.memberId();
    }

    RaftNode node() {
        return node;
    }

    M stateMachine() {
        return stateMachine;
    }

    long counter(final NodeCounter counter) {
        return node.counters().get(counter);
    }

    /** Opens the configured transport, with faults. */
    private final class Transports implements TransportFactory {
        private final TransportFactory real = Adapters.transport(config.wire().transport());

        @Override
        public List<String> names() {
            return real.names();
        }

        @Override
        public Transport open(final Settings settings) {
            transport = new FaultyTransport(real.open(settings), id(), partition);
            return transport;
        }
    }
}
