package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.node.ClusterHealth;
import io.quorate.node.NodeConfig;
import io.quorate.shard.ShardConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Records who leads each shard of a cluster, and the health of the shard with the worst health.
 */
final class ShardEventLog extends EventLog {
    private final Scenario scenario;
    private final List<ClusterEventLog> shards;
    private final List<Integer> preferred = new ArrayList<>();  // by shard; 0 for nobody
    private final int[] leaders;                         // by shard; 0 for none
    private final NavigableSet<Integer> touched = new TreeSet<>();
    private boolean isOver;

    ShardEventLog(final ClusterUnderTest cluster, final Scenario scenario) {
        super(cluster);
        this.scenario = scenario;
        shards = cluster.groups().stream()
                .map(group -> new ClusterEventLog(group, scenario)).toList();
        leaders = new int[shards.size()];
        final NodeConfig config = scenario.config();
        for (int shard = 0; shard < shards.size(); shard++) {
            final Set<Integer> first =
                    ShardConfig.of(config, shard).roles().priorities().keySet();
            preferred.add(first.size() == 1 ? first.iterator().next() : 0);
        }
    }

    @Override
    boolean isReady() {
        for (int shard = 0; shard < leaders.length; shard++) {
            final ClusterEventLog log = shards.get(shard);
            if (!log.isReady()
                    || preferred.get(shard) != 0 && preferred.get(shard) != log.leader()) {
                return false;
            }
        }
        return true;
    }

    @Override
    void start() {
        begin();
        touched.clear();
        shards.forEach(ClusterEventLog::start);
        IntStream.range(0, leaders.length).forEach(i -> leaders[i] = shards.get(i).leader());
        beginWith(healthNow());
        note("load begins; " + leading() + "; health " + health());
    }

    private String leading() {
        final Map<Integer, Integer> led = new TreeMap<>();
        for (final int leader : leaders) {
            led.merge(leader, 1, Integer::sum);
        }
        return led.entrySet().stream().map(each -> (each.getKey() == 0 ? "nobody leads "
                : "member " + each.getKey() + " leads ") + each.getValue())
                .collect(Collectors.joining(", ")) + " of " + leaders.length + " shards";
    }

    private ClusterHealth healthNow() {
        return shards.stream().map(ClusterEventLog::health).max(ClusterHealth::compareTo)
                .orElseThrow();
    }

    @Override
    void look() {
        if (isOver) {
            return;
        }
        shards.forEach(ClusterEventLog::look);
        final Map<Integer, List<Integer>> elected = new TreeMap<>();
        for (int shard = 0; shard < leaders.length; shard++) {
            final int leader = shards.get(shard).leader();
            if (leader != leaders[shard] && leader != 0) {
                elected.computeIfAbsent(leader, none -> new ArrayList<>()).add(shard);
            }
            leaders[shard] = leader;
        }
        elected.forEach((member, won) -> note("member " + member + " leads " + names(won)));
        onHealth(healthNow(), this::reason);
    }

    private String reason(final ClusterHealth now) {
        final List<Integer> ill = where(shard -> shards.get(shard).health() == now);
        return switch (now) {
            case GREEN -> "every shard has a leader and all its copies";
            case YELLOW -> "a copy of " + names(ill) + " is missing or behind";
            case RED -> "no majority follows a leader in " + names(ill);
        };
    }

    private List<Integer> where(final IntPredicate holds) {
        return IntStream.range(0, leaders.length).filter(holds).boxed().toList();
    }

    /** Formats a set of shards for output: as all shards, one shard, or a list. */
    private String names(final Collection<Integer> some) {
        return some.size() == leaders.length ? "all " + leaders.length + " shards"
                : (some.size() == 1 ? "shard " : "shards ") + list(some);
    }

    static String list(final Collection<Integer> some) {
        return some.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    @Override
    void onStrike(final int member) {
        final List<Integer> led = where(shard -> leaders[shard] == member);
        touched.addAll(led);
        note("touched: " + (led.isEmpty() ? "no shard"
                : names(led) + ", led by member " + member));
    }

    @Override
    void end() {
        note("load ends; " + leading());
        isOver = true;
    }

    @Override
    int leader() {
        int most = 0;
        long led = 0;
        for (int id = 1; id <= scenario.nodes(); id++) {
            final int member = id;
            final long now = IntStream.of(leaders).filter(leader -> leader == member).count();
            if (now > led) {
                most = id;
                led = now;
            }
        }
        return most;
    }

    @Override
    boolean runs(final int member) {
        return shards.get(0).runs(member);
    }

    // ---- results --------------------------------------------------------------------------------

    /** Returns the shards whose leader was hit by a fault. */
    NavigableSet<Integer> touched() {
        return touched;
    }

    @Override
    int elections() {
        return shards.stream().mapToInt(ClusterEventLog::elections).sum();
    }
}
