package io.quorate.golden;

import io.quorate.backup.Backup;
import io.quorate.kv.KeyValueStore;
import java.nio.file.Path;
import org.agrona.IoUtil;

/** Replaces the member in a folder of golden data with a backup of it. */
public final class BackupsWriter {
    private BackupsWriter() {
    }

    /** Returns the backup in that folder. */
    public static Backup in(final Path folder) {
        return Backup.at(folder.resolve("backup"));
    }

    /** Deletes the member of that folder, so that only its backup is left. */
    public static void deleteMember(final Path folder) {
        IoUtil.delete(folder.resolve("member-1").toFile(), false);
    }

    /** Takes a name, and a folder with a store or with the shards of {@link ShardsWriter}. */
    public static void main(final String[] arguments) {
        final Path folder = Path.of(arguments[1]);
        if (arguments[0].equals("backup-shards")) {
            ShardsWriter.run(folder, (node, client) -> in(folder).save(client));
        } else {
            try (GoldenMember member = GoldenMember.launch(folder, new KeyValueStore())) {
                member.serve(client -> in(folder).save(client));
            }
        }
        deleteMember(folder);
    }
}
