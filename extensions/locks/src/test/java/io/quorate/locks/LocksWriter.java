package io.quorate.locks;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.golden.BackupsWriter;
import io.quorate.golden.GoldenMember;
import io.quorate.golden.WholeDatabase;
import io.quorate.kv.KeyValueStore;
import io.quorate.port.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Writes a member for {@link LocksGoldenTest}, with whatever build is on the class path. Its state
 * has a row in each of the coordinator's tables.
 */
final class LocksWriter {
    /** The file with the lock's token, and the version of the watch's first change. */
    static final String NUMBERS = "numbers.txt";
    /** The longest that a cluster grants by default. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private LocksWriter() {
    }

    /** Takes a name and a folder. */
    public static void main(final String[] arguments) throws IOException {
        final Path folder = Path.of(arguments[1]);
        write(arguments[0], folder, arguments[0].equals("locks-whole") ? new WholeDatabase(folder)
                : new KeyValueStore());
    }

    /** Ends the process, so that no session is closed. */
    static void write(final String name, final Path folder, final StateMachine service)
            throws IOException {
        final GoldenMember member = GoldenMember.launch(folder, Coordinator.around(service));
        Files.writeString(folder.resolve(NUMBERS), member.serve(LocksWriter::fill));
        if (name.equals("locks-snapshot")) {
            member.takeSnapshot();
        } else if (name.equals("locks-backup")) {
            member.serve(client -> BackupsWriter.in(folder).save(client));
        }
        member.close();
        if (name.equals("locks-backup")) {
            BackupsWriter.deleteMember(folder);
        }
        Runtime.getRuntime().halt(0);
    }

    private static String fill(final QuorateClient client) {
        final Store store = Store.of(client);
        final Session ada = open(client, "ada");
        final Session bob = open(client, "bob");
        final long token = lock(ada).token();
        final long last = lastIndex(client);
        var _ = CompletableFuture.runAsync(() -> lock(bob), task -> new Thread(task).start());
        Await.until("the second claim", () -> lastIndex(client) > last);
        ada.put("of-ada", "ephemeral");
        store.put("for-a-year", "expiring", Duration.ofDays(365));

        final CompletableFuture<Change> first = new CompletableFuture<>();
        store.put("watched/a", "1");
        ada.watch("watched/", first::complete);
        final long version = first.join().version();
        store.put("watched/b", "2");
        store.delete("watched/a");
        store.put("watched/b", "3");
        return token + " " + version;
    }

    private static long lastIndex(final QuorateClient client) {
        return client.status().join().positions().last();
    }

    private static Session open(final QuorateClient client, final String owner) {
        return Session.builder(client, owner).timeout(TIMEOUT).withoutListener().open();
    }

    private static Lock lock(final Session session) {
        try {
            return session.lock("invoice");
        } catch (final InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
