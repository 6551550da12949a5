package io.quorate.server;

import io.quorate.backup.Backup;
import io.quorate.backup.BackupException;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.server.admin.BackupInfoPrinter;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Json;
import io.quorate.server.cli.Verb;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate backup}: checks a back-up, or makes a new cluster's directories from it. */
@Command(name = "backup", subcommands = {BackupCommand.Check.class, BackupCommand.Restore.class},
        header = "Checks or restores a backup.", synopsisHeading = "%nUsage: ",
        customSynopsis = "quorate backup check|restore OUT [FILE...] [--json]",
        commandListHeading = "%nActions:%n",
        description = "To create a backup, run \"quorate client FILE backup save OUT\".",
        footer = """
        Examples:
          quorate backup check monday.backup
          quorate backup restore monday.backup 1.properties 2.properties 3.properties
          quorate backup restore monday.backup 2.properties --name tuesday     on each host""")
public final class BackupCommand extends Verb {
    @Override
    public Integer call() {
        throw new BadInputException("missing action: use check or restore; to create a backup, run"
                + " \"quorate client FILE backup save OUT\"");
    }

    /** An action on a file, which needs no running cluster. */
    abstract static class Action extends Verb {
        @Parameters(index = "0", paramLabel = "OUT", description = "The backup file.")
        private Path file;

        @Option(names = "--json", description = "Prints the answer as one line of JSON.")
        private boolean isJson;

        abstract void run(Backup backup, CommandOutput out);

        @Override
        public final Integer call() {
            final CommandOutput out = new CommandOutput(out(), spec.commandLine().getErr(), isJson);
            try {
                run(Backup.at(file).reportingTo(new BackupInfoPrinter(out, System::nanoTime)), out);
                out.endAsDone();
                return ExitCode.OK;
            } catch (final ConfigException | BackupException e) {
                final CommandFailureCode failure =
                        e instanceof ConfigException ? CommandFailureCode.BAD_INPUT
                                : CommandFailureCode.FAILED;
                out.endAsFailed(failure, e.getMessage());
                out.note("quorate: " + e.getMessage());
                return failure.exitCode();
            }
        }
    }

    /** {@code quorate backup check}. */
    @Command(name = "check", synopsisHeading = "%nUsage: ",
            header = "Verifies a whole backup, and shows what it contains.")
    static final class Check extends Action {
        @Override
        void run(final Backup backup, final CommandOutput out) {
            BackupInfoPrinter.print("whole", backup.check(), out);
        }
    }

    /** {@code quorate backup restore}. */
    @Command(name = "restore", synopsisHeading = "%nUsage: ",
            header = "Creates the data directories of a new cluster from a backup.",
            description = """
            The members, their addresses and cluster.id may differ from the original, but the number
            of shards must be the same. The new cluster has its own identity, so it never talks to
            the original. Each directory must be empty or absent. If the command is interrupted, run
            it again.
            """)
    static final class Restore extends Action {
        @Parameters(index = "1..*", arity = "1..*", paramLabel = "FILE",
                description = "The configuration of each member.")
        private List<Path> files;

        @Option(names = "--name", paramLabel = "NAME",
                description = "Required if each host restores its own member. Use the same name on"
                + " all hosts, and a new name for each restore.")
        private String name;

        @Option(names = "--token-floor", paramLabel = "TOKEN",
                description = "Makes all fencing tokens higher than TOKEN. Use the same value on"
                + " all hosts.")
        private long tokenFloor;

        @Override
        void run(final Backup backup, final CommandOutput out) {
            final List<NodeConfig> members = files.stream().map(NodeConfig::load).toList();
            BackupInfoPrinter.print("restored", withFloor(backup).restore(members, name), out);
            for (final NodeConfig member : members) {
                final String directory = member.disk().directory().toString();
                out.print("member " + member.memberId() + " can start on " + directory);
                out.add("members",
                        new Json().with("id", member.memberId()).with("directory", directory));
            }
        }

        private Backup withFloor(final Backup backup) {
            try {
                return backup.withTokenFloor(tokenFloor);
            } catch (final IllegalArgumentException e) {
                throw new ConfigException(e.getMessage(), e);
            }
        }
    }
}
