package io.quorate.internal.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.CncFileDescriptor;
import io.quorate.Await;
import io.quorate.port.TransportException;
import io.quorate.transport.aeron.AeronDriver;
import java.io.Closeable;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.agrona.IoUtil;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AeronDirectoryTest {
    private static final int STARTING = 3;
    private static final int ROUNDS = 20;
    private static final int KILLED = 30;

    @Test
    void everyDirectoryIsNewAndNamesItsProcess() {
        final String one = AeronDirectory.unused();

        assertNotEquals(one, AeronDirectory.unused());
        assertTrue(one.contains("quorate-aeron-" + ProcessHandle.current().pid() + "-"), one);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
    void onlyItsOwnerCanReadTheBuffersOfADriver() throws IOException {
        try (DriverHandle driver = DriverHandle.invoked(DriverSettings.SILENCE_NS)) {
            for (final String name : List.of("", "publications", "images")) {
                assertEquals("rwx------", PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(Path.of(driver.directory(), name))));
            }
        }
    }

    @Test
    @Tag("ci")
    void onlyTheDirectoriesOfKilledProcessesAreRemoved(@TempDir final Path parent)
            throws Exception {
        final Path orphan = Files.createDirectory(parent.resolve(
                "quorate-aeron-" + pidOfOneThatEnded() + "-1"));
        Files.writeString(orphan.resolve("cnc.dat"), "half a header");
        final Path own = Files.createDirectory(Path.of(AeronDirectory.unused(parent, parent)));
        final Path strange = Files.createDirectories(parent.resolve("quorate-aeron-me-1"));

        AeronDirectory.unused(parent, parent);

        assertFalse(Files.exists(orphan));
        assertTrue(Files.exists(own));
        assertTrue(Files.exists(strange));
    }

    @Test
    @Tag("ci")
    void aLockedDirectoryStaysWhateverItsFileTimes(@TempDir final Path parent)
            throws Exception {
        final Path unseen = Files.createDirectory(parent.resolve(
                "quorate-aeron-" + pidOfOneThatEnded() + "-1"));
        Files.writeString(unseen.resolve("cnc.dat"), "half a header");
        try (Closeable hold = AeronDirectory.lock(unseen.toString())) {
            assertNotNull(hold);
            AeronDirectory.unused(parent, parent);
            assertTrue(Files.exists(unseen));
        }
        AeronDirectory.unused(parent, parent);
        assertFalse(Files.exists(unseen));
    }

    @Test
    void anEmbeddedDriverLocksItsDirectory() {
        try (AeronDriver driver = AeronDriver.invoked()) {
            assertTrue(Files.exists(Path.of(driver.directory(), "held")));
        }
    }

    @Test
    @Tag("ci")
    void theDirectoryOfADriverKilledDuringItsStartIsRemovedLater(@TempDir final Path parent)
            throws Exception {
        final Path begun = Files.createDirectory(parent.resolve(
                "quorate-aeron-" + pidOfOneThatEnded() + "-1"));
        final Path state = Files.write(begun.resolve("cnc.dat"), new byte[1 << 20]);

        AeronDirectory.unused(parent, parent);
        assertTrue(Files.exists(begun), "it may be about to start, where it can't be seen");
        Files.setLastModifiedTime(state, FileTime.from(Instant.now().minusSeconds(60)));
        AeronDirectory.unused(parent, parent);
        assertFalse(Files.exists(begun));
    }

    @Test
    @Tag("ci")
    void aDriverThatNeverRanIsNotAlive(@TempDir final Path directory) throws Exception {
        Files.write(directory.resolve("cnc.dat"), new byte[1 << 20]);
        final TransportException refusal = assertThrows(TransportException.class,
                () -> AeronDriver.external(directory.toString()));
        assertTrue(refusal.getMessage().startsWith("no Aeron media driver is running in "
                + directory), refusal.getMessage());
    }

    /** Three containers shared /dev/shm, and the node was process 1 in each of them. */
    @Test
    @Tag("ci")
    void theDirectoryOfALiveProcessWithTheSameIdStays(@TempDir final Path memory)
            throws Exception {
        final Path others = Files.createDirectory(memory.resolve(
                "quorate-aeron-" + ProcessHandle.current().pid() + "-abc-1"));
        final Path itsLock = others.resolve("held");
        final Process other = holderOf(itsLock);
        try {
            Await.until("the other process to hold its directory",
                    () -> itsLock.toFile().length() > 0);
            final String own = AeronDirectory.unused(memory, memory);
            assertTrue(Files.exists(others));
            assertNotEquals(others, Path.of(own));
        } finally {
            other.destroyForcibly().waitFor();
        }
        AeronDirectory.unused(memory, memory);
        assertFalse(Files.exists(others), "its process has ended");
    }

    /** A process that locks a file, then writes to it, and waits. */
    private static Process holderOf(final Path file) throws Exception {
        final Path source = Files.writeString(file.resolveSibling("Holder.java"), """
                import java.nio.ByteBuffer;
                import java.nio.channels.FileChannel;
                import java.nio.file.*;
                class Holder {
                    public static void main(String[] a) throws Exception {
                        try (FileChannel c = FileChannel.open(Path.of(a[0]),
                                StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                            c.lock();
                            c.write(ByteBuffer.allocate(1));
                            System.in.read();
                        }
                    }
                }
                """);
        return new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                source.toString(), file.toString()).inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE).start();
    }

    /**
     * Found where a killed member had left half of /dev/shm in use: its next incarnation went to
     * disk.
     */
    @Test
    void directoriesOfKilledProcessesAreRemovedInBothPlaces(@TempDir final Path places)
            throws Exception {
        final Path memory = Files.createDirectory(places.resolve("memory"));
        final Path disk = Files.createDirectory(places.resolve("disk"));
        for (final Path place : new Path[] {memory, disk}) {
            final Path left = Files.createDirectory(place.resolve(
                    "quorate-aeron-" + ProcessHandle.current().pid() + "-abc-1"));
            Files.createFile(left.resolve("held"));
        }
        AeronDirectory.unused(memory, disk);

        assertEquals(0, memory.toFile().list().length);
        assertEquals(0, disk.toFile().list().length);
    }

    /** Found where three members started at once after a kill, and one of them refused to. */
    @Test
    @Tag("ci")
    void severalMembersMayRemoveTheSameDirectoriesAtOnce(@TempDir final Path places)
            throws Exception {
        final Path memory = Files.createDirectory(places.resolve("memory"));
        final ExecutorService members = Executors.newFixedThreadPool(STARTING);
        final CyclicBarrier start = new CyclicBarrier(STARTING);
        final Callable<String> member = () -> {
            start.await();
            return AeronDirectory.unused(memory, memory);
        };
        final String killed = "quorate-aeron-" + pidOfOneThatEnded() + "-abc-";
        final Path state = stateOfAKilledDriver(memory.resolveSibling("cnc.dat"));
        try {
            for (int round = 0; round < ROUNDS; round++) {
                for (int i = 0; i < KILLED; i++) {
                    final Path left = Files.createDirectory(memory.resolve(killed + i));
                    Files.createLink(left.resolve("cnc.dat"), state);
                }
                for (final Future<String> chosen : members.invokeAll(
                        Collections.nCopies(STARTING, member))) {
                    assertNotNull(chosen.get());
                }
                assertEquals(0, memory.toFile().list().length);
            }
        } finally {
            members.shutdownNow();
        }
    }

    /** A driver's state whose last sign of life is from long ago. */
    private static Path stateOfAKilledDriver(final Path copy) throws IOException {
        try (AeronDriver driver = AeronDriver.invoked()) {
            Files.copy(Path.of(driver.directory(), "cnc.dat"), copy);
        }
        final MappedByteBuffer state = IoUtil.mapExistingFile(copy.toFile(), "a driver's state");
        new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(state,
                CncFileDescriptor.createMetaDataBuffer(state))).consumerHeartbeatTime(0);
        IoUtil.unmap(state);
        return copy;
    }

    private static long pidOfOneThatEnded() throws Exception {
        final Process java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "--version")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertEquals(0, java.waitFor());
        return java.pid();
    }
}
