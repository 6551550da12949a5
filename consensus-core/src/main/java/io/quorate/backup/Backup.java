package io.quorate.backup;

import io.quorate.FileErrors;
import io.quorate.Uninterrupted;
import io.quorate.client.QuorateClient;
import io.quorate.node.NodeConfig;
import io.quorate.port.StorageException;
import io.quorate.shard.ShardedClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A back-up in one file: the state machine's snapshot, with the sessions and timers. Immutable.
 * <pre>
 *   Backup.at(file).save(client);
 *   Backup.at(file).restore(List.of(config1, config2, config3));      // then launch these
 * </pre>
 * The state machine must take snapshots. Each call returns when its work is done, and no interrupt
 * ends it. A call that fails, or whose process is killed, can be made again.
 */
public final class Backup {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Path file;
    private final Duration timeout;
    private final BackupProgress progress;

    private Backup(final Path file, final Duration timeout, final BackupProgress progress) {
        this.file = file;
        this.timeout = timeout;
        this.progress = progress;
    }

    /** The back-up in that file, which need not exist yet. */
    public static Backup at(final Path file) {
        return new Backup(file, TIMEOUT, (step, doneBytes, totalBytes) -> {});
    }

    /** A copy that reports its progress to that listener. */
    public Backup reportingTo(final BackupProgress listener) {
        return new Backup(file, timeout, listener);
    }

    /** A copy with another limit for a snapshot that makes no progress; the default is a minute. */
    public Backup withTimeout(final Duration limit) {
        return new Backup(file, limit, progress);
    }

    /**
     * Saves a running cluster, with all commands that were acknowledged before this call. The
     * member that the client asks takes a snapshot for it, while commands go on. An earlier back-up
     * in the file is replaced once the new one is whole. Only its owner may read the file.
     *
     * @param client one with a thread of its own
     * @throws ClientException if the cluster does not answer, or refuses
     * @throws BackupException for any other failure
     */
    public BackupInfo save(final QuorateClient client) {
        return save(List.of(client));
    }

    /**
     * Saves a cluster with shards, one shard after the other. Each is whole in itself, but they are
     * not of one moment.
     */
    public BackupInfo save(final ShardedClient client) {
        return save(IntStream.range(0, client.shards()).mapToObj(client::shard).toList());
    }

    private BackupInfo save(final List<QuorateClient> shards) {
        return run("saved", () -> new BackupWriter(file, timeout, progress).save(shards));
    }

    /**
     * Reads the whole file, and checks every checksum.
     *
     * @throws BackupException if it is no back-up, or not a whole one
     */
    public BackupInfo check() {
        return run("read", () -> {
            try (BackupReader reader = new BackupReader(file)) {
                reader.check(progress);
                return reader.index().info();
            }
        });
    }

    /**
     * Makes the directories of all members of a new cluster. Its members, addresses and {@code
     * cluster.id} may be any; the number of shards stays. It has an identity of its own, so it
     * never talks to the original. Its entries are numbered on from the back-up's last one. The
     * store of a {@link io.quorate.port.PersistentStateMachine} must be empty at the first start.
     *
     * @param members the settings of each; their directories must be empty or absent
     * @throws ConfigException if the settings or the directories do not fit; nothing was changed
     * @throws BackupException for any other failure
     */
    public BackupInfo restore(final List<NodeConfig> members) {
        return restore(members, null);
    }

    /**
     * Makes the directories of some members, such as the one of this host. Members form one cluster
     * if they were restored from the same back-up under the same name, and list the same members.
     *
     * @param name any text that no earlier restore of this back-up has had; null if these are all
     *             members
     */
    public BackupInfo restore(final List<NodeConfig> members, final String name) {
        return run("restored", () -> {
            try (BackupReader reader = new BackupReader(file)) {
                new Restore(reader, List.copyOf(members), name, progress).run();
                return reader.index().info();
            }
        });
    }

    private interface Work {
        BackupInfo run() throws IOException;
    }

    /** Works on a thread of its own: an interrupt of the caller would close the files. */
    private BackupInfo run(final String participle, final Work work) {
        return Uninterrupted.onNewThread("quorate-backup " + file, () -> {
            try {
                return work.run();
            } catch (final IOException e) {
                throw new BackupException("the back-up " + file + " was not " + participle + " ("
                        + FileErrors.describe(e) + "); check the path, the disk and the"
                        + " permissions", e);
            } catch (final StorageException e) {
                throw new BackupException(e.getMessage(), e);
            }
        });
    }
}
