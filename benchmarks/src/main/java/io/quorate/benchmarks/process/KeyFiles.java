package io.quorate.benchmarks.process;

import io.quorate.security.KeyList;
import io.quorate.security.OwnKey;
import io.quorate.security.Right;
import io.quorate.security.TrustedKey;
import java.nio.file.Path;
import java.util.Map;

/** The keys of a {@link ProcessCluster}: one for each member, one for its clients, and the list. */
record KeyFiles(Path directory) {
    /** Generates and stores keys for members 1 to {@code members}, and for an administrator (0). */
    static KeyFiles write(final Path directory, final int members) {
        final KeyFiles files = new KeyFiles(directory.toAbsolutePath());
        KeyList list = KeyList.EMPTY;
        for (int id = 0; id <= members; id++) {
            final OwnKey key = OwnKey.generate();
            key.store(files.keyOf(id));
            list = list.with(id == 0 ? TrustedKey.client(key.publicKey(), "client", Right.ADMIN)
                    : TrustedKey.member(key.publicKey(), "member" + id, id));
        }
        DirectoryTree.write(files.list(), list.toString());
        return files;
    }

    /** The settings that name the files of a member, or of the clients (0). */
    Map<String, String> settingsOf(final int id) {
        return Map.of("security.key", keyOf(id).toString(), "security.keys", list().toString());
    }

    private Path keyOf(final int id) {
        return directory.resolve(id == 0 ? "client.key" : "member" + id + ".key");
    }

    private Path list() {
        return directory.resolve("keys");
    }
}
