package io.quorate.peers.ratis;

import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.LibraryNodeProcess;
import io.quorate.peers.adapter.PeerNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/** One Ratis server, across its restarts. */
final class RatisMember implements PeerNode {
    private final RatisSettings settings;
    private final int node;
    private Machine machine;
    private RaftServer server;
    private DivisionInfo info;
    private Thread end;

    RatisMember(final RatisSettings settings, final int node) {
        this.settings = settings;
        this.node = node;
    }

    /** Runs a server as a {@link LibraryNodeProcess}. */
    public static void main(final String[] arguments) {
        LibraryNodeProcess.run(arguments, (config, node, endpoints, layout) ->
                new RatisMember(new RatisSettings(config, endpoints, layout), node));
    }

    @Override
    public void start() {
        awaitEnd();
        final boolean hasData = Files.exists(settings.config().directory(node));
        machine = new Machine();
        try {
            server = RaftServer.newBuilder()
                    .setServerId(settings.peer(node).getId())
                    .setGroup(settings.group())
                    .setStateMachine(machine)
                    .setProperties(settings.properties(node))
                    .setOption(hasData ? StartupOption.RECOVER : StartupOption.FORMAT)
                    .build();
            server.start();
            info = server.getDivision(RatisSettings.GROUP).getInfo();
        } catch (final IOException e) {
            throw new UncheckedIOException("a Ratis server did not start: " + e, e);
        }
    }

    @Override
    public boolean isAlive() {
        return server != null;
    }

    @Override
    public boolean isLeader() {
        return server != null && info.isLeader() && info.isLeaderReady();
    }

    @Override
    public long term() {
        return info.getCurrentTerm();
    }

    @Override
    public long applied() {
        return machine.applied.get();
    }

    /**
     * Stops the server on a separate thread, because closing a Ratis server blocks long after its
     * sockets are closed.
     */
    @Override
    public void kill() {
        final RaftServer ending = server;
        server = null;
        end = new Thread(() -> close(ending), "ratis-end-" + node);
        end.setDaemon(true);
        end.start();
    }

    private static void close(final RaftServer server) {
        try {
            server.close();
        } catch (final IOException e) {
            throw new UncheckedIOException("a Ratis server did not stop", e);
        }
    }

    private void awaitEnd() {
        if (end != null) {
            final Thread ending = end;
            ConditionWaiter.await("a Ratis server to stop", () -> !ending.isAlive());
        }
    }

    /** Counts commands, and answers each with nothing. */
    private static final class Machine extends BaseStateMachine {
        private static final CompletableFuture<Message> NOTHING =
                CompletableFuture.completedFuture(Message.EMPTY);

        private final AtomicLong applied = new AtomicLong();

        @Override
        public CompletableFuture<Message> applyTransaction(final TransactionContext command) {
            updateLastAppliedTermIndex(command.getLogEntry().getTerm(),
                    command.getLogEntry().getIndex());
            applied.lazySet(applied.get() + 1);
            return NOTHING;
        }
    }
}
