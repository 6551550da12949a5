package io.quorate.results.election;

import java.util.Arrays;
import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Draws elections by the reasoning of the Raft thesis (9.1 to 9.3), with a latency for each pair of
 * members. A member becomes a candidate unless another's request reaches it first, and then it
 * votes for that one. The pre-vote (9.6) puts each candidacy off by a round trip to a majority.
 * With ranked elections, the survivor with the lowest id starts at the shortest timeout, and wins.
 *
 * <p>Each winner is the next to crash, as in the benchmarks, so well placed members lead more
 * often. Jitter counts with its mean, and loss not at all. Times are milliseconds from the crash.
 */
final class PairwiseElections {
    private static final int ROUNDS_MAX = 10_000;

    private final ElectionModel model;
    private final SplittableRandom random;
    private final double[][] oneWay;
    private final double[] timerStart;                   // by member, as the next three
    private final double[] candidacy;
    private final int[] votedFor;
    private int leader;

    PairwiseElections(final ElectionModel model, final long seed) {
        this.model = model;
        random = new SplittableRandom(seed);
        final int nodes = model.nodes();
        oneWay = new double[nodes][nodes];
        for (int from = 0; from < nodes; from++) {
            for (int to = 0; to < nodes; to++) {
                oneWay[from][to] = ElectionModel.LOOPBACK_MS
                        + model.network().link(from + 1, to + 1).meanOneWayNs() / 1e6;
            }
        }
        timerStart = new double[nodes];
        candidacy = new double[nodes];
        votedFor = new int[nodes];
    }

    /** Crashes the leader, and returns when another member hears the next one. */
    double next() {
        final double lastHeartbeat = -model.heartbeat() * random.nextDouble();
        survivors().forEach(member -> timerStart[member] = lastHeartbeat + oneWay[leader][member]);
        for (int round = 0; round < ROUNDS_MAX; round++) {
            if (model.isRanked()) {
                voteForFirst();
            } else {
                vote();
            }
            for (final int member : survivors().toArray()) {
                final double elected = candidacy[member]
                        + majorityRoundTrip(member, voter -> votedFor[voter] == member);
                if (Double.isFinite(elected)) {
                    final double heard = elected + others(member)
                            .mapToDouble(other -> oneWay[member][other]).min().orElse(0);
                    leader = member;
                    return heard;
                }
            }
        }
        return timerStart[survivors().findFirst().orElseThrow()];
    }

    private void voteForFirst() {
        final int first = survivors().findFirst().orElseThrow();
        Arrays.fill(votedFor, first);
        candidacy[first] =
                timerStart[first] + model.timeoutMin() + majorityRoundTrip(first, voter -> true);
    }

    /** Plays one round. Each member's timer starts again when it votes, for itself or another. */
    private void vote() {
        survivors().forEach(member -> {
            candidacy[member] = timerStart[member] + model.timeoutMin()
                    + (model.timeoutMax() - model.timeoutMin()) * random.nextDouble()
                    + majorityRoundTrip(member, voter -> true);
            timerStart[member] = candidacy[member];
            votedFor[member] = member;
        });
        for (final int first : survivors().boxed()
                .sorted(Comparator.comparingDouble(member -> candidacy[member])).toList()) {
            others(first).filter(other -> votedFor[first] == first
                    && candidacy[first] + oneWay[first][other] < timerStart[other])
                    .forEach(other -> {
                        timerStart[other] = candidacy[first] + oneWay[first][other];
                        votedFor[other] = first;
                    });
        }
    }

    /** Returns the time until enough of these voters have answered; infinite if too few. */
    private double majorityRoundTrip(final int candidate, final IntPredicate voters) {
        final double[] roundTrips = others(candidate).filter(voters)
                .mapToDouble(voter -> 2 * oneWay[candidate][voter]).toArray();
        Arrays.sort(roundTrips);
        final int needed = model.nodes() / 2;
        return roundTrips.length < needed ? Double.POSITIVE_INFINITY : roundTrips[needed - 1];
    }

    private IntStream survivors() {
        return IntStream.range(0, model.nodes()).filter(member -> member != leader);
    }

    private IntStream others(final int than) {
        return survivors().filter(member -> member != than);
    }
}
