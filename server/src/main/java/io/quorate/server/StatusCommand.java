package io.quorate.server;

import io.quorate.node.MemberStatus;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** {@code quorate client FILE status}: prints a table with a row for each member. */
@Command(name = "status",
        header = "Prints role, term, leader and positions of each member.",
        synopsisHeading = "%nUsage: ",
        description = """

        Each member that FILE names is asked by itself, whether it leads or not. durable is what
        its disk has kept, commit what it knows to be agreed, applied what its state has seen.
        Ends with 1 if a member does not answer. With shards there is a line for each: GREEN, all
        voters have what was committed; YELLOW, a copy is missing or behind; RED, nobody leads.
        Below the table a member says who keeps the cluster from being GREEN, and why.
        """)
final class StatusCommand extends Verb {
    /** With the start of a JVM and of a media driver, the command ends within two seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @ParentCommand
    private ClientCommand client;

    @Override
    public Integer call() {
        final ClusterAccess cluster = client.cluster(TIMEOUT);
        final List<MemberAnswer> answers = cluster.answers(cluster.timeout());
        final int code = cluster.shards() == 1 ? show(answers)
                : new ShardTable(cluster.shards(), answers).print(out());
        StatusReasons.print(answers, cluster.shards(), out());
        UpgradeCommand.advice(cluster.shards(), answers).ifPresent(out()::println);
        answers.stream().map(MemberAnswer::problem).filter(Objects::nonNull)
                .forEach(problem -> spec.commandLine().getErr().println("quorate: " + problem));
        return code;
    }

    private int show(final List<MemberAnswer> answers) {
        final Columns table = new Columns("member", "address", "role", "term", "leader", "first",
                "last", "durable", "commit", "applied", "snapshot", "keys", "bytes", "health",
                "cluster");
        int code = ExitCode.OK;
        for (final MemberAnswer answer : answers) {
            final Peer member = answer.member();
            final MemberStatus status = answer.of(0);
            if (status == null) {
                table.row(member.id(), member.address(), "unreachable");
                code = ExitCode.FAILED;
            } else {
                table.row(row(member, status));
            }
        }
        table.print(out());
        return code;
    }

    private static Object[] row(final Peer member, final MemberStatus status) {
        final MemberStatus.Positions at = status.positions();
        return new Object[] {member.id(), member.address(), roleOf(status), status.term(),
            status.leaderId() == 0 ? "-" : status.leaderId(), at.first(), at.last(), at.durable(),
            at.commit(), at.applied(), at.snapshot() == 0 ? "-" : at.snapshot(),
            keysOf(status), bytesOf(status), words(status.health()), words(status.cluster())};
    }

    /** The keys of a member's store; a dash if it does not tell. */
    static Object keysOf(final MemberStatus status) {
        return status.state().limitBytes() == 0 ? "-" : status.state().items();
    }

    /** The bytes of a member's store, which max-state limits; a dash if it does not tell. */
    static Object bytesOf(final MemberStatus status) {
        return status.state().limitBytes() == 0 ? "-" : status.state().bytes();
    }

    /** The role in elections of a voter; of any other member, what it is in the configuration. */
    private static String roleOf(final MemberStatus status) {
        return status.role() != Role.FOLLOWER || status.seat() == MemberRole.VOTER
                ? words(status.role())
                : status.seat() == MemberRole.NONE ? "no member" : words(status.seat());
    }

    private static String words(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
