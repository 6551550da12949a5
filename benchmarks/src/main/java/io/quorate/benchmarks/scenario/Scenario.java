package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.node.Link;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.results.network.Network;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A scenario file after its checks: the cluster, the load, the steps and the expectations.
 *
 * @param name     for folders and tables
 * @param title    one line for people
 * @param nodes    voters, ids from 1
 * @param observers that replicate and never vote, ids after those of the voters
 * @param jvm      of each member, where it is a process of its own
 * @param settings of every member, by the keys of docs/reference/settings.md
 * @param load     what clients do
 * @param lengthNs from the beginning of the load to its end
 * @param steps    in the order of their times
 * @param network  between the members and their client
 */
public record Scenario(String name, String title, int nodes, int observers,
        MemberJvmOptions jvm, Map<String, String> settings, LoadPlan load, long lengthNs,
        List<ScenarioStep> steps, ScenarioExpectations expected, Network network) {
    static final long CLUSTER_ID = 7;

    /** Keeps copies. */
    public Scenario {
        settings = new TreeMap<>(settings);
        steps = List.copyOf(steps);
    }

    /** Returns a copy that plays on that network. */
    public Scenario over(final Network other) {
        return new Scenario(name, title, nodes, observers, jvm, settings, load, lengthNs, steps,
                expected, other);
    }

    /** Returns why no leader would last on that network; empty if one would. */
    public Optional<String> obstacleOn(final Network other) {
        final NodeConfig.Timing timing = config().timing();
        return timing.electionTimeoutNsMin()
                > timing.heartbeatNs() + other.longestRoundTripNs(nodes) ? Optional.empty()
                        : Optional.of("the election-timeout of " + name + " must be above its"
                                + " heartbeat plus " + other.describeRoundTrip(nodes)
                                + ", or no leader can stay elected: raise it in the table"
                                + " [cluster]");
    }

    /** The number of voters and observers. */
    public int members() {
        return nodes + observers;
    }

    /** The number of shards that the keys are spread over. */
    public int shards() {
        return config().shards();
    }

    /** Whether a step injects that fault. */
    boolean strikes(final Fault fault) {
        return steps.stream().anyMatch(step ->
                step instanceof ScenarioStep.Strike strike && strike.fault() == fault);
    }

    /** The configuration of a member, with a placeholder directory and addresses. */
    NodeConfig config() {
        return configWithout("");
    }

    /** The same, with one setting at its default. */
    NodeConfig configWithout(final String omitted) {
        final NodeConfigBuilder builder = NodeConfig.builder().cluster(CLUSTER_ID).self(1)
                .directory(Path.of("unused")).bootstrap(true).link(Link.NONE);
        for (int member = 1; member <= members(); member++) {
            final String address = "127.0.0.1:" + (9000 + member);
            if (member <= nodes) {
                builder.member(member, address);
            } else {
                builder.observer(member, address);
            }
        }
        settings.keySet().stream().filter(key -> !key.equals(omitted))
                .forEach(key -> builder.set(key, settings.get(key)));
        return builder.build();
    }
}
