package io.quorate.peers;

import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.results.Links;
import io.quorate.results.Measure;
import io.quorate.results.RunPart;
import io.quorate.results.Trial;
import java.io.PrintStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A JVM that measures one peer, so that no other's threads, heap or libraries are in the way. It
 * tells what it found as lines that begin with {@value #MARK}; all else on its output is a peer's
 * own talk.
 */
final class MeasurementForkMain {
    static final String MARK = "@quorate ";
    static final String COMMITS = "commits ";
    static final String FAILOVER = "failover ";
    static final String OTHERS = "others ";
    static final String IDLE = "idle ";
    static final String ERROR = "error ";

    private final PeerKind kind;
    private final ForkPlan plan;
    private final PrintStream out;

    private MeasurementForkMain(final PeerKind kind, final ForkPlan plan, final PrintStream out) {
        this.kind = kind;
        this.plan = plan;
        this.out = out;
    }

    /**
     * Measures the system {@code arguments[0]} by the plan in the other arguments. Exits with 1
     * after an error.
     */
    public static void main(final String[] arguments) {
        final List<String> words = List.of(arguments);
        final MeasurementForkMain fork = new MeasurementForkMain(kind(words.get(0)),
                ForkPlan.of(words.subList(1, words.size())), System.out);
        int exitCode = 0;
        try (RunPart part = RunPart.ofThisJvm()) {
            for (final List<Integer> payloads : fork.plan.payloadsByCluster(fork.kind)) {
                for (final String layout : fork.kind.layouts()) {
                    exitCode |= fork.guarded(COMMITS + layout + " ",
                            () -> fork.commits(payloads, layout, part));
                }
            }
            for (final ElectionTimingPreset setting : ElectionTimingPreset.values()) {
                exitCode |= fork.guarded(FAILOVER + setting.label() + " ",
                        () -> fork.failovers(setting, part));
            }
        }
        System.exit(exitCode);      // whatever threads a peer has left behind
    }

    private static PeerKind kind(final String name) {
        return Stream.of(List.of(PeerKind.values()), PeerKind.QUORATE_VARIANTS, PeerKind.GROUPED)
                .flatMap(List::stream)
                .filter(kind -> kind.label().equals(name)).findFirst()
                .orElseGet(() -> UserSuppliedPeers.ofThisJvm(name));
    }

    /**
     * Runs a measurement and returns 0. On failure, reports the error and returns 1, so that the
     * next measurement can run.
     */
    private int guarded(final String what, final Runnable measurement) {
        try {
            measurement.run();
            return 0;
        } catch (final RuntimeException | Error e) {
            tell(ERROR + what + sentence(e));
            e.printStackTrace(out);
            return 1;
        }
    }

    private static String sentence(final Throwable failure) {
        final String message = failure.getMessage();
        return message == null || failure instanceof Error ? failure.toString()
                : message.lines().findFirst().orElse("");
    }

    private void tell(final String what) {
        out.println(MARK + what);
        out.flush();
    }

    /** Measures all payload lengths and windows on one cluster, one after another. */
    private void commits(final List<Integer> payloads, final String layout, final RunPart part) {
        try (TempDataDirectory directory = TempDataDirectory.in(TempDataDirectory.parent(""),
                "peer")) {
            final PeerConfig config = PeerConfig.ofLoad(plan.durability(),
                    Collections.max(payloads), Collections.max(plan.windows()), directory.path())
                    .on(plan.links(kind));
            try (Peer peer = kind.start(config, layout)) {
                final CommitRun run =
                        new CommitRun(peer, kind, layout, config, plan, part);
                run.warmUp(payloads);
                for (final int payload : payloads) {
                    double bestPerSecond = 0;
                    for (final int window : plan.windows()) {
                        final CommitMeasurement commits = run.measure(payload, window);
                        tell(OTHERS + run.othersShare());
                        tell(COMMITS + commits.words());
                        bestPerSecond = Math.max(bestPerSecond, commits.perSecond());
                    }
                    run.measureRates(payload, bestPerSecond);
                }
                run.verify();
                if (kind.isOfGroups()) {
                    tell(IDLE + layout + " " + run.idleShare());
                }
            }
        }
    }

    private void failovers(final ElectionTimingPreset setting, final RunPart part) {
        if (plan.trials() == 0) {
            return;
        }
        try (TempDataDirectory directory = TempDataDirectory.in(TempDataDirectory.parent(""),
                "peer")) {
            final PeerConfig config =
                    PeerConfig.ofFailover(plan.durability(), setting.timing(kind),
                            directory.path()).on(plan.links(kind));
            try (Peer peer = kind.start(config)) {
                final FailoverRun run = new FailoverRun(peer, config, plan.seed());
                for (int trial = 0; trial < plan.trials(); trial++) {
                    final long ns = run.trial();
                    record(part, setting, config, trial, ns);
                    tell(FAILOVER + setting.label() + " " + ns);
                }
            }
        }
    }

    private void record(final RunPart part, final ElectionTimingPreset setting,
            final PeerConfig config, final int trial, final long ns) {
        part.record(Trial.of("io.quorate.peers.Failover", Map.of("peer", kind.label(),
                "durability", config.durability().label(), "setting", setting.label(),
                Links.KEY, config.links().label(),
                "heartbeatMs", Integer.toString(config.heartbeatMs()),
                "electionTimeoutMs", Integer.toString(config.electionTimeoutMs())),
                trial, plan.seed()).with(Measure.FAILOVER_NS, ns));
    }
}
