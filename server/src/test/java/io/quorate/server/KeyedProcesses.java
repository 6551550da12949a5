package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.client.QuorateClient;
import io.quorate.node.NodeCounter;
import io.quorate.security.OwnKey;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.client.RemoteCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three processes of {@code quorate node} that share one list of keys, and files for clients. */
final class KeyedProcesses implements AutoCloseable {
    static final List<Integer> MEMBERS = List.of(1, 2, 3);

    final OperatedCluster processes;
    private final Path home;
    private final String common;

    /** Makes the members' keys, and that of the operator "root". Each file has that line. */
    KeyedProcesses(final Path home, final Wiring wiring, final String common) {
        this.home = home;
        this.common = common;
        processes = new OperatedCluster(home, wiring);
        for (final int id : MEMBERS) {
            processes.listAtNewPort(id);
            list(keygen("member" + id, "member " + id));
        }
        list(keygen("root", "admin"));
    }

    /** Makes a key by {@code quorate keygen} with those words, and returns its line. */
    String keygen(final String key, final String words) {
        final Run run = Run.of(("keygen " + home.resolve(key + ".key") + " " + words).split(" "));
        assertEquals(ExitCode.OK, run.code(), run.toString());
        return run.out();
    }

    /** The text of the list; empty before the first key. */
    String keys() {
        return Files.exists(home.resolve("keys")) ? read("keys") : "";
    }

    void list(final String line) {
        write("keys", keys() + line);
    }

    void withdraw(final String key) {
        final String publicKey = OwnKey.load(home.resolve(key + ".key")).publicKey().toString();
        write("keys", keys().replaceAll("(?m)^" + publicKey + " .*\n", ""));
    }

    /** Changes the list, and waits until each running member has logged that text once more. */
    void change(final Runnable edit, final String logged) {
        final Map<Integer, Long> before = processes.running().stream()
                .collect(Collectors.toMap(id -> id, id -> countInLog(id, logged)));
        edit.run();
        before.forEach((id, count) -> Eventually.until("member " + id + " to log " + logged,
                () -> countInLog(id, logged) > count));
    }

    long countInLog(final int id, final String text) {
        return read(id + ".log").lines().filter(line -> line.contains(text)).count();
    }

    String read(final String name) {
        try {
            return Files.readString(home.resolve(name));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path write(final String name, final String text) {
        try {
            return Files.move(Files.writeString(home.resolve("next"), text), home.resolve(name),
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The settings of that mode, with that key and the list of that name. */
    String settings(final String mode, final String key, final String list) {
        return common + "\nsecurity = " + mode + "\nsecurity.key = " + home.resolve(key + ".key")
                + "\nsecurity.keys = " + home.resolve(list) + "\n";
    }

    /** Starts a member, or starts it again. */
    void start(final int id, final String mode, final String key, final String list) {
        if (processes.running().contains(id)) {
            processes.stop(id);
        }
        processes.start(id, "bootstrap = true", settings(mode, key, list));
    }

    void startAll(final String mode) {
        MEMBERS.forEach(id -> start(id, mode, "member" + id, "keys"));
    }

    /** The file of a client. */
    Path client(final String mode, final String key, final String list) {
        processes.clientFile();
        return write(key + "-" + mode + "-" + list + ".properties",
                read("client.properties") + settings(mode, key, list));
    }

    /** The file of a client that requires keys. */
    Path client(final String key) {
        return client("required", key, "keys");
    }

    /** Runs {@code quorate client} with a key, and requires that it succeeds. */
    Run run(final String key, final String words) {
        final Run run = Run.client(client(key), words + " --timeout 2m");
        assertEquals(ExitCode.OK, run.code(), run.toString());
        return run;
    }

    /** Waits until all members answer and are up to date; returns that {@code status}. */
    Run awaitGreen() {
        final AtomicReference<Run> status = new AtomicReference<>();
        Eventually.until("a green cluster", () -> {
            status.set(Run.client(client("accepted", "root", "keys"), "status --json"));
            return status.get().code() == ExitCode.OK && status.get().json().findValues("cluster")
                    .stream().allMatch(health -> health.asString().equalsIgnoreCase("green"));
        });
        return status.get();
    }

    /** A client of those members, which gives a call that much time. */
    static QuorateClient connect(final Path file, final Duration timeout, final int... members) {
        final RemoteCluster cluster = RemoteCluster.of(file);
        return RemoteCluster.connect(cluster.client().callTimeout(timeout).onlyListedMembers(),
                IntStream.of(members).mapToObj(id -> cluster.members().get(id - 1)).toList());
    }

    /** The sum of a counter over those members. */
    long count(final NodeCounter counter, final int... members) {
        return IntStream.of(members).mapToLong(id -> {
            try (QuorateClient client = connect(client("root"), Duration.ofMinutes(2), id)) {
                return client.counters().join().get(counter.label());
            }
        }).sum();
    }

    @Override
    public void close() {
        processes.close();
    }
}
