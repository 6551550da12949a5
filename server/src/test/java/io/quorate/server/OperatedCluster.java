package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.ClusterHealth;
import io.quorate.node.MemberStatus;
import io.quorate.server.client.MemberShardStatuses;
import io.quorate.server.client.RemoteCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Processes of {@code quorate node}, with the files and commands that an operator has for them. */
final class OperatedCluster implements AutoCloseable {
    private static final int PORTS = 16;
    private static final int LOG_LINES = 40;
    /** Frequent snapshots, so that the log soon begins behind the entries that tell of a change. */
    private static final String SETTINGS = """
            durability = page-cache
            segment = 1MiB
            snapshot.entries = 200
            snapshot.keep = 20
            heartbeat = 100ms
            election-timeout = 2s..4s
            """;

    final long clusterId = ThreadLocalRandom.current().nextLong(1, 1L << 42);

    private final Path home;
    private final Wiring wiring;
    private final Deque<Integer> freePorts = new ArrayDeque<>(FreePorts.find(PORTS));
    private final Map<Integer, String> listed = new TreeMap<>();         // addresses, by id
    private final Map<Integer, Process> running = new TreeMap<>();
    private final Map<Integer, Integer> disks = new HashMap<>();         // how many were replaced
    private final Map<Integer, String> maxCommands = new HashMap<>();

    OperatedCluster(final Path home) {
        this(home, Wiring.AERON);
    }

    OperatedCluster(final Path home, final Wiring wiring) {
        this.home = home;
        this.wiring = wiring;
    }

    // ---- files: a member reads its own when it starts -------------------------------------------

    /** Lists that member at a port that none has had; returns the address. */
    String listAtNewPort(final int id) {
        listed.put(id, newAddress());
        return address(id);
    }

    private String newAddress() {
        if (freePorts.isEmpty()) {
            freePorts.addAll(FreePorts.find(PORTS));
        }
        return "127.0.0.1:" + freePorts.remove();
    }

    void unlist(final int id) {
        listed.remove(id);
    }

    String address(final int id) {
        return listed.get(id);
    }

    void replaceDisk(final int id) {
        disks.merge(id, 1, Integer::sum);
    }

    void maxCommand(final int id, final String size) {
        maxCommands.put(id, size);
    }

    private String common() {
        return "cluster.id = " + clusterId + "\n" + wiring.settings;
    }

    private String members() {
        return common() + "detector.link = tcp\n" + listed.entrySet().stream()
                .map(member -> "member." + member.getKey() + " = " + member.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** A file for clients, with the members that are listed now. */
    Path clientFile() {
        return write("client.properties", members());
    }

    private Path write(final String name, final String text) {
        try {
            return Files.writeString(home.resolve(name), text);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // ---- processes ------------------------------------------------------------------------------

    /** Starts a member, with those further lines in its file. */
    void start(final int id, final String... lines) {
        launch(id, file(id, lines));
    }

    /** Starts a program that embeds a member. Its argument is the member's file. */
    void startEmbedded(final Class<?> main, final int id, final String... lines) {
        running.put(id, process(main, log(id), file(id, lines).toString()));
    }

    /** Writes a member's file, with those further lines. */
    Path file(final int id, final String... lines) {
        return write(id + ".properties", members() + SETTINGS + "member.id = " + id
                + "\ndirectory = " + home.resolve("disk-" + id + "-" + disks.getOrDefault(id, 0))
                + "\nmax-command = " + maxCommands.getOrDefault(id, "4KiB") + "\n"
                + String.join("\n", lines));
    }

    /**
     * Copies the directory of a running member, and starts a process on it at a new port, which no
     * other file names. Returns its address; it is stopped by the negative id.
     */
    String startClone(final int id) throws IOException {
        final Path disk = home.resolve("disk-" + id + "-" + disks.getOrDefault(id, 0));
        final Path copy = home.resolve("clone-" + id);
        try (Stream<Path> files = Files.walk(disk)) {
            for (final Path file : files.toList()) {
                Files.copy(file, copy.resolve(disk.relativize(file)));
            }
        }
        final String address = newAddress();
        launch(-id, write("clone.properties", Files.readString(home.resolve(id + ".properties"))
                .replace(address(id), address).replace(disk.toString(), copy.toString())));
        return address;
    }

    private void launch(final int id, final Path file) {
        running.put(id, launch(file, log(id)));
    }

    /** Starts {@code quorate node}, which appends what it prints to the log. */
    static Process launch(final Path file, final Path log) {
        return process(log, "node", file.toString());
    }

    /** Runs {@code quorate} with those words in a process of its own. */
    static Process process(final Path log, final String... words) {
        return process(Main.class, log, words);
    }

    private static Process process(final Class<?> main, final Path log, final String... words) {
        final List<String> command = Run.command(main,
                List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"), words);
        try {
            return new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops a member cleanly. */
    void stop(final int id) {
        running.get(id).destroy();
        assertEquals(0, awaitEnd(running.remove(id)), "the exit code of member " + id);
    }

    void kill(final int id) {
        awaitEnd(running.remove(id).destroyForcibly());
    }

    /** Sends a member a signal, such as STOP. */
    void signal(final int id, final String name) {
        signal(running.get(id), name);
    }

    static void signal(final Process process, final String name) {
        try {
            assertEquals(0, awaitEnd(new ProcessBuilder("sh", "-c",
                    "kill -s " + name + " " + process.pid()).start()));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static int awaitEnd(final Process process) {
        return process.onExit().orTimeout(2, TimeUnit.MINUTES).join().exitValue();
    }

    List<Integer> running() {
        return List.copyOf(running.keySet());
    }

    private Path log(final int id) {
        return home.resolve(id + ".log");
    }

    /** The end of what each member has printed. */
    String logs() throws IOException {
        return logsIn(home);
    }

    static String logsIn(final Path home) throws IOException {
        final StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(home)) {
            for (final Path log : files.filter(file -> file.toString().endsWith(".log")).sorted()
                    .toList()) {
                final List<String> lines = Files.readAllLines(log);
                all.append("\n--- ").append(log.getFileName()).append('\n').append(String.join("\n",
                        lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())));
            }
        }
        return all.toString();
    }

    // ---- commands -------------------------------------------------------------------------------

    /** Runs {@code quorate client} with those words, and requires that it succeeds. */
    void client(final String words) {
        final String printed = attempt(words + " --timeout 2m");
        assertTrue(printed.startsWith("0\n"), words + ": " + printed);
    }

    /** Runs {@code quorate client}; returns a line with the exit code, and what was printed. */
    String attempt(final String words) {
        return Run.transcript(clientFile(), "\n", words.split(" ", -1));
    }

    /** What that member says; null if it does not answer. */
    private MemberStatus status(final int id) {
        assertTrue(running.get(id).isAlive(), "member " + id + " has ended by itself");
        final Path file = write("one.properties", common() + "member." + id + " = " + address(id));
        final RemoteCluster remote = RemoteCluster.of(file);
        return MemberShardStatuses.of(remote, remote.members(), Duration.ofSeconds(2),
                InetAddress::getAllByName).get(0).of(0);
    }

    void awaitAnswer(final int id) {
        Eventually.until("an answer of member " + id, () -> status(id) != null);
    }

    /** Waits until each running member says that all voters are up to date. */
    void awaitGreen() {
        for (final int id : running()) {
            Eventually.until("a green status of member " + id, () -> {
                final MemberStatus status = status(id);
                return status != null && status.cluster() == ClusterHealth.GREEN
                        && status.positions().applied() > 0;
            });
        }
    }

    @Override
    public void close() {
        running().forEach(this::kill);
    }
}
