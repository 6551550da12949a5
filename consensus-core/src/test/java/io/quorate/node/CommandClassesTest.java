package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.ClassRecorder;
import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.loopback.LoopbackNetwork;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.port.ClientHandler;
import io.quorate.port.Durability;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.Storage;
import io.quorate.port.StorageFactory;
import io.quorate.port.Transport;
import io.quorate.storage.mapped.MappedStorageFactory;
import io.quorate.wire.ClientRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class CommandClassesTest {
    /** The methods that are handed the commands, but for those of the formats in {@code wire}. */
    private static final String HANDLERS =
            "io/quorate/(?!(internal/)?(frames|wire|messages|ports?)/)"
                    + ".*\\(.*(/DirectBuffer|/IncomingRequest);.*\\).*";

    @Test
    void theArchitecturePageListsTheClassesFromAClientsFrameToTheLog() throws Exception {
        assertEquals(ClassRecorder.listedAfter("From a client's frame"),
                ClassRecorder.classesOf(RunOfCommands.class, HANDLERS));
    }

    /** A leader with a log in files, to which a client sends three commands in one message. */
    public static final class RunOfCommands implements Runnable {
        private static final long MS = 1_000_000;
        private static final int COMMANDS = 3;

        private long nowNs;

        @Override
        public void run() {
            try {
                final Path directory = Files.createTempDirectory("quorate-classes");
                try {
                    sendTo(new MappedStorageFactory().open(new StorageFactory.Settings(directory, 1,
                            1, Durability.PAGE_CACHE, true, 1 << 20, 4096)));
                } finally {
                    IoUtil.delete(directory.toFile(), true);
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void sendTo(final Storage storage) {
            final CuttableTransport network =
                    new CuttableTransport(new LoopbackNetwork().open(1, List.of(1)));
            final NodeAgent leader = new NodeAgent(new NodeDescription(
                    RaftConfig.of(1, 1, List.of(1), 10 * MS, 100 * MS, 200 * MS, 1),
                    IngressConfig.of(64, 64), storage, recorded(network), InlineCluster.ECHO,
                    new Clocks(() -> nowNs, () -> nowNs / MS), NodeCounters.inMemory()));
            try {
                Await.until("a leader that has applied its log", () -> {
                    nowNs += MS;
                    return leader.doWork() == 0 && leader.appliedIndex() > 0
                            && leader.appliedIndex() == leader.raft().lastIndex();
                });
                final long before = leader.raft().lastIndex();
                sendRun(network);
                leader.doWork();
                assertEquals(before + COMMANDS, leader.raft().lastIndex());
            } finally {
                leader.onClose();
            }
        }

        private static Transport recorded(final Transport network) {
            return new ForwardingTransport(network) {
                @Override
                public int pollClients(final ClientHandler handler, final int limit) {
                    return super.pollClients((client, frame, offset, length) -> ClassRecorder
                            .step(() -> handler.onFrame(client, frame, offset, length)), limit);
                }
            };
        }

        private static void sendRun(final CuttableTransport network) {
            final UnsafeBuffer run = new UnsafeBuffer(new byte[COMMANDS * CommandRun.lengthOf(8)]);
            for (int at = 0; at < run.capacity();) {
                at = CommandRun.write(run, at, new UnsafeBuffer(new byte[8]), 0, 8);
            }
            final ClientRequest request = ClientRequest.allocated();
            request.speaker(1, 0, 0);
            network.hearClient(1, request.kind(ClientRequest.COMMANDS, 0).session(1).seq(1, 1)
                    .body(run, 0, run.capacity()), run);
        }
    }
}
