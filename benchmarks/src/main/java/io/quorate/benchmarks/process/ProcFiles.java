package io.quorate.benchmarks.process;

import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads what Linux tells of another process in {@code /proc}; a file that is gone counts 0. */
public final class ProcFiles {
    public static final boolean IS_LINUX = System.getProperty("os.name").equals("Linux");

    private ProcFiles() {
    }

    /** Returns how often a process's threads have waited in the kernel, and so were woken up. */
    public static long waits(final long pid) {
        return threads(pid).stream()
                .mapToLong(thread -> number(thread.resolve("status"), "voluntary_ctxt_switches:"))
                .sum();
    }

    /** The bytes that a process has written to disk; a page counts again after each sync. */
    public static long writtenBytes(final long pid) {
        return number(file(pid, "io"), "write_bytes:");
    }

    /** Counts the UDP sends of a process's host. A send that the kernel segments counts once. */
    public static long udpSends(final long pid) {
        return counter(file(pid, "net/snmp"), "Udp:", "OutDatagrams");
    }

    /**
     * Counts the IP packets that a process's host has received. Unlike the other counters of IP and
     * UDP, this one counts each segment of a packet that is still in one piece.
     */
    public static long receivedDatagrams(final long pid) {
        return counter(file(pid, "net/netstat"), "IpExt:", "InNoECTPkts");
    }

    /** Reads from a file that has a line of names and a line of values for each protocol. */
    private static long counter(final Path file, final String protocol, final String name) {
        final List<List<String>> rows = lines(file).stream()
                .filter(line -> line.startsWith(protocol)).map(line -> List.of(line.split(" ", -1)))
                .toList();
        return rows.size() < 2 || !rows.get(0).contains(name) ? 0
                : Long.parseLong(rows.get(1).get(rows.get(0).indexOf(name)));
    }

    /** Returns the anonymous resident memory of a process, in bytes. */
    public static long memoryBytes(final long pid) {
        return number(file(pid, "status"), "RssAnon:") << 10;
    }

    /** The directories of a process's threads. */
    public static List<Path> threads(final long pid) {
        try (Stream<Path> threads = Files.list(file(pid, "task"))) {
            return threads.toList();
        } catch (final IOException e) {
            throw new BadInputException("the threads of a process can only be counted on Linux: "
                    + e, e);
        }
    }

    public static List<String> lines(final Path file) {
        try {
            return Files.readAllLines(file);
        } catch (final IOException isGone) {
            return List.of();
        }
    }

    private static Path file(final long pid, final String name) {
        return Path.of("/proc", Long.toString(pid), name);
    }

    private static long number(final Path file, final String key) {
        return lines(file).stream().filter(line -> line.startsWith(key))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
    }
}
