package io.quorate.results.election;

import io.quorate.results.network.Link;
import io.quorate.results.network.Network;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Quantity;
import io.quorate.results.stats.Quantiles;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;

/**
 * Predicts the time of an election by the Raft thesis' reasoning (9.1 to 9.3), for an
 * implementation and machines without any cost: what is measured above it is ours. Times are
 * milliseconds.
 *
 * @param nodes       members, the crashed leader included.
 * @param survivors   members that are left, at least a majority.
 * @param timeoutMin  the shortest election timeout.
 * @param timeoutMax  the longest.
 * @param heartbeat   the interval of heartbeats; the crash falls anywhere in it.
 * @param latency     one way between two members.
 * @param fixed       what each election takes besides, such as writing a vote to the disk.
 * @param network     between the members. With one, {@link PairwiseElections} draws the times, and
 *                    {@code latency} is its mean.
 * @param isRanked    whether the members take turns, instead of waiting for random times.
 */
public record ElectionModel(int nodes, int survivors, double timeoutMin, double timeoutMax,
        double heartbeat, double latency, double fixed, Network network, boolean isRanked) {
    /** One way between two members of one machine. */
    public static final double LOOPBACK_MS = 0.05;

    private static final int SAMPLE = 20_000;
    private static final double SPLIT_VOTE_MAX = 0.999;
    private static final Set<String> SILENCES = Set.of("crash", "pause", "partition", "one-way");
    private static final Map<String, String> BY_SILENCE = Map.of(
            "detector", "election-timeout", "detector.link", "none");

    /** The model of the thesis itself, with one latency for all pairs. */
    public ElectionModel(final int nodes, final int survivors, final double timeoutMin,
            final double timeoutMax, final double heartbeat, final double latency,
            final double fixed) {
        this(nodes, survivors, timeoutMin, timeoutMax, heartbeat, latency, fixed, Network.NONE,
                false);
    }

    /**
     * Returns the election model for a benchmark's {@code params}; empty unless the leader's
     * failure is detected by a timeout. It is also empty if nearly all votes would split, as with
     * equal timeouts: the noise of the host decides such an election, and the model has none.
     */
    public static Optional<ElectionModel> of(final Map<String, String> params) {
        final String[] ends = params.getOrDefault(Parameters.TIMEOUT, "").split("\\.\\.", -1);
        if (ends.length != 2 || !isTimed(params)) {
            return Optional.empty();
        }
        final int nodes = Integer.parseInt(params.getOrDefault("nodes", "3"));
        return Network.of(params).map(network -> new ElectionModel(nodes, nodes - 1,
                Quantity.millis(ends[0]), Quantity.millis(ends[1]), heartbeatOf(params),
                LOOPBACK_MS + network.links(nodes).stream().mapToLong(Link::meanOneWayNs).average()
                        .orElse(0) / 1e6, 0, network, !"random".equals(params.get("election"))))
                .filter(model -> model.splitVote() < SPLIT_VOTE_MAX);
    }

    /** The milliseconds between a leader's messages: under load, each command is one. */
    public static double heartbeatOf(final Map<String, String> params) {
        final double heartbeat = Quantity.millis(params.getOrDefault(Parameters.HEARTBEAT, "0"));
        final double rate = Double.parseDouble(params.getOrDefault("rate", "0"));
        return rate > 0 ? Math.min(heartbeat, 1_000 / rate) : heartbeat;
    }

    private static boolean isTimed(final Map<String, String> params) {
        return !params.getOrDefault("cause", "crash").equals("cold-start")
                && SILENCES.contains(params.getOrDefault("fault", "crash"))
                && !"back-off".equals(params.get("election"))
                && BY_SILENCE.entrySet().stream().allMatch(one ->
                        params.getOrDefault(one.getKey(), one.getValue()).equals(one.getValue()));
    }

    /** Returns quantile {@code q} of many election times drawn from the model with a fixed seed. */
    public double quantile(final double q) {
        return Quantiles.of(sample()).exact(q);
    }

    /** Draws many election times from the model with a fixed seed, in ascending order. */
    public double[] sample() {
        return sample(SAMPLE, 42);
    }

    /**
     * The probability of a split vote: too many others become candidates before the first one's
     * request reaches them.
     */
    public double splitVote() {
        if (isRanked) {
            return 0;
        }
        final double reached = timeoutMax > timeoutMin
                ? Math.min(1, latency / (timeoutMax - timeoutMin)) : 1;
        double split = 0;
        for (int k = tooMany(); k <= survivors; k++) {
            split += choose(survivors, k) * Math.pow(reached, k)
                    * Math.pow(1 - reached, survivors - k);
        }
        return Math.min(1, split);
    }

    /**
     * Returns the smallest number of rival candidates that keeps the first candidate from winning a
     * majority.
     */
    private int tooMany() {
        return survivors - nodes / 2;
    }

    private static double choose(final int n, final int k) {
        double ways = 1;
        for (int i = 1; i <= k; i++) {
            ways = ways * (n - k + i) / i;
        }
        return ways;
    }

    /** The expected time from the crash until the new leader's first message. */
    public double expected() {
        if (isRanked || !network.isNone()) {
            return Arrays.stream(sample()).average().orElseThrow();
        }
        final double round = timeoutMin + (timeoutMax - timeoutMin) / (survivors + 1) + latency;
        return round / (1 - splitVote()) + latency + fixed - heartbeat / 2;
    }

    /** Draws the times of that many elections from the model, in ascending order. */
    public double[] sample(final int elections, final long seed) {
        if (isRanked || !network.isNone()) {
            return DoubleStream.generate(new PairwiseElections(this, seed)::next).limit(elections)
                    .sorted().toArray();
        }
        final SplittableRandom random = new SplittableRandom(seed);
        final double[] times = new double[elections];
        final double[] timeouts = new double[survivors];
        for (int i = 0; i < elections; i++) {
            double time = latency + fixed - heartbeat * random.nextDouble();
            boolean isSplit;
            int rounds = 0;
            do {
                for (int s = 0; s < survivors; s++) {
                    timeouts[s] = timeoutMin + (timeoutMax - timeoutMin) * random.nextDouble();
                }
                Arrays.sort(timeouts);
                time += timeouts[0] + latency;
                // the first needs a majority of all; the others vote for themselves
                isSplit = timeouts[Math.min(survivors - 1, tooMany())] < timeouts[0] + latency;
            } while (isSplit && ++rounds < 10_000);
            times[i] = Math.max(0, time);
        }
        Arrays.sort(times);
        return times;
    }
}
