package io.quorate.server.admin;

import io.quorate.backup.Backup;
import io.quorate.backup.BackupException;
import io.quorate.backup.BackupInfo;
import io.quorate.client.ClientException;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.ClientVerb;
import io.quorate.server.client.ClusterAccess;
import io.quorate.shard.ShardedClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate client FILE backup save}: saves a running cluster to a file. */
@Command(name = "save", header = "Saves the state of the running cluster to one file.",
        customSynopsis = "quorate client FILE backup save OUT",
        description = """
        The backup contains every write that was acknowledged before the command began. Shards are
        saved one after the other, so each shard is consistent, but they are not from the same
        moment. OUT is created, or replaces an earlier backup, only when the new backup is complete.
        --timeout (default: 1m) limits how long the command waits without progress. To check or
        restore a backup, see "quorate backup --help".
        """)
public final class BackupSaveCommand extends ClientVerb {
    @Parameters(paramLabel = "OUT", description = "The file to write, on this host.")
    private Path file;

    /** The word before {@code save}. */
    @Command(name = "backup", subcommands = BackupSaveCommand.class,
            header = "Saves a backup: backup save OUT.", commandListHeading = "%nActions:%n",
            customSynopsis = "quorate client FILE backup save OUT")
    public static final class Parent extends ClientVerb {
        @Override
        protected void run(final ClusterAccess cluster, final CommandOutput out) {
            throw new BadInputException("missing action: use \"backup save OUT\"; to check or"
                    + " restore a backup, run \"quorate backup\", which needs no running cluster");
        }
    }

    @Override
    protected Duration usualTimeout() {
        return Duration.ofMinutes(1);
    }

    @Override
    protected void run(final ClusterAccess cluster, final CommandOutput out) {
        final Backup backup = Backup.at(file).withTimeout(cluster.timeout())
                .reportingTo(new BackupInfoPrinter(out, System::nanoTime));
        try {
            BackupInfoPrinter.print("saved", cluster.shards() == 1
                    ? cluster.askLeader(client ->
                            CompletableFuture.completedFuture(backup.save(client)))
                    : saveShards(backup, cluster), out);
        } catch (final ClientException e) {
            throw CommandFailedException.of(e);
        } catch (final BackupException e) {
            throw new CommandFailedException(CommandFailureCode.FAILED, e.getMessage());
        }
    }

    private static BackupInfo saveShards(final Backup backup, final ClusterAccess cluster) {
        try (ShardedClient client = cluster.connectToAllShards()) {
            return backup.save(client);
        }
    }
}
