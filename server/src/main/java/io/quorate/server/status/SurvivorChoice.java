package io.quorate.server.status;

import io.quorate.raft.Configuration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides on which member {@code recover --members} may run, and with which survivors. The real
 * run, the dry run and the advice of {@code status} all ask {@link #refusal}.
 *
 * @param shard     the shard, from 0
 * @param isSharded whether the cluster has several
 * @param answers   the members of the shard that answer
 */
public record SurvivorChoice(int shard, boolean isSharded, List<Survivor> answers) {
    private static final String SEVERAL_CLUSTERS = "these members belong to different clusters, as"
            + " happens if they are restored from different backups or under different names;"
            + " restore one backup on all of them, with the same name";
    private static final String ALL_DIVERGED = "only members that have diverged answer; start"
            + " another member, or see docs/operate/repair.md#members-disagree";

    /** Says why {@code own} must not be recovered with those survivors; empty if it may. */
    public Optional<String> refusal(final Survivor own, final Set<Integer> named) {
        return answers.stream().filter(other -> other.id() != own.id())
                .sorted(Comparator.comparing((Survivor other) -> other.leaderId() != 0)
                        .thenComparing(Survivor::end).reversed())
                .flatMap(other -> objection(own, other, named.contains(other.id())).stream())
                .findFirst();
    }

    private static Optional<String> objection(final Survivor own, final Survivor other,
            final boolean isNamed) {
        final String member = "member " + other.id();
        if (other.leaderId() != 0 && other.leaderId() != own.id() && !other.isForeignTo(own)
                && !own.hasReplaced(other)) {
            return Optional.of(member + (other.leaderId() == other.id() ? " is the leader"
                    : " follows member " + other.leaderId()) + ", so no majority is lost; if you"
                    + " want this member's data instead of theirs, stop the other members first");
        } else if (!isNamed) {
            return Optional.empty();
        } else if (other.isForeignTo(own)) {
            return Optional.of(member + " belongs to another cluster; leave it out of --members");
        } else if (other.end().index() == 0 || other.hasOtherDiskThanIn(own)) {
            return Optional.of(member + " does not have the data that this log expects of it, so"
                    + " its vote would not count; leave it out of --members, and add it later");
        } else if (other.end().compareTo(own.end()) > 0 && !other.canLead()) {
            return Optional.of(member + " has diverged and has a more complete log, which this"
                    + " recovery would replace; leave it out of --members, and keep its directory");
        } else if (other.end().compareTo(own.end()) > 0) {
            return Optional.of(member + " has a more complete log, which ends with " + other.end()
                    + ", while this one ends with " + own.end() + "; stop " + member + " and run"
                    + " recover there. If this member was recovered before, then repeat recover"
                    + " here too, before you start either");
        }
        return Optional.empty();
    }

    private List<Survivor> withLogs() {
        return answers.stream().filter(copy -> copy.end().index() > 0).toList();
    }

    /** The most complete log that can lead, the lowest id among equals. */
    Optional<Survivor> best() {
        return hasSeveralClusters() ? Optional.empty()
                : withLogs().stream().filter(Survivor::canLead)
                        .max(Comparator.comparing(Survivor::end)
                                .thenComparing(Survivor::id, Comparator.reverseOrder()));
    }

    private boolean hasSeveralClusters() {
        return answers.stream().anyMatch(one -> answers.stream().anyMatch(one::isForeignTo));
    }

    /** The chosen member, and those of its log's members that recover accepts beside it. */
    private List<Survivor> survivorsOf(final Survivor best) {
        return withLogs().stream().filter(other -> other.id() == best.id()
                || best.members().member(other.id()) != null
                        && refusal(best, Set.of(other.id())).isEmpty()).toList();
    }

    /** Whether a majority of the voters answers, before and after any change of members. */
    private boolean hasMajority(final Survivor best) {
        final List<Integer> present = Stream.concat(survivorsOf(best).stream(),
                withLogs().stream().filter(copy -> !copy.canLead())).map(Survivor::id).toList();
        final List<Integer> voters = best.members().members().stream()
                .filter(Configuration.Member::isVoter).map(Configuration.Member::id).toList();
        return best.members().isJoint() ? present.containsAll(voters)
                : 2 * voters.stream().filter(present::contains).count() > voters.size();
    }

    /** The command for the chosen member's host; empty unless a majority is missing. */
    Optional<String> command() {
        return best().filter(best -> !hasMajority(best))
                .map(best -> "quorate recover FILE --members " + ids(survivorsOf(best), ",")
                        + (isSharded ? " --shards " + shard : "")
                        + " --i-may-lose-acknowledged-writes");
    }

    /** Returns the advice for an operator; empty if no member with a log answers. */
    Optional<String> advice() {
        if (withLogs().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of((isSharded ? "shard " + shard + " has no leader" : "there is no leader")
                + ", and the logs end with: " + withLogs().stream()
                        .map(copy -> "member " + copy.id() + ", " + copy.end())
                        .collect(Collectors.joining("; "))
                + "\n" + best().map(this::adviceFor)
                        .orElse(hasSeveralClusters() ? SEVERAL_CLUSTERS : ALL_DIVERGED));
    }

    private String adviceFor(final Survivor best) {
        return command().map(command -> "member " + best.id() + " has the most complete log of"
                + " those that can lead. Only if a majority of the voters is lost permanently, stop"
                + " member " + best.id() + " and run this with its FILE:\n  " + command)
                .orElse("a majority of the voters answers, so no member needs to be left out; if"
                        + " they elect no leader soon, \"explain\" shows what they wait for");
    }

    private static String ids(final List<Survivor> members, final String separator) {
        return members.stream().map(member -> Integer.toString(member.id()))
                .collect(Collectors.joining(separator));
    }
}
