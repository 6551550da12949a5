package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Processes of {@code quorate client lock}, whose workers append their tokens to one file. */
final class ShellOwners implements AutoCloseable {
    /** The worker is a child of the command. It ends by itself once the directory is deleted. */
    private static final String SCRIPT =
            "while echo $QUORATE_TOKEN $2 >> \"$1\"; do sleep 0.05; done & wait";

    private record Line(long token, int owner) {}

    private final JournalCluster cluster;
    private final Path file;
    private final int count;
    private final List<Process> owners = new ArrayList<>();
    private final List<Process> mayEnd = new ArrayList<>();

    ShellOwners(final JournalCluster cluster, final Path home, final int count) throws IOException {
        this.cluster = cluster;
        this.count = count;
        file = Files.createFile(home.resolve("shell-tokens"));
    }

    /** Replaces owners that have ended, and requires that one works and no former one does. */
    void check() {
        final int before = readChecked().size();
        final Path clientFile = cluster.clientFile("writer");
        Eventually.until("the work of a shell owner", () -> {
            owners.forEach(owner -> assertTrue(owner.isAlive() || mayEnd.contains(owner),
                    () -> "a healthy shell owner has ended: " + owner));
            while (owners.stream().filter(Process::isAlive).count() < count) {
                start(clientFile);
            }
            return count == 0 || readChecked().stream().skip(before)
                    .anyMatch(line -> owners.get(line.owner()).isAlive());
        });
    }

    private void start(final Path clientFile) {
        owners.add(OperatedCluster.process(file.resolveSibling("shell.log"), "client",
                clientFile.toString(), "lock", "report", "--timeout", "2m", "--session",
                JournalCluster.SESSION_TIMEOUT.toSeconds() + "s", "--", "sh", "-c", SCRIPT, "sh",
                file.toString(), Integer.toString(owners.size())));
    }

    /** Allows the current owners to lose their sessions, because all members go down. */
    void onOutage() {
        mayEnd.addAll(owners);
    }

    /** Sends KILL or TERM to the {@code quorate} that holds the lock. */
    void signalHolder(final String signal) {
        final List<Line> lines = readChecked();
        final Process holder = owners.get(lines.getLast().owner());
        mayEnd.add(holder);
        OperatedCluster.signal(holder, signal);
        OperatedCluster.awaitEnd(holder);
    }

    private List<Line> readChecked() {
        final List<Line> lines = readWholeLines().map(line -> line.split(" ", 2))
                .map(parts -> new Line(Long.parseLong(parts[0]), Integer.parseInt(parts[1])))
                .toList();
        for (int i = 1; i < lines.size(); i++) {
            final Line before = lines.get(i - 1);
            final Line line = lines.get(i);
            assertTrue(line.equals(before) || line.token() > before.token(),
                    () -> "a former shell owner still works: " + line + " follows " + before);
        }
        return lines;
    }

    private Stream<String> readWholeLines() {
        try {
            final String text = Files.readString(file);
            return text.substring(0, text.lastIndexOf('\n') + 1).lines();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops all owners. The next check starts new ones. */
    void stop() {
        owners.forEach(Process::destroy);
        owners.forEach(OperatedCluster::awaitEnd);
        readChecked();
    }

    @Override
    public void close() {
        try {
            stop();
        } finally {
            owners.forEach(Process::destroyForcibly);
        }
    }
}
