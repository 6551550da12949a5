package io.quorate.benchmarks.scenario;

import java.util.List;

/**
 * What was observed in one run of a scenario.
 *
 * @param touched the shards that a struck member led; the only group without shards
 * @param others  the other shards; null without shards
 * @param lost    a sentence for each acknowledged write that was not read back
 */
record Observations(ScenarioEventLog log, ClientImpact clients, ClientImpactByShard touched,
        ClientImpactByShard others, List<String> lost) {
}
