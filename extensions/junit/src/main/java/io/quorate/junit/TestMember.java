package io.quorate.junit;

import io.quorate.internal.node.config.Adapters;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeParts;
import io.quorate.node.RaftNode;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.Lendable;
import io.quorate.port.StateMachine;
import io.quorate.port.Transport;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory;
import io.quorate.wire.Message;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;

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
    private final class Transports implements TransportFactory, Lendable {
        private final TransportFactory real = Adapters.transport(config.wire().transport());

        @Override
        public List<String> names() {
            return real.names();
        }

        @Override
        public boolean isLendable() {
            return Lendable.is(real);
        }

        @Override
        public Transport open(final Settings settings) {
            transport = new FaultyTransport(real.open(settings), id(), partition);
            return transport;
        }
    }

    /** Loses the messages that a partition would lose, and stops its node when that is killed. */
    private static final class FaultyTransport extends ForwardingTransport {
        /** The failure of a node that the test has killed. */
        final TransportException killed = new TransportException("the test has killed this member");
        private final int self;
        private final Partition partition;
        private volatile boolean isKilled;

        FaultyTransport(final Transport transport, final int self, final Partition partition) {
            super(transport);
            this.self = self;
            this.partition = partition;
        }

        /**
         * Makes the node fail in its next duty cycle, before it sends anything. Any thread may call
         * it.
         */
        void kill() {
            isKilled = true;
        }

        @Override
        public int poll(final FrameHandler handler, final int limit) {
            if (isKilled) {
                throw killed;
            }
            return super.poll(handler, limit);
        }

        @Override
        public boolean send(final int to, final Message message) {
            return !partition.connects(self, to) || super.send(to, message);
        }

        @Override
        public boolean send(final int to, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            return !partition.connects(self, to) || super.send(to, message, body, offset, length);
        }
    }
}
