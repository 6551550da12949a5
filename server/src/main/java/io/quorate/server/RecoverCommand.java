package io.quorate.server;

import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.Recovery;
import io.quorate.port.StorageException;
import io.quorate.shard.ShardConfig;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate recover}: the last resort when data or a majority of the voters is lost. */
@Command(name = "recover",
        header = "LAST RESORT: goes on with what is left of a log, or of a majority.",
        synopsisHeading = "%nUsage: ",
        description = """

        DANGER. What was acknowledged may be lost.

        Without --members it makes a member start again that refuses its directory, because a power
        cut or a disk took a part of it: what can still be read counts from then on as all that
        there was. Keep a copy of the directory first. If other members hold the data, let this one
        rejoin instead.

        With --members it makes the survivors of a lost majority the only voters; they may not hold
        all that was acknowledged. If members that are left out still run, there may be two
        clusters, and each takes writes. Use it only when a majority of the voters is gone for
        good, and never when it may come back.

        Stop all survivors first. Run it once, for the survivor whose log is the longest (its
        counters say lastIndex and term); start that member, then the others. They follow it.
        """,
        footer = """

        A member that stands alone was not closed before the power failed:
          quorate recover 1.properties --i-may-lose-acknowledged-writes

        Members 1 and 4 of five are left:
          quorate recover 1.properties --members 1,4 --i-may-lose-acknowledged-writes""")
public final class RecoverCommand extends Verb {
    @Parameters(index = "0", paramLabel = "FILE", description = "The member's configuration.")
    private Path file;

    @Option(names = "--members", split = ",", paramLabel = "ID",
            description = "The survivors, this member among them; without it the members stay.")
    private Set<Integer> members = new TreeSet<>();

    @Option(names = "--shards", split = ",", paramLabel = "SHARD",
            description = "Only these shards, of a cluster that has several.")
    private Set<Integer> shards = new TreeSet<>();

    @Option(names = "--i-may-lose-acknowledged-writes",
            description = "Says that you know; without it nothing is done.")
    private boolean isMeant;

    @Override
    public Integer call() {
        if (!isMeant) {
            throw new BadInputException("nothing was done: recover may lose acknowledged writes"
                    + " and split the cluster in two; read \"quorate recover --help\", and add"
                    + " --i-may-lose-acknowledged-writes if that is what is left");
        }
        try {
            final NodeConfig config = NodeConfig.load(file);
            for (final int shard : shardsOf(config)) {
                final NodeConfig group = ShardConfig.of(config, shard);
                out().println((config.shards() == 1 ? "" : "shard " + shard + ": ")
                        + (members.isEmpty()
                                ? "from now on there are " + Recovery.acceptLoss(group)
                                : "from now on, in this member's log: "
                                        + Recovery.force(group, members)));
            }
            out().println(members.isEmpty() ? "start the member now"
                    : "start it now, then the other survivors; never start those left out");
            return ExitCode.OK;
        } catch (final ConfigException | StorageException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /**
     * Returns the shards to recover. If the members change, {@code --shards} is required, because
     * the best survivor may differ from shard to shard.
     */
    private Collection<Integer> shardsOf(final NodeConfig config) {
        if (shards.isEmpty() && config.shards() > 1 && !members.isEmpty()) {
            throw new BadInputException("this cluster has " + config.shards() + " shards, and for"
                    + " each the survivor with its longest log decides; name those of this member"
                    + " by --shards, such as --shards 0,3");
        }
        if (shards.stream().anyMatch(shard -> shard < 0 || shard >= config.shards())) {
            throw new BadInputException("--shards " + shards + " names one that is not there; they"
                    + " are numbered from 0 to " + (config.shards() - 1));
        }
        return shards.isEmpty() ? IntStream.range(0, config.shards()).boxed().toList() : shards;
    }
}
