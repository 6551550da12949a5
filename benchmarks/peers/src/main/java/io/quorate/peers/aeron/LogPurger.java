package io.quorate.peers.aeron;

import io.quorate.peers.adapter.JvmNodeProcess;
import io.quorate.peers.adapter.PeerCluster;
import io.quorate.peers.adapter.PeerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Unlinks segments that all members have long passed, as a purge after a snapshot would: else a
 * long run at large payloads becomes a test of the kernel's write-back.
 */
final class LogPurger implements AutoCloseable {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** Behind the slowest member's newest segment: three files in all, as Quorate's log has. */
    private static final long KEPT_BYTES = 2L * AeronMember.SEGMENT_BYTES;

    private final PeerSetup config;
    private final List<Path> archives;                   // each on its member's host
    private final Thread thread = new Thread(this::run, "aeron-purger");
    private volatile boolean isClosed;

    LogPurger(final PeerSetup config) {
        this.config = config;
        archives = IntStream.range(0, PeerCluster.NODES)
                .mapToObj(node -> JvmNodeProcess.beside(config, node, "/archive")).toList();
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        while (!isClosed) {
            purge();
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /**
     * Deletes the log segments that all members have passed. Newer segments stay, as a slow member
     * may still replay them from the leader's archive.
     */
    private void purge() {
        final long firstKept = IntStream.range(0, PeerCluster.NODES).mapToLong(node -> {
            final Path archive = archives.get(node);
            return config.host(node).call(() ->
                    segments(archive).stream().mapToLong(LogPurger::position).max().orElse(0));
        }).min().orElseThrow() - KEPT_BYTES;
        for (int node = 0; node < PeerCluster.NODES; node++) {
            final Path archive = archives.get(node);
            config.host(node).call(() -> deleteBefore(firstKept, archive));
        }
    }

    private static Path deleteBefore(final long firstKept, final Path archive) throws IOException {
        for (final Path segment : segments(archive)) {
            if (position(segment) < firstKept) {
                Files.deleteIfExists(segment);
            }
        }
        return archive;
    }

    private static List<Path> segments(final Path archive) throws IOException {
        try (Stream<Path> files = Files.exists(archive) ? Files.list(archive) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(".rec")).toList();
        }
    }

    /**
     * Parses the position of a segment's first byte from a name such as {@code 0-134217728.rec}.
     */
    private static long position(final Path segment) {
        final String name = segment.getFileName().toString();
        return Long.parseLong(name.substring(name.indexOf('-') + 1, name.indexOf('.')));
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
