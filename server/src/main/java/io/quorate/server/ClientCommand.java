package io.quorate.server;

import io.quorate.server.admin.BackupSaveCommand;
import io.quorate.server.admin.FoundClusterCommand;
import io.quorate.server.admin.MembersCommand;
import io.quorate.server.admin.SkipEntryCommand;
import io.quorate.server.admin.SnapshotCommand;
import io.quorate.server.admin.TransferCommand;
import io.quorate.server.admin.UpgradeCommand;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.client.ClientOptions;
import io.quorate.server.locks.HoldersCommand;
import io.quorate.server.locks.LockCommand;
import io.quorate.server.locks.LockRecoveryCommand;
import io.quorate.server.locks.RunWhileLeaderCommand;
import io.quorate.server.locks.SessionsCommand;
import io.quorate.server.status.BugReportCommand;
import io.quorate.server.status.CountersCommand;
import io.quorate.server.status.ExplainCommand;
import io.quorate.server.status.StatusCommand;
import io.quorate.server.store.ListKeysCommand;
import io.quorate.server.store.SingleKeyCommand;
import io.quorate.server.store.WatchCommand;
import picocli.CommandLine.Command;

/** {@code quorate client}: sends commands, reads and operator requests to a running cluster. */
@Command(name = "client", subcommands = {
    SingleKeyCommand.Get.class, SingleKeyCommand.Put.class, SingleKeyCommand.Cas.class,
    SingleKeyCommand.Delete.class, ListKeysCommand.class,
    StatusCommand.class, ExplainCommand.class, CountersCommand.class, BugReportCommand.class,
    LockCommand.class, RunWhileLeaderCommand.class, HoldersCommand.class, SessionsCommand.class,
    LockRecoveryCommand.class, WatchCommand.class,
    MembersCommand.class, TransferCommand.class, SnapshotCommand.class,
    BackupSaveCommand.Parent.class,
    FoundClusterCommand.class, UpgradeCommand.class, SkipEntryCommand.class},
        header = "Reads and writes keys, and manages a running cluster.",
        synopsisHeading = "%nUsage: ",
        customSynopsis = "quorate client FILE ACTION [ARG...] [--timeout TIME] [--json]",
        commandListHeading = "%nActions:%n",
        description = """

            FILE is a member's configuration file, or any file that sets cluster.id, transport,
            member.1 and so on. Behind a tunnel or load balancer, cluster.id and
            transport.tcp.connect are enough. The client finds the leader by itself. A write is
            executed only once, even if the client has to send it several times.
            """,
        footer = """

            Examples:
              quorate client member.properties put greeting hello
              quorate client member.properties get greeting --level local
              quorate client member.properties cas greeting hello goodbye
              quorate client member.properties list greet
              quorate client member.properties status
              quorate client member.properties members add 4 127.0.0.1:9004
              quorate client get --help

            Answers go to standard output. Errors, warnings and progress go to standard error.
            Exit codes: 0 success; 1 refused or failed; 2 invalid arguments or FILE; 4 no such key;
            5 no leader or no answer, and nothing was done; 6 a member is down; 7 the value is not
            the expected one; 8 the request may or may not have taken effect; 9 a lock was not
            granted; 10 the client's key lacks the right; 11 a member refuses its list of keys.""")
public final class ClientCommand extends ClientOptions {
    @Override
    public Integer call() {
        requireFile();
        throw new BadInputException("missing action: use one of "
                + String.join(", ", spec.subcommands().keySet())
                + "; see \"quorate client --help\"");
    }

    @Override
    public Class<?> mainClass() {
        return Main.class;
    }
}
