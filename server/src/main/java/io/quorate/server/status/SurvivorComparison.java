package io.quorate.server.status;

import io.quorate.client.QuorateClient;
import io.quorate.node.MemberStatus;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.ParallelMemberQuery.Said;
import io.quorate.server.client.ParallelMemberQuery;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps {@code recover --members} from giving up entries that another survivor holds, as far as the
 * other survivors still run and answer.
 *
 * @param others  the ids of the survivors other than the one that is recovered
 * @param answers what they have said, for each shard
 */
public record SurvivorComparison(Set<Integer> others, List<Said<MemberStatus>> answers) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * Asks the other survivors that {@code file} lists. A failure to ask is only noted, because
     * recover must work on a host that reaches nobody.
     */
    public static SurvivorComparison ask(final Path file, final Set<Integer> others,
            final List<Integer> shards, final Consumer<String> notes) {
        if (others.isEmpty()) {
            return new SurvivorComparison(others, List.of());
        }
        try {
            final ClusterAccess cluster = new ClusterAccess(file, TIMEOUT).withTimeForHandshakes();
            final List<Peer> peers = cluster.members(0).stream()
                    .filter(member -> others.contains(member.id())).toList();
            return new SurvivorComparison(others, new ParallelMemberQuery<>(cluster, peers, shards,
                    QuorateClient::status).answers());
        } catch (final BadInputException | CommandFailedException | TransportException e) {
            notes.accept("the other survivors cannot be asked: " + e.getMessage());
            return new SurvivorComparison(others, List.of());
        }
    }

    /** The survivors whose logs of that shard cannot be compared, as they did not answer. */
    public List<Integer> silent(final int shard) {
        return others.stream().filter(id -> of(shard).stream().noneMatch(copy -> copy.id() == id))
                .sorted().toList();
    }

    private List<MemberStatus> of(final int shard) {
        return answers.stream().filter(said -> said.shard() == shard).map(Said::answer).toList();
    }

    /**
     * Throws if a survivor's log of that shard is more complete than this member's, or may be.
     *
     * @param where  what precedes the reason, such as "shard 2: "
     * @param ownEnd reads this member's log; it is not called if nobody has answered
     */
    public void requireNoneMoreComplete(final int shard, final String where,
            final Supplier<LogEnd> ownEnd) {
        final List<MemberStatus> copies = of(shard).stream()
                .sorted((one, other) -> LogEnd.of(other).compareTo(LogEnd.of(one))).toList();
        if (copies.isEmpty()) {
            return;
        }
        final LogEnd own = ownEnd.get();
        for (final MemberStatus other : copies) {
            final LogEnd its = LogEnd.of(other);
            if (its.isKnown() && its.compareTo(own) > 0) {
                throw new BadInputException("nothing was done: " + where + "member " + other.id()
                        + " has a more complete log, which ends with " + its + ", while this one"
                        + " ends with " + own + "; stop member " + other.id()
                        + " and run recover there. If this member was recovered before, then"
                        + " repeat recover here too, before you start either");
            }
            if (!its.isKnown() && new LogEnd(other.term(), its.index()).compareTo(own) > 0) {
                throw new BadInputException("nothing was done: " + where + "member " + other.id()
                        + " runs an old build, which does not report how complete its log is; stop"
                        + " it, run \"quorate recover FILE --dry-run\" of this build there, and"
                        + " recover that member if its log has a higher last term than " + own
                        + ", or the same and more entries");
            }
        }
    }
}
