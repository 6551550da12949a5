package io.quorate.internal.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The files of streams are allocated in full. When another program had filled /dev/shm, members
 * with sparse files died of the next store.
 */
@Timeout(240)
class SharedMemorySpaceCheckTest {
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};

    private final List<Peer> members = FreePorts.members(2);

    private Transport open(final AeronDriver driver, final int self) {
        return new AeronTransportFactory(driver)
                .open(KeylessSettings.of(AeronTransportFactory.UDP, 5, self, members, Map.of(),
                        1 << 15));
    }

    /**
     * Lists the streams' files by name alone. A member replaces a publication that it had opened
     * before its peer was up, so a file may go at any moment.
     */
    private static List<Path> streams(final AeronDriver driver) {
        return Stream.of("publications", "images").map(name -> Path.of(driver.directory(), name))
                .flatMap(folder -> Stream.of(folder.toFile().list()).map(folder::resolve))
                .filter(file -> file.toString().endsWith(".logbuffer")).toList();
    }

    /** Whether all blocks of a file are allocated; false if it has gone. */
    private static boolean hasItsRoom(final Path file) {
        try {
            final Process du = new ProcessBuilder("du", "-k", file.toString()).start();
            final String text = new String(du.getInputStream().readAllBytes(),
                    StandardCharsets.UTF_8);
            return !text.isEmpty()
                    && Long.parseLong(text.replaceAll("\\D.*\\s*", "")) >= Files.size(file) >> 10;
        } catch (final NoSuchFileException replaced) {
            return false;
        } catch (final IOException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    @Test
    @Tag("ci")
    void theFilesOfEachNewStreamAreAllocatedSoon() {
        try (AeronDriver driver = AeronDriver.embedded(YieldingIdleStrategy.INSTANCE);
                Transport one = open(driver, 1);
                Transport two = open(driver, 2)) {
            Await.until("the streams of both members, at both ends, to have their room", () -> {
                one.poll(DEAF, 10);
                two.poll(DEAF, 10);
                final List<Path> streams = streams(driver);
                return streams.size() >= 8
                        && streams.stream().allMatch(SharedMemorySpaceCheckTest::hasItsRoom);
            });
            assertTrue(hasItsRoom(Path.of(driver.directory(), "cnc.dat")));
            assertTrue(hasItsRoom(Path.of(driver.directory(), "loss-report.dat")));
        }
    }

    @Test
    void theErrorNamesTheSpaceThatIsNeeded(@TempDir final Path directory) {
        final long mib = 1 << 20;
        final long much = 1L << 50;
        final String refusal = assertThrows(TransportException.class,
                () -> SharedMemorySpaceCheck.require(directory.toString(), "member 1 of cluster 5",
                        2, much, 6 * mib)).getMessage();

        assertTrue(refusal.startsWith("member 1 of cluster 5 needs " + (2 * much / mib + 6)
                + " MiB in " + directory + ": " + much / mib + " MiB for each of 2 members and"
                + " 6 MiB for each client; "), refusal);
        SharedMemorySpaceCheck.require(directory.toString(), "member 1 of cluster 5", 2, 1, 1);
    }

    @Test
    void theBlocksOfASparseFileAreAllocated(@TempDir final Path directory)
            throws IOException {
        final Path file = directory.resolve("report");
        Files.write(file, new byte[10_000]);
        SharedMemorySpaceCheck.allocate(file);

        assertEquals(10_000, Files.size(file));
    }
}
