package io.quorate.results.election;

import io.quorate.results.network.Link;
import io.quorate.results.network.Network;
import java.util.concurrent.TimeUnit;

/**
 * Predicts how often lost packets depose a healthy leader.
 *
 * <p>A lost heartbeat or answer is sent again, and holds up all that follow it. The leader steps
 * down if that makes its newest acknowledged heartbeat older than the shortest election timeout.
 * This counts for the worst link and for a leader that needs every follower it has, as with one of
 * three members down. While all members are up, the losses of several links must coincide, which is
 * far rarer.
 *
 * @param timing the settings of the members
 * @param rate   commands a second, each of which can be lost too; 0 for an idle cluster
 */
public record LossTolerance(PauseTolerance timing, Network network, int rate) {
    private static final double NANOS_PER_MILLI = 1e6;

    /** Returns an upper estimate of the needless elections in an hour. */
    public double perHour() {
        final int neededFollowers = timing.nodes() / 2;
        return neededFollowers * network.links(timing.nodes()).stream()
                .filter(link -> link.loss() > 0).mapToDouble(this::perHour).max().orElse(0);
    }

    private double perHour(final Link link) {
        final double spacingMs =
                rate == 0 ? timing.heartbeat() : Math.min(timing.heartbeat(), 1000.0 / rate);
        final int losses = lossesToDepose(link, spacingMs);
        final double exchanges = TimeUnit.HOURS.toMillis(1) / spacingMs;
        // The losses can be divided between a message and its answer in that many ways.
        return exchanges * (losses + 1) * Math.pow(link.loss(), losses);
    }

    /** Returns how many losses in a row delay an answer for too long. */
    private int lossesToDepose(final Link link, final double spacingMs) {
        final double limitMs = timing.timeoutMin() - timing.heartbeat();
        final double slackMs = limitMs - link.longestRoundTripNs() / NANOS_PER_MILLI;
        int losses = 0;
        double lateMs = 0;
        while (lateMs <= slackMs) {
            lateMs += link.repairNs(Math.round((spacingMs + lateMs) * NANOS_PER_MILLI))
                    / NANOS_PER_MILLI;
            losses++;
        }
        return losses;
    }
}
