package io.quorate.studies;

import static io.quorate.benchmarks.virtual.VirtualClusterSettings.Wire;

import io.quorate.benchmarks.virtual.ElectionStatistics;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.results.election.ElectionModel;
import io.quorate.results.election.PublishedElectionTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * What was published about elections, done again by the node of today in virtual time.
 *
 * <p>The Raft paper gives its network as "a broadcast time of roughly 15 ms", disk writes included.
 * One way of {@value #ONE_WAY_MS} ms is what its own curve says: with 150 to 155 ms about 29 % of
 * elections were over in the first round. Two ways for the pre-vote and two for the vote make 10 ms
 * of the 15.
 */
public final class PaperReproductions {
    /** One way between two servers of the Raft paper. */
    public static final double ONE_WAY_MS = 2.5;

    private static final double POINTS = 100;

    private final int elections;
    private final Consumer<Row> rows;

    /**
     * One setting, and what it came to.
     *
     * @param name  the setting
     * @param found what was found
     * @param model what the thesis' formula expects on average, in milliseconds; NaN for none
     */
    public record Row(String name, ElectionStatistics found, double model) {
    }

    /** A reproduction of so many elections for each setting, told row by row. */
    public PaperReproductions(final int elections, final Consumer<Row> rows) {
        this.elections = elections;
        this.rows = rows;
    }

    /** Runs elections with these settings, and prints them as a row. */
    public ElectionStatistics row(final String name, final VirtualClusterSettings settings) {
        final ElectionStatistics found = ElectionStatistics.of(settings, elections);
        final double milli = 1e6;
        final ElectionModel model = new ElectionModel(settings.nodes(),
                settings.nodes() - 1 - settings.dead(), settings.timeoutNsMin() / milli,
                settings.timeoutNsMax() / milli, settings.heartbeatNs() / milli,
                (settings.wire().delayNsMin() + settings.wire().delayNsMax()) / 2.0 / milli, 0);
        rows.accept(new Row(name, found, model.expected()));
        return found;
    }

    private ElectionStatistics raft(final int min, final int max) {
        return row(min + "-" + max + " ms",
                VirtualClusterSettings.of(5, min, max, Wire.of(ONE_WAY_MS)));
    }

    /**
     * Reproduces the top of the Raft paper's Figure 16, where a narrow range of timeouts causes
     * split votes. Results may be better than the paper's, as pre-votes stop candidates with short
     * logs.
     */
    public List<PublishedClaim> raft16a() {
        final ElectionStatistics least = raft(150, 151);
        final ElectionStatistics little = raft(150, 155);
        final ElectionStatistics more = raft(150, 175);
        final ElectionStatistics enough = raft(150, 200);
        final ElectionStatistics usual = raft(150, 300);
        row("150-155 ms, logs of unequal length",
                VirtualClusterSettings.of(5, 150, 155, Wire.of(ONE_WAY_MS)).unequal());
        return List.of(
                new PublishedClaim("150-151 ms: median, ms (a second or more)", 1200,
                        least.median(), 600, 12_000),
                PublishedClaim.near("150-155 ms: median, ms", 287, little.median(), 0.25),
                PublishedClaim.within("150-155 ms: finished in one round, %", 29,
                        POINTS * little.firstRound(), 20),
                PublishedClaim.within("150-175 ms: finished in one round, %", 84,
                        POINTS * more.firstRound(), 15),
                PublishedClaim.within("150-200 ms: finished in one round, %", 93,
                        POINTS * enough.firstRound(), 15),
                new PublishedClaim("150-200 ms: worst, ms, within a factor of two", 513,
                        enough.max(), 256, 1026),
                PublishedClaim.near("150-300 ms: median, ms", 170, usual.median(), 0.2));
    }

    /**
     * Reproduces the bottom of Figure 16: election time scales with the timeout, until network
     * delay matters.
     */
    public List<PublishedClaim> raft16b() {
        final List<PublishedClaim> claims = new ArrayList<>();
        for (final PublishedElectionTimes published : PublishedElectionTimes.RAFT_16) {
            final int min = published.timeoutMinMs();
            if (published.timeoutMaxMs() == 2 * min) {
                final ElectionStatistics found = raft(min, 2 * min);
                published.points().stream().filter(point -> point[0] == 0.5).forEach(
                        point -> claims.add(PublishedClaim.near(min + "-" + 2 * min
                                + " ms: median, ms",
                                point[1], found.median(), 0.2)));
                if (min == 12) {
                    claims.add(PublishedClaim.near("12-24 ms: mean, ms", 35, found.mean(), 0.2));
                    claims.add(new PublishedClaim("12-24 ms: worst, ms, within a factor of two",
                            152, found.max(), 76, 304));
                }
            }
        }
        return claims;
    }

    /**
     * Reproduces section 9.2: the share of split votes by latency, for timeouts spread over 100 ms.
     */
    public List<PublishedClaim> thesisSplit() {
        final List<PublishedClaim> claims = new ArrayList<>();
        final double[][] published = {{1, 0.06}, {10, 5.2}, {20, 18.1}};
        for (final double[] pair : published) {
            final ElectionStatistics found = row("one-way delay " + pair[0] + " ms",
                    VirtualClusterSettings.of(5, 400, 500, Wire.of(pair[0])));
            claims.add(PublishedClaim.within("split in the first round with " + pair[0] + " ms, %",
                    pair[1], POINTS * (1 - found.firstRound()), Math.max(0.5, 0.25 * pair[1])));
        }
        return claims;
    }

    /**
     * Reproduces section 9.4: elections across a continent, with one failed member and with a bare
     * majority.
     */
    public List<PublishedClaim> thesisWan() {
        final VirtualClusterSettings wan = VirtualClusterSettings.of(5, 300, 600, Wire.of(30, 40));
        final ElectionStatistics one = row("one of five failed", wan);
        final ElectionStatistics two = row("two of five failed", wan.dead(1));
        final double since = 75;         // half a heartbeat: theirs counts from the last one
        final double more = 35 + 70;     // it was under way, and a pre-vote asks and hears
        return List.of(
                PublishedClaim.near(
                        "one failed: mean since the last heartbeat, ms, excluding the pre-vote",
                        475, one.mean() + since - more, 0.15),
                PublishedClaim.near("two failed: the same", 650, two.mean() + since - more, 0.2),
                PublishedClaim.near("two failed relative to one failed", 650 / 475.0,
                        (two.mean() + since - more)
                                / (one.mean() + since - more), 0.2));
    }

    /**
     * One thing that a paper says, and whether it is so here.
     *
     * @param what      the figure, in words
     * @param published what was published
     * @param ours      what was found in virtual time
     * @param low       the least that agrees
     * @param high      the most that agrees
     */
    record PublishedClaim(String what, double published, double ours, double low, double high) {
        /**
         * A claim that holds if our figure is within a relative tolerance: 0.2 is 20 % either way.
         */
        public static PublishedClaim near(final String what, final double published,
                final double ours, final double tolerance) {
            return new PublishedClaim(what, published, ours, published * (1 - tolerance),
                    published * (1 + tolerance));
        }

        /** A claim that holds if our figure is within a margin of the published one. */
        public static PublishedClaim within(final String what, final double published,
                final double ours, final double margin) {
            return new PublishedClaim(what, published, ours, published - margin,
                    published + margin);
        }

        /** Returns whether our figure is within the range accepted for the published one. */
        public boolean holds() {
            return low <= ours && ours <= high;
        }
    }
}
