package io.quorate.backup;

import io.quorate.client.QuorateClient;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.sessions.TokenFloor;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.node.NodeConfig;
import io.quorate.node.Roles;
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
    private final long tokenFloor;

    private Backup(final Path file, final Duration timeout, final BackupProgress progress,
            final long tokenFloor) {
        this.file = file;
        this.timeout = timeout;
        this.progress = progress;
        this.tokenFloor = tokenFloor;
    }

    /** The back-up in that file, which need not exist yet. */
    public static Backup at(final Path file) {
        return new Backup(file, TIMEOUT, (step, doneBytes, totalBytes) -> {}, 0);
    }

    /** A copy that reports its progress to that listener. */
    public Backup reportingTo(final BackupProgress listener) {
        return new Backup(file, timeout, listener, tokenFloor);
    }

    /** A copy that gives up on a stalled snapshot after {@code limit}; a minute by default. */
    public Backup withTimeout(final Duration limit) {
        return new Backup(file, limit, progress, tokenFloor);
    }

    /**
     * A copy whose {@link #restore} makes all fencing tokens of the new cluster higher than
     * {@code floor}. Name one if a clock may have been wrong since the backup was saved. If each
     * host restores its own member, all must name the same.
     *
     * @param floor the highest token that another system has seen; 0 to 8 * 10^15
     */
    public Backup withTokenFloor(final long floor) {
        return new Backup(file, timeout, progress, TokenFloor.check(floor));
    }

    /**
     * Backs up a running cluster, with all commands that were acknowledged before this call. The
     * member that the client asks takes a snapshot while commands continue. An earlier back-up in
     * the file is replaced once the new one is complete. Only the file's owner may read it.
     *
     * @param client a client with its own thread
     * @throws ClientException if the cluster does not answer, or refuses
     * @throws BackupException for any other failure
     */
    public BackupInfo save(final QuorateClient client) {
        return save(List.of(client));
    }

    /**
     * Backs up a sharded cluster, one shard after the other. Each shard is consistent, but the
     * shards are saved at different moments.
     */
    public BackupInfo save(final ShardedClient client) {
        return save(IntStream.range(0, client.shards()).mapToObj(client::shard).toList());
    }

    private BackupInfo save(final List<QuorateClient> shards) {
        shards.forEach(client -> client.calls().guard().check());
        return run("saved", () -> new BackupWriter(file, timeout, progress).save(shards));
    }

    /**
     * Reads the whole file, and checks every checksum.
     *
     * @throws BackupException if the file is not a back-up, or is damaged or incomplete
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
     * Creates the directories of all members of a new cluster from this back-up. The members,
     * addresses and {@code cluster.id} may differ from the original's; the number of shards may
     * not. The new cluster has its own identity, so it never talks to the original. Its log indexes
     * continue after the back-up's last entry. The store of a
     * {@link io.quorate.port.PersistentStateMachine} must be empty at the first start.
     *
     * @param members each member's settings; their directories must be empty or absent
     * @throws ConfigException if the settings or the directories do not fit; nothing was changed
     * @throws BackupException for any other failure
     */
    public BackupInfo restore(final List<NodeConfig> members) {
        return restore(members, null);
    }

    /**
     * Restores the directories of some members, such as the one on this host. Members form one
     * cluster if they were restored from the same back-up under the same {@code name}, and list the
     * same members.
     *
     * @param name a name that is unique to this restore; null if {@code members} are the whole
     *             cluster
     */
    public BackupInfo restore(final List<NodeConfig> members, final String name) {
        return run("restored", () -> {
            try (BackupReader reader = new BackupReader(file)) {
                final List<NodeConfig> copy = members.stream().map(Backup::asFounder).toList();
                new BackupRestorer(reader, copy,
                        new RestorePlan(reader.index(), copy, name, tokenFloor), progress).run();
                return reader.index().info();
            }
        });
    }

    /** A restored member belongs to the cluster from the start, even with {@code join = true}. */
    private static NodeConfig asFounder(final NodeConfig c) {
        return new NodeConfig(c.clusterId(), c.memberId(), c.members(),
                new Roles(c.roles().observers(), c.roles().priorities(), false), c.timing(),
                c.disk(), c.wire(), c.limits(), c.snapshots(), c.health(), c.threading(), c.idle(),
                c.seed(), c.shards(), c.keyring());
    }

    private interface Work {
        BackupInfo run() throws IOException;
    }

    /** Runs {@code work} on its own thread, as an interrupt of the caller would close the files. */
    private BackupInfo run(final String participle, final Work work) {
        return Uninterrupted.onNewThread("quorate-backup " + file, () -> {
            try {
                return work.run();
            } catch (final IOException e) {
                throw new BackupException("the backup " + file + " could not be " + participle
                        + " (" + FileErrorMessages.describe(e) + "); check the path, the disk and"
                        + " the permissions", e);
            } catch (final StorageException e) {
                throw new BackupException(e.getMessage(), e);
            }
        });
    }
}
