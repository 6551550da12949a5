package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.internal.shard.ShardConfig;
import io.quorate.node.NodeConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the time line of a cluster with shards, which tells who leads which of them. */
final class ShardEventLog extends ScenarioEventLog {
    private final List<Set<Integer>> preferred;          // by shard
    private final int[] leaders;                         // by shard; 0 for none
    private final Set<Integer> touched = new TreeSet<>();

    ShardEventLog(final ClusterUnderTest cluster, final Scenario scenario) {
        super(cluster, scenario);
        leaders = new int[groups.size()];
        final NodeConfig config = scenario.config();
        preferred = IntStream.range(0, leaders.length)
                .mapToObj(shard -> ShardConfig.of(config, shard).roles().priorities().keySet())
                .toList();
    }

    /** Whether the cluster is ready, and each shard is led by its preferred member, if any. */
    @Override
    boolean isReady() {
        return super.isReady() && where(shard -> preferred.get(shard).size() == 1
                && !preferred.get(shard).contains(groups.get(shard).leader())).isEmpty();
    }

    @Override
    void start() {
        super.start();
        Arrays.setAll(leaders, shard -> groups.get(shard).leader());
    }

    @Override
    void noteLeaders() {
        final Map<Integer, List<Integer>> elected = new TreeMap<>();
        for (int shard = 0; shard < leaders.length; shard++) {
            final int leader = groups.get(shard).leader();
            if (leader != leaders[shard] && leader != 0) {
                elected.computeIfAbsent(leader, none -> new ArrayList<>()).add(shard);
            }
            leaders[shard] = leader;
        }
        elected.forEach((member, won) -> note("member " + member + " leads " + names(won)));
    }

    @Override
    void onStrike(final int member) {
        final List<Integer> led = ledBy(member);
        touched.addAll(led);
        note("touched: " + (led.isEmpty() ? "no shard" : names(led) + ", led by member " + member));
    }

    @Override
    void end() {
        note("load ends; " + describeLeaders());
    }

    @Override
    String describeLeaders() {
        return IntStream.rangeClosed(0, scenario.nodes()).filter(id -> !ledBy(id).isEmpty())
                .mapToObj(id -> (id == 0 ? "nobody" : "member " + id) + " leads "
                        + ledBy(id).size())
                .collect(Collectors.joining(", ")) + " of " + leaders.length + " shards";
    }

    @Override
    String describeHealth() {
        final String worst = names(where(shard -> groups.get(shard).health() == health()));
        return switch (health()) {
            case GREEN -> "every shard has a leader and all its replicas";
            case YELLOW -> "a replica of " + worst + " is missing or behind";
            case RED -> "no majority follows a leader in " + worst;
        };
    }

    /** Returns the member that leads most shards; 0 for none. */
    @Override
    int leader() {
        return IntStream.rangeClosed(1, scenario.nodes()).boxed().filter(id -> !ledBy(id).isEmpty())
                .max(Comparator.comparingInt(id -> ledBy(id).size())).orElse(0);
    }

    /** Returns the shards whose leader was hit by a fault. */
    List<Integer> touched() {
        return List.copyOf(touched);
    }

    List<Integer> untouched() {
        return where(shard -> !touched.contains(shard));
    }

    private List<Integer> ledBy(final int member) {
        return where(shard -> groups.get(shard).leader() == member);
    }

    private List<Integer> where(final IntPredicate holds) {
        return IntStream.range(0, leaders.length).filter(holds).boxed().toList();
    }

    /** Formats a set of shards for output: as all shards, one shard, or a list. */
    private String names(final List<Integer> some) {
        return some.size() == leaders.length ? "all " + leaders.length + " shards"
                : (some.size() == 1 ? "shard " : "shards ") + list(some);
    }
}
