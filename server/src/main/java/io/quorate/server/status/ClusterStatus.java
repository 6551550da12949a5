package io.quorate.server.status;

import io.quorate.internal.frames.History;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Explanation;
import io.quorate.node.Health;
import io.quorate.node.MemberStatus;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.Json;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.MemberShardStatuses;
import io.quorate.server.client.ParallelMemberQuery;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What all members of a file have said of themselves, as {@code status} prints and judges it. */
public record ClusterStatus(int shards, List<MemberShardStatuses> answers) {
    /** Asks all members in the cluster file for their status. */
    static ClusterStatus of(final ClusterAccess cluster) {
        return new ClusterStatus(cluster.shards(), cluster.answers(cluster.timeout()));
    }

    /** Prints the status as text or JSON, with notes on what an operator should look at. */
    void print(final CommandOutput out) {
        if (shards == 1) {
            out.print(MemberStatusTable.of(answers));
        } else {
            new ShardStatusTable(shards, answers).print(out);
        }
        out.set("shards", IntStream.range(0, shards).mapToObj(this::shardJson).toList());
        out.set("members", answers.stream().map(StatusJson::of).toList());
        out.set("requiredCutsOffNobody", SecurityStatusText.couldRequire(answers));
        printExplanation(answers.stream().filter(answer -> !isLeftOut(answer)).toList(), shards,
                out);
        IntStream.range(0, shards).forEach(shard -> choice(shard).flatMap(SurvivorChoice::advice)
                .ifPresent(advice -> out.note("\n" + advice)));
        answers.forEach(answer -> noteLoading(answer, out));
        answers.forEach(answer -> noteLearner(answer, out));
        answers.forEach(answer -> noteOutsider(answer, out));
        SecurityStatusText.of(answers).forEach(out::note);
        upgradeAdvice(shards, answers).ifPresent(out::note);
        answers.stream().map(MemberShardStatuses::problem).filter(Objects::nonNull)
                .forEach(problem -> out.note("quorate: " + problem));
    }

    private Json shardJson(final int shard) {
        final Optional<MemberStatus> witness = witness(shard);
        final Optional<Integer> best = choice(shard).flatMap(SurvivorChoice::best)
                .map(Survivor::id);
        return new Json().with("shard", shard)
                .with("health", witness.map(MemberStatus::cluster).orElse(ClusterHealth.RED))
                .with("leader", witness.map(MemberStatus::leaderId).orElse(null))
                .with("mostComplete", best.orElse(null))
                .with("recover", choice(shard).flatMap(SurvivorChoice::command).orElse(null));
    }

    /** The choice among the survivors of a shard; empty while it has a leader. */
    private Optional<SurvivorChoice> choice(final int shard) {
        return witness(shard).isPresent() ? Optional.empty()
                : Optional.of(
                        new SurvivorChoice(shard, shards > 1, Survivor.allOf(shard, answers)));
    }

    /**
     * Returns the most authoritative status of a shard: the newest leader's own, or else that of a
     * member which knows that leader.
     */
    private Optional<MemberStatus> witness(final int shard) {
        return answers.stream().filter(answer -> !isLeftOut(answer, shard))
                .map(answer -> answer.of(shard))
                .filter(copy -> copy != null && copy.leaderId() != 0)
                .max(Comparator.comparingLong(MemberStatus::term)
                        .thenComparing(copy -> copy.leaderId() == copy.id()));
    }

    /** Whether another member's log shows that a recovery has left this one out. */
    private boolean isLeftOut(final MemberShardStatuses answer, final int shard) {
        final Configuration own = answer.membersOf(shard);
        return own.clusterIdentity() != 0 && answers.stream().map(other -> other.membersOf(shard))
                .anyMatch(newer -> newer.history()
                        .relationTo(own.history()) == History.Relation.REPLACES
                        && !hasDisk(newer, own.member(answer.member().id())));
    }

    private boolean isLeftOut(final MemberShardStatuses answer) {
        return IntStream.range(0, shards).anyMatch(shard -> isLeftOut(answer, shard));
    }

    private static boolean hasDisk(final Configuration members, final Configuration.Member disk) {
        return disk != null && members.member(disk.id()) != null
                && members.member(disk.id()).identity() == disk.identity();
    }

    /** Whether each shard has a leader whose log lacks that member. */
    private boolean isNoMember(final MemberShardStatuses answer) {
        return IntStream.range(0, shards).allMatch(shard -> witness(shard).isPresent()
                && answers.stream().filter(other -> witness(shard).get().equals(other.of(shard)))
                        .map(other -> other.membersOf(shard))
                        .anyMatch(members -> !members.members().isEmpty()
                                && members.member(answer.member().id()) == null));
    }

    private void noteOutsider(final MemberShardStatuses answer, final CommandOutput out) {
        final String member = "member " + answer.member().id();
        if (isLeftOut(answer)) {
            out.note(member + " was left out by \"quorate recover\", but runs with its old data;"
                    + " stop it, keep its directory, and start it with an empty one before you add"
                    + " it");
        } else if (isNoMember(answer)) {
            out.note(member + " is in the file, but not in the cluster; add it, or delete its"
                    + " line");
        }
    }

    private static void noteLoading(final MemberShardStatuses answer, final CommandOutput out) {
        SnapshotProgressText.words(answer.shards().stream().filter(Objects::nonNull)
                .map(MemberStatus::loading).toList())
                .ifPresent(words -> out.note("member " + answer.member().id() + " is " + words));
    }

    /** An addition that was aborted leaves a learner, and the cluster looks healthy without it. */
    private static void noteLearner(final MemberShardStatuses answer, final CommandOutput out) {
        final int id = answer.member().id();
        if (answer.shards().stream()
                .anyMatch(status -> status != null && status.memberRole() == MemberRole.LEARNER)) {
            out.note("member " + id + " is a learner and has no vote yet; unless \"members add\" is"
                    + " still running, run it again, with the address that \"members\" shows");
        }
    }

    /** The ids of the cluster's members that did not answer. */
    public List<Integer> silent() {
        return answers.stream().filter(answer -> answer.isSilent() && !isNoMember(answer))
                .map(answer -> answer.member().id())
                .toList();
    }

    /** Throws unless each shard has a leader, and each member has answered. */
    void requireLeadersAndMembers() {
        final long leaderless =
                IntStream.range(0, shards).filter(shard -> witness(shard).isEmpty()).count();
        if (leaderless > 0) {
            throw new CommandFailedException(CommandFailureCode.NO_LEADER, "no leader is known"
                    + (shards == 1 ? "" : " for " + leaderless + " of " + shards + " shards")
                    + "; a majority of the voters must be running and able to reach each other; if"
                    + " they are, \"explain\" shows what they are waiting for");
        }
        if (!silent().isEmpty()) {
            throw ParallelMemberQuery.silenceOf(silent());
        }
    }

    /** Throws if the members cannot all be right. */
    void requireAgreement() {
        for (final MemberShardStatuses one : answers) {
            for (int shard = 0; shard < shards; shard++) {
                final Optional<String> problem = disagreement(one, shard);
                if (problem.isPresent()) {
                    throw new CommandFailedException(CommandFailureCode.DISAGREEMENT,
                            (shards == 1 ? "" : "shard " + shard + ": ") + "member "
                                    + one.member().id() + problem.get());
                }
            }
        }
    }

    private Optional<String> disagreement(final MemberShardStatuses one, final int shard) {
        final MemberStatus status = one.of(shard);
        if (status == null || isLeftOut(one, shard)) {
            return Optional.empty();
        } else if (status.health() == Health.DIVERGED
                || status.cluster() == ClusterHealth.RED && status.leaderId() != 0) {
            return Optional.of(" has executed the log differently from others; keep all"
                    + " directories, and read docs/operate/repair.md#members-disagree");
        }
        final History history = one.membersOf(shard).history();
        return answers.stream().flatMap(other -> Stream.ofNullable(
                switch (history.relationTo(other.membersOf(shard).history())) {
                    case FOREIGN -> " and member " + other.member().id() + " belong to different"
                            + " clusters with the same cluster.id; check their addresses";
                    case RIVAL -> " and member " + other.member().id() + " were kept by different"
                            + " runs of \"quorate recover\", and both take writes; stop the members"
                            + " of the history that you give up";
                    case SAME, REPLACES, REPLACED -> null;
                })).findFirst();
    }

    /** Throws if a member has refused its newest list of keys. */
    void requireCurrentKeyLists() {
        final List<Integer> outdated = answers.stream()
                .filter(answer -> answer.security() != null && answer.security().hasRefusedList())
                .map(answer -> answer.member().id()).toList();
        if (!outdated.isEmpty()) {
            throw new CommandFailedException(CommandFailureCode.LIST_REFUSED, "members " + outdated
                    + " have refused their new list of keys, so the keys that you removed still"
                    + " work; correct the list");
        }
    }

    /**
     * Prints an explanation of the first shard for which any member reports a problem; prints
     * nothing if there is none.
     */
    private static void printExplanation(final List<MemberShardStatuses> answers, final int shards,
            final CommandOutput out) {
        IntStream.range(0, shards)
                .filter(shard -> answers.stream().anyMatch(answer -> explains(answer, shard)))
                .findFirst().ifPresent(shard -> out.note("\n"
                        + (shards == 1 ? "" : "shard      " + shard + "\n")
                        + bestExplanation(answers, shard).toString().stripTrailing()));
    }

    /** Whether a member's answer has findings. */
    private static boolean explains(final MemberShardStatuses answer, final int shard) {
        return answer.why().containsKey(shard) && !answer.why().get(shard).findings().isEmpty();
    }

    /**
     * Returns the leader's explanation of a shard, or else that of the member with the most
     * complete log.
     */
    private static Explanation bestExplanation(final List<MemberShardStatuses> answers,
            final int shard) {
        return answers.stream().filter(answer -> explains(answer, shard))
                .max(Comparator.comparing(answer -> answer.of(shard), Comparator
                        .comparing((MemberStatus copy) -> copy.role() == Role.LEADER)
                        .thenComparing(LogEnd::of)))
                .orElseThrow().why().get(shard);
    }

    /**
     * Returns the advice of {@code status} on old builds and on a pending upgrade, if there is any.
     */
    private static Optional<String> upgradeAdvice(final int shards,
            final List<MemberShardStatuses> answers) {
        final String old = answers.stream()
                .filter(answer -> answer.shards().stream().filter(Objects::nonNull)
                        .anyMatch(status -> status.formats().isOldBuild()))
                .map(answer -> "member " + answer.member().id()).collect(Collectors.joining(", "));
        if (!old.isEmpty()) {
            return Optional.of("an old build runs on " + old);
        }
        final boolean isDue = IntStream.range(0, shards).anyMatch(shard ->
                answers.stream().anyMatch(answer -> leadsWithoutUpgrade(answer.of(shard))));
        return Optional.of((usesNewestFormatsAnywhere(answers)
                ? "the cluster is partly upgraded, so no member can go back to the old build"
                : "the cluster is not upgraded, so members can still go back to the old build,"
                        + " unless an earlier \"upgrade\" was interrupted")
                + "; to finish the upgrade, run \"quorate client FILE upgrade\"")
                .filter(advice -> isDue);
    }

    /** Whether any shard of any member uses the formats of the newest build among the members. */
    private static boolean usesNewestFormatsAnywhere(final List<MemberShardStatuses> answers) {
        final List<MemberStatus.Formats> all = answers.stream()
                .flatMap(answer -> answer.shards().stream()).filter(Objects::nonNull)
                .map(MemberStatus::formats).toList();
        final int newest = all.stream().mapToInt(MemberStatus.Formats::newest).max().orElse(0);
        return all.stream().anyMatch(formats -> formats.inEffect() >= newest);
    }

    /**
     * Whether the member leads and reports that the cluster is not upgraded. False for a leader
     * that has committed nothing yet.
     */
    private static boolean leadsWithoutUpgrade(final MemberStatus status) {
        return status != null && status.leaderId() == status.id()
                && status.positions().commit() > 0
                && status.formats().isUpgradeDue();
    }
}
