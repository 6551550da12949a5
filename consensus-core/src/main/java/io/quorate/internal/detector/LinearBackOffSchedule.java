package io.quorate.internal.detector;

import io.quorate.detector.ElectionSettings;
import java.util.SplittableRandom;

/**
 * Elasticsearch's schedule of elections: a member waits for a random part of a limit, which grows
 * with every election that has no result.
 * <pre>
 *   limit of election n  =  min(max, initial + n x back-off)
 * </pre>
 * The limit is reset only when a leader is established. Elasticsearch resets it when an election is
 * won: leaders that win but can't commit can then depose each other for ever (elasticsearch#97909).
 */
final class LinearBackOffSchedule implements ElectionSchedule {
    private final ElectionSettings settings;
    private final SplittableRandom random;
    private long rounds;                                 // elections since a leader was established

    LinearBackOffSchedule(final ElectionSettings settings, final SplittableRandom random) {
        this.settings = settings;
        this.random = random;
    }

    @Override
    public long standDelayNs() {
        final long limitNs = settings.initialNs() + rounds * settings.backOffNs();
        return 1 + random.nextLong(Math.min(settings.maxNs(), limitNs));
    }

    @Override
    public long roundNs() {
        return settings.durationNs() + standDelayNs();
    }

    @Override
    public void stood() {
        if (settings.initialNs() + rounds * settings.backOffNs() < settings.maxNs()) {
            rounds++;
        }
    }

    @Override
    public void established() {
        rounds = 0;
    }
}
