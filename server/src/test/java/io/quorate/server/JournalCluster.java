package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.server.cli.ExitCode;
import io.quorate.server.client.RemoteCluster;
import io.quorate.shard.ShardedClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Operates processes of {@link JournalMember} that have shards and require keys. */
final class JournalCluster implements AutoCloseable {
    static final int SHARDS = 2;
    /** So long that no failover excuses the loss of a session, even on a busy machine. */
    static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

    final OperatedCluster processes;
    private final KeyedProcesses keyed;
    private final Path home;
    private Path backup;
    private int backups;
    private int lastId = KeyedProcesses.MEMBERS.size();

    /** Makes the keys "reader", "writer" and "root". */
    JournalCluster(final Path home, final Wiring wiring) {
        this.home = home;
        keyed = new KeyedProcesses(home, wiring, "shards = " + SHARDS
                + "\nlocks.max-timeout = " + SESSION_TIMEOUT.toSeconds() + "s");
        processes = keyed.processes;
        keyed.list(keyed.keygen("reader", "read"));
        keyed.list(keyed.keygen("writer", "write"));
    }

    void found() {
        KeyedProcesses.MEMBERS.forEach(id -> start(id, "bootstrap = true"));
    }

    void start(final int id, final String... lines) {
        processes.startEmbedded(JournalMember.class, id, settings(id), String.join("\n", lines));
    }

    private String settings(final int id) {
        return keyed.settings("required", "member" + id, "keys");
    }

    /** Adds a member whose id, address and key no running process has seen. */
    void addMember() {
        final int id = ++lastId;
        keyed.list(keyed.keygen("member" + id, "member " + id));
        final String address = processes.listAtNewPort(id);
        start(id, "join = true");
        try (ShardedClient client = connectTo(id)) {
            client.shard(0).status().join();
        }
        operate("members add " + id + " " + address);
    }

    void removeMember(final int id) {
        operate("members remove " + id);
        processes.kill(id);
        processes.unlist(id);
    }

    void saveBackup() {
        backups++;
        backup = home.resolve(backups + ".backup");
        operate("backup save " + backup);
    }

    /** Kills all members, and starts them from the last backup at the same addresses. */
    void restore() {
        final List<Integer> members = processes.running();
        members.forEach(processes::kill);
        members.forEach(processes::replaceDisk);
        final Run run = Run.of(Stream.concat(Stream.of("backup", "restore", backup.toString()),
                members.stream().map(id -> processes.file(id, settings(id)).toString()))
                .toArray(String[]::new));
        assertEquals(ExitCode.OK, run.code(), run.toString());
        members.forEach(this::start);
    }

    /** Runs {@code quorate client} with the admin key, and requires that it succeeds. */
    void operate(final String arguments) {
        keyed.run("root", arguments);
    }

    /** Writes the file for clients with that key, with the current members. */
    Path clientFile(final String key) {
        return keyed.client(key);
    }

    ShardedClient connect(final String key) {
        return connect(key, CALL_TIMEOUT);
    }

    ShardedClient connect(final String key, final Duration callTimeout) {
        final RemoteCluster remote = RemoteCluster.of(clientFile(key));
        return remote.connectToAll(remote.members(), callTimeout);
    }

    /** Connects a reader that asks only that member. */
    ShardedClient connectTo(final int id) {
        final RemoteCluster remote = RemoteCluster.of(clientFile("reader"));
        return remote.connectTo(remote.members().stream().filter(member -> member.id() == id)
                .findFirst().orElseThrow(), CALL_TIMEOUT);
    }

    @Override
    public void close() {
        keyed.close();
    }
}
