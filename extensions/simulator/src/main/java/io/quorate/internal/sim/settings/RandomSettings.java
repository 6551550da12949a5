package io.quorate.internal.sim.settings;

import io.quorate.detector.Detection;
import io.quorate.detector.DetectorKind;
import io.quorate.detector.DetectorSettings;
import io.quorate.detector.ElectionSettings;
import io.quorate.node.AdmissionLimits;
import io.quorate.node.HealthLimits;
import java.util.ArrayList;
import java.util.List;

/** Draws the settings by which members judge load, their own health and their leader's. */
public final class RandomSettings {
    private static final long HEADS = 152;               // what is added to a command, and more
    private static final long BYTES_MAX = 40_000;

    private RandomSettings() {
    }

    /** Draws admission limits: none in most runs, and room for only a few commands in others. */
    public static AdmissionLimits admission(final SeededRandom random, final int longestCommand) {
        final long min = longestCommand + HEADS;
        return random.chance(0.6) ? AdmissionLimits.off()
                : new AdmissionLimits(drawLimit(random, min), drawLimit(random, min),
                        drawLimit(random, min), drawLimit(random, min), 100);
    }

    private static long drawLimit(final SeededRandom random, final long min) {
        return random.chance(0.4) ? 0 : random.logUniform(min, BYTES_MAX);
    }

    /** Draws the health limits of a run: none in some runs, tight ones in others. */
    public static HealthLimits health(final SeededRandom random,
            final RunParameters.Cluster cluster) {
        if (random.chance(0.4)) {
            return HealthLimits.off();
        }
        return new HealthLimits(drawBound(random, cluster), drawBound(random, cluster),
                drawBound(random, cluster), random.between(0, cluster.electionNsMin()),
                cluster.electionNsMin() + random.between(1, 9 * cluster.electionNsMax()),
                1 + random.below(3));
    }

    private static long drawBound(final SeededRandom random, final RunParameters.Cluster cluster) {
        return random.chance(0.2) ? 0
                : random.logUniform(cluster.heartbeatNs(), 2 * cluster.electionNsMax());
    }

    /** Draws how often members probe their disks: 0, for never, in most runs. */
    public static long probeNs(final SeededRandom random, final RunParameters.Cluster cluster) {
        return random.chance(0.75) ? 0
                : random.logUniform(cluster.heartbeatNs(), 10 * cluster.electionNsMax());
    }

    /**
     * Draws a failure detector and an election schedule. Each detector suspects a dead leader
     * within a few election timeouts, so the same liveness checks apply to all.
     */
    public static Detection detection(final SeededRandom random,
            final RunParameters.Cluster cluster) {
        return new Detection(drawDetector(random, cluster), drawElection(random, cluster));
    }

    private static DetectorSettings drawDetector(final SeededRandom random,
            final RunParameters.Cluster cluster) {
        final int retries = 1 + random.below(3);
        final long intervalNs = random.logUniform(cluster.heartbeatNs() / 2,
                2 * cluster.heartbeatNs());
        return new DetectorSettings(drawKinds(random), intervalNs,
                cluster.electionNsMin() / retries, retries, random.factor(4, 12),
                random.chance(0.5) ? cluster.heartbeatNs() : 0, 1 + random.below(4), "");
    }

    private static List<DetectorKind> drawKinds(final SeededRandom random) {
        final DetectorKind[] kinds = DetectorKind.values();
        final List<DetectorKind> drawn = new ArrayList<>();
        if (random.chance(0.2)) {
            for (final DetectorKind kind : kinds) {
                if (random.chance(0.5)) {
                    drawn.add(kind);
                }
            }
        }
        if (drawn.isEmpty()) {
            drawn.add(kinds[random.below(kinds.length)]);
        }
        return drawn;
    }

    private static ElectionSettings drawElection(final SeededRandom random,
            final RunParameters.Cluster cluster) {
        if (random.chance(0.7)) {
            return random.chance(0.6) ? ElectionSettings.RANKED : ElectionSettings.RANDOM;
        }
        return new ElectionSettings(ElectionSettings.Kind.BACK_OFF, cluster.heartbeatNs(),
                random.logUniform(1, cluster.heartbeatNs()), cluster.electionNsMax(),
                cluster.electionNsMin() / 2);
    }
}
