package io.quorate.internal.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.Await;
import io.quorate.JvmFlags;
import io.quorate.internal.links.LivenessLinkTokens;
import io.quorate.security.Keyring;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Each server runs in its own process, so that no other test opens or closes files in it. */
@Tag("ci")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux")
class InboundLinkThreadTest {
    private static final int REFUSED = 3;

    @Test
    void watchersDoNotAffectTheFileDescriptorsOfOtherThreads(@TempDir final Path directory)
            throws Exception {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.list());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"),
                Watched.class.getName(), directory.toString()));
        final Process watched = new ProcessBuilder(command).inheritIO().start();
        try {
            assertTrue(watched.waitFor(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS),
                    "it never ends");
            assumeTrue(watched.exitValue() != REFUSED, "this host has no close_range");
            assertEquals(0, watched.exitValue());
        } finally {
            watched.destroyForcibly();
        }
    }

    /** A process that writes files while it is watched. */
    static final class Watched {
        private static final Handshake SELF = new Handshake(7, 1, 1);
        private static final Path TASKS = Path.of("/proc/self/task");
        private static final Path COMMON = Path.of("/proc/self/fd");
        private static final int ROUNDS = 500;

        private Watched() {
        }

        public static void main(final String[] args) throws Exception {
            final ServerSocketChannel listener = ServerSocketChannel.open();
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            final SocketAddress address = listener.getLocalAddress();
            final Path directory = Path.of(args[0]);
            try (FileChannel before = create(directory.resolve("before"))) {
                final long pipes = count(COMMON, "pipe:");
                final long sockets = count(COMMON, "socket:");
                final InboundLinkThread server = InboundLinkThread.start(SELF, Keyring.OFF,
                        listener, new AtomicInteger());
                if (server == null) {
                    System.exit(REFUSED);
                }
                assertEquals(sockets - 1, count(COMMON, "socket:"));
                try (FileChannel after = create(directory.resolve("after"))) {
                    run(address, before, after);
                }
                final SocketChannel last = connect(address, SELF, Handshake.LENGTH);
                assertEquals(SELF, answer(last));
                server.close();
                assertEquals(-1, last.read(Handshake.buffer()));
                last.close();
                assertThrows(ConnectException.class, () -> SocketChannel.open(address));
                Await.until("the thread to be gone", () -> serversTask() == null);
                assertEquals(pipes, count(COMMON, "pipe:"));
            }
        }

        private static void run(final SocketAddress address, final FileChannel before,
                final FileChannel after) throws IOException {
            comeAndGo(address);
            final Path own = serversTask().resolve("fd");
            Await.until("watchers to be gone", () -> count(own, "socket:") == 1);
            final List<String> ownFiles = files(own);
            final List<String> commonFiles = files(COMMON);
            for (int round = 0; round < ROUNDS; round++) {
                comeAndGo(address);
                write(before, round);
                write(after, round);
            }
            Await.until("as many files as before", () -> files(own).equals(ownFiles)
                    && files(COMMON).equals(commonFiles));
            assertHolds(before);
            assertHolds(after);
        }

        /** One is accepted, one is of another cluster, and one closes within its handshake. */
        private static void comeAndGo(final SocketAddress address) throws IOException {
            try (SocketChannel member = connect(address, new Handshake(7, 2, 1), Handshake.LENGTH);
                    SocketChannel stranger = connect(address, new Handshake(8, 2, 1),
                            Handshake.LENGTH);
                    SocketChannel mute = connect(address, SELF, Handshake.LENGTH / 2)) {
                assertEquals(SELF, answer(member));
                assertEquals(-1, stranger.read(Handshake.buffer()));
                assertTrue(mute.isConnected());
            }
        }

        private static SocketChannel connect(final SocketAddress address, final Handshake handshake,
                final int length) throws IOException {
            final SocketChannel channel = SocketChannel.open(address);
            channel.write(handshake.encode().limit(length));
            return channel;
        }

        private static Handshake answer(final SocketChannel channel) throws IOException {
            final ByteBuffer received = Handshake.buffer();
            while (received.hasRemaining()) {
                assertTrue(channel.read(received) > 0);
            }
            return Handshake.decode(received, received.getLong(8), LivenessLinkTokens.NONE);
        }

        private static FileChannel create(final Path file) throws IOException {
            return FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ,
                    StandardOpenOption.WRITE);
        }

        private static void write(final FileChannel file, final int round) throws IOException {
            file.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, round));
        }

        private static void assertHolds(final FileChannel file) throws IOException {
            final ByteBuffer content = ByteBuffer.allocate((ROUNDS + 1) * Integer.BYTES);
            assertEquals(ROUNDS * Integer.BYTES, file.read(content, 0));
            for (int round = 0; round < ROUNDS; round++) {
                assertEquals(round, content.getInt(round * Integer.BYTES));
            }
        }

        /** The directory of the server's thread in /proc; null if there is none. */
        private static Path serversTask() {
            try (Stream<Path> tasks = Files.list(TASKS)) {
                return tasks.filter(task -> name(task).startsWith("quorate-watch")).findFirst()
                        .orElse(null);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static String name(final Path task) {
            try {
                return Files.readString(task.resolve("comm"));
            } catch (final IOException e) {
                return "";                               // it has just ended
            }
        }

        private static long count(final Path descriptors, final String kind) {
            return files(descriptors).stream().filter(file -> file.startsWith(kind)).count();
        }

        /** The files that the descriptors of a thread refer to, in order. */
        private static List<String> files(final Path descriptors) {
            final List<String> files = new ArrayList<>();
            try (DirectoryStream<Path> links = Files.newDirectoryStream(descriptors)) {
                for (final Path link : links) {
                    addTarget(link, files);
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            files.sort(null);
            return files;
        }

        private static void addTarget(final Path link, final List<String> files)
                throws IOException {
            try {
                files.add(Files.readSymbolicLink(link).toString());
            } catch (final NoSuchFileException closed) {
                // the server has closed it since it was listed
            }
        }
    }
}
