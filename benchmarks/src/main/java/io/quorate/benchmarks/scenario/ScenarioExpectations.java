package io.quorate.benchmarks.scenario;

import static io.quorate.benchmarks.scenario.ClientImpact.text;

import io.quorate.benchmarks.input.TomlTable;
import io.quorate.internal.node.config.MemberDirectory;
import io.quorate.node.ClusterHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The checks that the table {@code [expect]} of a scenario asks for, one for each key. They come on
 * top of those of all scenarios: no acknowledged write is lost, and no rule of Raft is broken.
 */
public final class ScenarioExpectations {
    private static final int ELECTIONS_MAX = 1000;

    /** The result of one check. */
    record Finding(boolean isGood, String sentence) {
        @Override
        public String toString() {
            return (isGood ? "ok      " : "FAILED  ") + sentence;
        }
    }

    private final List<Function<Observations, Finding>> checks = new ArrayList<>();
    private final Optional<ClusterHealth> end;
    private final JsonNode written;                      // all that the checks are made of

    ScenarioExpectations(final TomlTable table, final boolean hasShards) {
        written = table.node();
        end = table.word("end", ScenarioExpectations::health);
        expectHealth(end, ScenarioEventLog::health, "final health is %s");
        expectHealth(table.word("worst", ScenarioExpectations::health), ScenarioEventLog::worst,
                "health was %s at worst");
        expect(table.number("elections-min", 0, ELECTIONS_MAX), (seen, min) ->
                new Finding(seen.log().elections() >= min,
                "leaders elected: " + seen.log().elections() + ", expected at least " + min));
        expect(table.number("elections-max", 0, ELECTIONS_MAX),
                (seen, max) -> atMost("leaders elected", seen.log().elections(), max));
        expect(table.duration("longest-gap-max"),
                (seen, maxNs) -> atMostNs("longest gap", seen.clients().gapNs(), maxNs));
        expectOfClients(table);
        if (hasShards) {
            expectOfShards(table);
        }
        table.requireNoMore();
    }

    private void expectOfClients(final TomlTable table) {
        final Optional<String> refusing = table.text("refused-by");
        final Optional<Long> latencyNsMax = table.duration("latency-max");
        if (table.truth("served-in-end")) {
            checks.add(seen -> new Finding(seen.clients().isServedInEnd(),
                    (seen.clients().isServedInEnd() ? "all" : "not all") + " requests of the last"
                            + " second were acknowledged"));
        }
        expect(refusing, (seen, breaker) -> new Finding(seen.clients().refusedBy(breaker) > 0,
                "breaker " + breaker + " refused " + seen.clients().refusedBy(breaker)
                        + " requests"));
        expect(latencyNsMax, (seen, maxNs) -> {
            final long p99 = seen.clients().p99AfterFaultNs();
            return new Finding(p99 >= 0 && p99 <= maxNs, "p99 latency of served requests was "
                    + (p99 < 0 ? "unknown (none was served)" : text(p99)) + ", expected at most "
                    + text(maxNs));
        });
    }

    private void expectOfShards(final TomlTable table) {
        expect(table.number("touched", 0, MemberDirectory.SHARDS_MAX), (seen, count) ->
                new Finding(seen.touched().shards().size() == count, "faults hit the leaders of "
                + seen.touched().shards().size() + " shards, expected " + count));
        expect(table.duration("touched-wait-max"), (seen, maxNs) ->
                atMostNs("longest wait of touched shards", seen.touched().waitNs(), maxNs));
        expect(table.duration("others-wait-max"), (seen, maxNs) ->
                atMostNs("longest wait of the other shards", seen.others().waitNs(), maxNs));
        expect(table.number("others-errors-max", 0, Integer.MAX_VALUE),
                (seen, max) -> atMost("errors of the other shards", seen.others().errors(), max));
    }

    private <T> void expect(final Optional<T> wanted,
            final BiFunction<Observations, T, Finding> check) {
        wanted.ifPresent(value -> checks.add(seen -> check.apply(seen, value)));
    }

    private void expectHealth(final Optional<ClusterHealth> wanted,
            final Function<ScenarioEventLog, ClusterHealth> found, final String sentence) {
        expect(wanted, (seen, health) -> new Finding(found.apply(seen.log()) == health,
                String.format(Locale.ROOT, sentence + ", expected %s", found.apply(seen.log()),
                        health)));
    }

    private static Finding atMost(final String what, final long count, final long max) {
        return new Finding(count <= max, what + ": " + count + ", expected at most " + max);
    }

    private static Finding atMostNs(final String what, final long ns, final long maxNs) {
        return new Finding(ns <= maxNs,
                what + " was " + text(ns) + ", expected at most " + text(maxNs));
    }

    private static ClusterHealth health(final String word) {
        return Stream.of(ClusterHealth.values()).filter(each -> each.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("must be GREEN, YELLOW or RED"));
    }

    /** Whether the scenario may end with that health. */
    boolean allowsEnd(final ClusterHealth health) {
        return end.orElse(health) == health;
    }

    /** Checks all expectations, beginning with lost writes. */
    List<Finding> check(final Observations seen) {
        final Stream<Finding> writes = seen.lost().isEmpty()
                ? Stream.of(new Finding(true, "no acknowledged write is lost"))
                : seen.lost().stream().map(sentence -> new Finding(false, sentence));
        return Stream.concat(writes, checks.stream().map(check -> check.apply(seen))).toList();
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof ScenarioExpectations that && written.equals(that.written);
    }

    @Override
    public int hashCode() {
        return written.hashCode();
    }
}
