package io.quorate.internal.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.JvmFlags;
import io.quorate.internal.links.LivenessLinkTokens;
import io.quorate.internal.sockets.Address;
import io.quorate.internal.sockets.FreePorts;
import java.io.FileInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The listener runs in its own process, which uses up all of its files. */
@Tag("ci")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
class WatcherListenerTest {
    @Test
    void aConnectionThatCameWhileNoFileWasLeftIsAcceptedLater() throws Exception {
        final List<String> command = new ArrayList<>(List.of("sh", "-c",
                "ulimit -n 200 && exec \"$@\"", "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(JvmFlags.list());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"),
                OutOfFiles.class.getName(), FreePorts.members(1).get(0).address()));
        final Process process = new ProcessBuilder(command).inheritIO().start();
        try {
            assertTrue(process.waitFor(2 * Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            assertEquals(0, process.exitValue());
        } finally {
            process.destroyForcibly();
        }
    }

    static final class OutOfFiles {
        private static final Handshake MEMBER = new Handshake(7, 1, 1);

        private OutOfFiles() {
        }

        public static void main(final String[] args) throws IOException {
            final InetSocketAddress address = Address.parse(args[0]).resolve();
            try (TcpLiveness member = TcpLiveness.open(7, 1, 1, args[0], false);
                    SocketChannel first = SocketChannel.open(address);
                    SocketChannel second = SocketChannel.open()) {
                assertEquals(MEMBER, shakeHands(first));
                assertFalse(member.isWatching(2));
                final List<FileInputStream> files = openAllFiles();
                second.connect(address);
                first.write(ByteBuffer.allocate(1));
                awaitEnd(first);                 // the listener's thread has met the connection
                for (final FileInputStream file : files) {
                    file.close();
                }

                assertEquals(MEMBER, shakeHands(second));
            }
        }

        private static List<FileInputStream> openAllFiles() {
            final List<FileInputStream> files = new ArrayList<>();
            try {
                while (true) {
                    files.add(new FileInputStream("/dev/null"));
                }
            } catch (final IOException noneLeft) {
                return files;
            }
        }

        private static void awaitEnd(final SocketChannel channel) {
            try {
                channel.read(ByteBuffer.allocate(1));
            } catch (final IOException reset) {
                // it was closed with a byte unread
            }
        }

        private static Handshake shakeHands(final SocketChannel channel) throws IOException {
            channel.write(new Handshake(7, 2, 1).encode());
            final ByteBuffer received = Handshake.buffer();
            while (received.hasRemaining()) {
                assertTrue(channel.read(received) > 0);
            }
            return Handshake.decode(received, received.getLong(8), LivenessLinkTokens.NONE);
        }
    }
}
