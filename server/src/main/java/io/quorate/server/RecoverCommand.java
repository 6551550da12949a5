package io.quorate.server;

import io.quorate.internal.shard.ShardConfig;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.Recovery;
import io.quorate.port.Remains;
import io.quorate.port.StorageException;
import io.quorate.port.StorageInspection;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.MemberShardStatuses;
import io.quorate.server.status.LogEnd;
import io.quorate.server.status.Survivor;
import io.quorate.server.status.SurvivorChoice;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate recover}: the last resort when data or a majority of the voters is lost. */
@Command(name = "recover",
        header = "LAST RESORT: recovers from a damaged log or a lost majority.",
        synopsisHeading = "%nUsage: ",
        description = """

        DANGER: acknowledged writes may be lost. Run the command with --dry-run first, which changes
        nothing and prints what would be kept and what would be lost.

        Without --members, recover lets a member start again with what it can still read, after it
        has refused its directory. A member repairs damage by itself while the others have a leader,
        so use this after a power failure with durability = page-cache, or if a majority is damaged.
        Copy the directory first. If several members need it, recover all of them first and then
        start them together, so that the most complete log wins. A majority waits five election
        timeouts for the remaining voters, or twenty if one of them has a more complete log.

        With --members, recover makes the survivors of a lost majority the only voters. Stop only
        the member that "quorate client FILE status" names, run the command that it prints, and
        start the member again. recover asks the other members in FILE, and refuses if one knows a
        leader, or if a survivor has a more complete log. Members that you leave out cannot disturb
        the recovered cluster, but a client that reaches only those still uses their old data.

        In both cases the cluster begins a new history, which ends all sessions, unless a majority
        that has lost nothing elects the next leader. See docs/operate/repair.md.
        """,
        footer = """

        See what is left of a member's data:
          quorate recover 1.properties --dry-run

        A standalone member was not shut down before the power failed:
          quorate recover 1.properties --i-may-lose-acknowledged-writes

        Members 1 and 4 of five are left, and status names member 1:
          quorate recover 1.properties --members 1,4 --i-may-lose-acknowledged-writes""")
public final class RecoverCommand extends Verb {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Parameters(index = "0", paramLabel = "FILE", description = "The member's configuration.")
    private Path file;

    @Option(names = "--members", split = ",", paramLabel = "ID",
            description = "The surviving members, including this one. Default: the membership does"
            + " not change.")
    private Set<Integer> members = new TreeSet<>();

    @Option(names = "--shards", split = ",", paramLabel = "SHARD",
            description = "Recovers only these shards of a sharded cluster.")
    private Set<Integer> shards = new TreeSet<>();

    @Option(names = "--i-may-lose-acknowledged-writes",
            description = "Confirms that you accept the risk. Without it, nothing is changed.")
    private boolean isMeant;

    @Option(names = "--dry-run",
            description = "Changes nothing; prints what would be kept and what would be lost.")
    private boolean isDryRun;

    @Override
    public Integer call() {
        if (!isMeant && !isDryRun) {
            throw new BadInputException("nothing was done: recover may lose acknowledged writes"
                    + " and split the cluster in two; read \"quorate recover --help\", try"
                    + " --dry-run, and add --i-may-lose-acknowledged-writes if you have no other"
                    + " choice");
        }
        try {
            final NodeConfig config = NodeConfig.load(file);
            final List<Integer> chosen = shardsOf(config);
            check(config, chosen);
            if (!isDryRun) {
                chosen.forEach(shard -> recover(config, shard));
            }
            out().println(isDryRun ? "nothing was changed" : nextStep());
            if (!isDryRun && chosen.size() < config.shards()) {
                out().println("the other shards were not changed; if one of them refuses its"
                        + " directory, recover it before you start the member");
            }
            return ExitCode.OK;
        } catch (final ConfigException | StorageException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /** A member that starts before the others are recovered may win with a less complete log. */
    private String nextStep() {
        if (members.isEmpty()) {
            return "start the member; if other members also refuse their directories, recover them"
                    + " first and start all together";
        }
        return (members.size() == 1 ? "start this member now"
                : "start this member and any stopped survivors, but if you are repeating a"
                        + " recovery, first run recover on all of them")
                + "; add the members that you left out again, each with an empty directory";
    }

    /** Refuses before the first shard is changed, in the same way with and without a dry run. */
    private void check(final NodeConfig config, final List<Integer> chosen) {
        if (!members.isEmpty() && !members.contains(config.memberId())) {
            throw new BadInputException("nothing was done: --members must include this member ("
                    + config.memberId() + "), but lists only " + members);
        }
        final Map<Integer, Remains> found = new TreeMap<>();
        for (final int shard : chosen) {
            final NodeConfig group = ShardConfig.of(config, shard);
            final Remains remains = Recovery.examine(group);
            if (isDryRun) {
                previewLines(remains == null ? Recovery.inspect(group) : remains.requireUsable(),
                        members).forEach(line -> out().println(prefix(config, shard) + line));
                out().flush();
            }
            Recovery.check(group, remains, members);
            if (remains != null) {
                found.put(shard, remains);
            }
        }
        if (!members.isEmpty()) {
            final List<MemberShardStatuses> answers = askOthers(config);
            found.forEach((shard, remains) -> compare(config, shard, remains, answers));
        }
    }

    /** A failure to ask is only noted, because recover must work on a host that reaches nobody. */
    private List<MemberShardStatuses> askOthers(final NodeConfig config) {
        final List<Peer> others =
                config.members().stream().filter(peer -> peer.id() != config.memberId()).toList();
        try {
            final ClusterAccess cluster = new ClusterAccess(file, TIMEOUT).withTimeForHandshakes();
            return others.isEmpty() ? List.of() : cluster.answers(others, cluster.timeout());
        } catch (final BadInputException | CommandFailedException | TransportException e) {
            note("the other members cannot be asked: " + e.getMessage());
            return List.of();
        }
    }

    private void compare(final NodeConfig config, final int shard, final Remains remains,
            final List<MemberShardStatuses> answers) {
        final List<Survivor> others = Survivor.allOf(shard, answers);
        new SurvivorChoice(shard, config.shards() > 1, others)
                .refusal(Survivor.of(config.memberId(), remains), members).ifPresent(reason -> {
                    throw new BadInputException(
                            "nothing was done: " + prefix(config, shard) + reason);
                });
        members.stream().filter(id -> id != config.memberId()
                && others.stream().noneMatch(other -> other.id() == id))
                .forEach(id -> note(prefix(config, shard) + "member " + id
                        + " does not answer, so its log was not compared with this one"));
    }

    private void recover(final NodeConfig config, final int shard) {
        final NodeConfig group = ShardConfig.of(config, shard);
        if (members.isEmpty()) {
            out().println(prefix(config, shard) + "from now on there are "
                    + Recovery.acceptLoss(group));
        } else {
            Recovery.force(group, members);
            out().println(prefix(config, shard) + "from now on, this member's log has members "
                    + members + " as the only voters");
        }
    }

    private void note(final String words) {
        spec.commandLine().getErr().println(words);
        spec.commandLine().getErr().flush();
    }

    private static String prefix(final NodeConfig config, final int shard) {
        return config.shards() == 1 ? "" : "shard " + shard + ": ";
    }

    /**
     * Returns the shards to recover. If the members change, {@code --shards} is required, because
     * the best survivor may differ from shard to shard.
     */
    private List<Integer> shardsOf(final NodeConfig config) {
        if (shards.isEmpty() && config.shards() > 1 && !members.isEmpty()) {
            throw new BadInputException("this cluster has " + config.shards() + " shards, and each"
                    + " must be recovered on the survivor that has its most complete log; use"
                    + " --shards to list the shards to recover on this member, such as --shards"
                    + " 0,3");
        }
        if (shards.stream().anyMatch(shard -> shard < 0 || shard >= config.shards())) {
            throw new BadInputException("--shards " + shards + " includes a shard that does not"
                    + " exist; shards are numbered from 0 to " + (config.shards() - 1));
        }
        return shards.isEmpty() ? IntStream.range(0, config.shards()).boxed().toList()
                : List.copyOf(shards);
    }

    /** What a shard would keep and lose; {@code survivors} is empty if the members stay. */
    private static List<String> previewLines(final StorageInspection found,
            final Set<Integer> survivors) {
        final List<String> lines = new ArrayList<>();
        if (found.snapshotIndex() > 0) {
            lines.add("would keep the snapshot of "
                    + new LogEnd(found.snapshotTerm(), found.snapshotIndex()));
        }
        lines.add(found.firstIndex() > found.lastIndex() ? "would keep no entries of the log"
                : "would keep entries " + found.firstIndex() + " to " + found.lastIndex()
                        + " of the log");
        final LogEnd end = LogEnd.of(found);
        lines.add("the log would end with " + end + (end.index() == found.lastIndex() ? ""
                : ", not counting the entry of an earlier recover"));
        addLosses(found, lines);
        if (!survivors.isEmpty()) {
            lines.add("would make members " + survivors + " the only voters, and lose all entries"
                    + " that only other members hold; all sessions would end");
        }
        lines.add(found.refusal() == null ? "the member can open its log and snapshots as they are"
                : "the member refuses its directory as it is: " + found.refusal());
        return lines;
    }

    private static void addLosses(final StorageInspection found, final List<String> lines) {
        found.losses().forEach(loss -> lines.add("would lose bytes: " + loss.description()));
        if (found.reachedIndex() > found.lastIndex()) {
            lines.add("would lose entries " + (found.lastIndex() + 1) + " to "
                    + found.reachedIndex() + ", which this member once had, and possibly later"
                    + " ones");
        } else if (found.refusal() != null) {
            lines.add("entries after " + found.lastIndex() + " may be lost without a trace");
        } else if (found.losses().isEmpty()) {
            lines.add("would lose nothing that this directory holds");
        }
    }
}
