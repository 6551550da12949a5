package io.quorate.studies;

import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.virtual.ElectionStatistics;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.benchmarks.virtual.VirtualClusterSettings.Wire;
import io.quorate.benchmarks.virtual.VirtualElectionRunner;
import io.quorate.detector.Detection;
import io.quorate.detector.DetectorSettings;
import io.quorate.detector.ElectionSettings;
import io.quorate.results.TextTable;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Compares ranked with random elections on whole clusters in virtual time: how soon each replaces a
 * leader, and what that costs in needless elections.
 *
 * @param elections how many are timed for each cell
 * @param hours     for how long a live leader is watched for each cell
 * @param progress  is told what is measured next
 */
record ElectionModeComparison(int elections, int hours, long seed, Consumer<String> progress) {
    private static final int HEARTBEAT_MS = 50;
    private static final int USUAL_TIMEOUT_MS = 500;
    private static final int STEP_MS = 10;
    private static final double DELAY_MS = 0.05;
    private static final double PAUSES_PER_SECOND = 0.05;
    /** From 50 ms to 2 s, with as many in each doubling. */
    private static final long[] PAUSES_NS = IntStream.rangeClosed(0, 1000)
            .mapToLong(step -> (long) (50e6 * Math.pow(40, step / 1000.0))).toArray();

    /** What deposes a healthy leader. */
    @SuppressWarnings("ArrayRecordComponent")          // never compared or changed
    private record Disturbance(String label, double loss, long[] pausesNs, int... timeoutsMs) {
    }

    /** Returns the times of both modes at the default timeouts. */
    TextTable speed() {
        final TextTable table = new TextTable().left("network").right("loss").right("members")
                .right("random p50").right("p99").right("ranked p50").right("p99");
        for (final String network : List.of("one-rack", "three-regions")) {
            for (final int percent : List.of(0, 1)) {
                progress.accept("electing: " + network + ", " + percent + " % loss");
                for (final int nodes : List.of(3, 5, 7)) {
                    final ElectionStatistics random =
                            times(ElectionSettings.RANDOM, network, percent, nodes);
                    final ElectionStatistics ranked =
                            times(ElectionSettings.RANKED, network, percent, nodes);
                    table.row(network, percent + " %", nodes, whole(random.median()),
                            whole(random.p99()), whole(ranked.median()), whole(ranked.p99()));
                }
            }
        }
        return table;
    }

    ElectionStatistics times(final ElectionSettings mode, final String network,
            final int lossPercent, final int nodes) {
        return ElectionStatistics.of(cluster(mode, nodes, USUAL_TIMEOUT_MS, Wire.of(DELAY_MS)
                .over(NetworkFiles.find(network)).losing(lossPercent / 100.0)), elections);
    }

    /**
     * Returns the needless elections of three members in both modes. Where ranked has more, further
     * rows raise its timeout until it has no more than random.
     */
    TextTable price() {
        final TextTable table = new TextTable().left("disturbance").left("election")
                .right("timeout").right("needless / h").right("p50").right("p99");
        for (final Disturbance by : List.of(new Disturbance("pauses", 0, PAUSES_NS, 150, 500),
                new Disturbance("20 % loss", 0.2, new long[] {1}, 225),
                new Disturbance("30 % loss", 0.3, new long[] {1}, 325))) {
            progress.accept("watching: " + by.label);
            for (final int timeoutMs : by.timeoutsMs) {
                final int ofRandom = needless(ElectionSettings.RANDOM, by, timeoutMs);
                addRow(table, ElectionSettings.RANDOM, by, timeoutMs, ofRandom);
                int ofRanked = Integer.MAX_VALUE;
                for (int ms = timeoutMs; ofRanked > ofRandom; ms += STEP_MS) {
                    ofRanked = needless(ElectionSettings.RANKED, by, ms);
                    if (ms == timeoutMs || ofRanked <= ofRandom) {
                        addRow(table, ElectionSettings.RANKED, by, ms, ofRanked);
                    }
                }
            }
        }
        return table;
    }

    private int needless(final ElectionSettings mode, final Disturbance by, final int timeoutMs) {
        return new VirtualElectionRunner(cluster(mode, by, timeoutMs))
                .falseElections(by.pausesNs, PAUSES_PER_SECOND, hours * 3600);
    }

    private void addRow(final TextTable table, final ElectionSettings mode, final Disturbance by,
            final int timeoutMs, final int needless) {
        final ElectionStatistics times =
                ElectionStatistics.of(cluster(mode, by, timeoutMs), elections);
        table.row(by.label, mode.kind().label(), timeoutMs, whole(needless / (double) hours),
                whole(times.median()), whole(times.p99()));
    }

    private VirtualClusterSettings cluster(final ElectionSettings mode, final Disturbance by,
            final int timeoutMs) {
        return cluster(mode, 3, timeoutMs,
                Wire.of(DELAY_MS).over(NetworkFiles.find("one-rack")).losing(by.loss));
    }

    private VirtualClusterSettings cluster(final ElectionSettings mode, final int nodes,
            final int timeoutMs, final Wire wire) {
        return VirtualClusterSettings.of(nodes, timeoutMs, 2 * timeoutMs, wire)
                .heartbeatMs(HEARTBEAT_MS).seed(seed)
                .detection(new Detection(DetectorSettings.ELECTION_TIMEOUT, mode));
    }

    private static String whole(final double figure) {
        return String.format(Locale.ROOT, "%.0f", figure);
    }
}
