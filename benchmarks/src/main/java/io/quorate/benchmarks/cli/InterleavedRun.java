package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.results.Environment;
import io.quorate.results.Git;
import io.quorate.results.InterruptedRun;
import io.quorate.results.Links;
import io.quorate.results.NetworkSetup;
import io.quorate.results.RunFolder;
import io.quorate.results.RunPlan;
import io.quorate.server.BadInputException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs configurations against each other, interleaved: a fork of one, a fork of the next, and back
 * again, each recorded in a folder of its own. JMH by itself would run all forks of one before the
 * first of the next, and a machine's drift between them would look like an effect.
 */
final class InterleavedRun {
    private static final int ROUNDS_MIN = 2;

    /**
     * How much to run.
     *
     * @param forks  JVMs of each side
     * @param seed   decides the order
     * @param budget after which no further round begins, once there were two
     * @param stages what is run of each side in a round
     */
    record Plan(int forks, long seed, Duration budget, ComparisonRoundPlan stages) {
    }

    private final List<ParameterPreset> sides;
    private final List<ComparedBuild> builds;            // of each side; none if all are this one
    private final RunFolder[] folders;                   // of other builds
    private final List<List<JmhStage>> stages;
    private final Plan plan;
    private final List<String> commandLine;
    private final int[] ended;                           // stages of each side, before a --resume

    /** A run of configurations of this build, or of other builds if there is one for each side. */
    InterleavedRun(final List<ParameterPreset> sides, final List<ComparedBuild> builds,
            final Plan plan, final List<String> commandLine) {
        this.sides = sides;
        this.builds = builds;
        folders = new RunFolder[sides.size()];
        this.plan = plan;
        this.commandLine = commandLine;
        ended = new int[sides.size()];
        stages = sides.stream().map(plan.stages()::of).toList();
    }

    /** Validates all stages before anything is started, and throws if one cannot run. */
    void check() {
        for (final List<JmhStage> of : stages) {
            for (final JmhStage stage : of) {
                BenchmarkCatalogue.check(stage.chosen(),
                        stage.options(), List.of());
            }
        }
    }

    /** The parameters that a side's prepared build lacks; throws if one of them matters. */
    Set<String> lackingParams(final int side) {
        return stages.get(side).stream()
                .flatMap(stage -> builds.get(side).lackingParams(stage).stream())
                .collect(Collectors.toSet());
    }

    /** Whether a benchmark runs its members as processes, on whatever links. */
    boolean hasProcesses() {
        return TestHostLauncher.needHosts(stages.stream().flatMap(List::stream)
                .flatMap(stage -> stage.chosen().stream()).map(BenchmarkCatalogue::defaults)
                .toList());
    }

    /** Estimates how many seconds the run takes, unless its time budget ends it early. */
    int seconds() {
        return plan.forks() * stages.stream().flatMap(List::stream)
                .mapToInt(JmhStage::allSeconds).sum();
    }

    /** Runs the comparison, and returns the folder of each side, in order. */
    List<Path> run(final ProgressLine progress) {
        final List<BenchmarkRun> sessions = new ArrayList<>();
        try {
            for (int i = 0; i < sides.size(); i++) {
                sessions.add(builds.isEmpty()
                        ? new BenchmarkRun(sides.get(i).name(), commandLine, params(i)) : begin(i));
            }
            return run(sessions, progress);
        } finally {
            BenchmarkRun.closeAll(sessions);
        }
    }

    private BenchmarkRun begin(final int side) {
        final SortedMap<String, String> settings = BenchmarkCatalogue.common(params(side));
        final Set<String> lacking = lackingParams(side);
        settings.keySet().removeAll(lacking);
        if (lacking.contains(Links.KEY)) {               // it is recorded like the runs of its time
            settings.keySet().removeAll(
                    Set.of(NetworkSetup.DATAGRAM_BYTES, NetworkSetup.DRIVER_THREADING));
        }
        folders[side] = RunFolder.create(RunRecorder.results(),
                new RunPlan(sides.get(side).name(), commandLine, settings, plan.seed(),
                        JmhLauncher.flags()),
                Environment.capture(TempDataDirectory.parent(settings.getOrDefault("dir", ""))),
                builds.get(side).git());
        return new BenchmarkRun(folders[side]);
    }

    /** Finds each side's interrupted run with this command line; throws if a side has none. */
    List<InterruptedRun> interrupted() {
        final List<InterruptedRun> runs = IntStream.range(0, sides.size()).mapToObj(side ->
                InterruptedRun.newest(RunRecorder.results(), sides.get(side).name(), commandLine,
                builds.isEmpty() ? Git.ofThisBuild() : builds.get(side).git()))
                .flatMap(Optional::stream).toList();
        if (runs.size() < sides.size()) {
            throw new BadInputException("no \"quorate " + String.join(" ", commandLine)
                    + "\" was interrupted at this commit; run it without --resume");
        }
        for (int i = 0; i < ended.length; i++) {
            ended[i] = runs.get(i).forks();
        }
        return runs;
    }

    /** Resumes those interrupted runs; forks that have ended are not run again. */
    List<Path> resume(final List<InterruptedRun> runs, final ProgressLine progress) {
        final List<BenchmarkRun> sessions = new ArrayList<>();
        try {
            for (int side = 0; side < folders.length; side++) {
                folders[side] = runs.get(side).resume();
                sessions.add(new BenchmarkRun(folders[side]));
            }
            return run(sessions, progress);
        } finally {
            BenchmarkRun.closeAll(sessions);
        }
    }

    private List<Path> run(final List<BenchmarkRun> sessions, final ProgressLine progress) {
        rounds(sessions, progress);
        sessions.forEach(BenchmarkRun::seal);
        sessions.forEach(BenchmarkRun::finish);
        return sessions.stream().map(BenchmarkRun::path).toList();
    }

    /** Returns the parameters of each benchmark of each side. */
    List<SortedMap<String, List<String>>> params() {
        return IntStream.range(0, sides.size()).boxed().flatMap(side -> params(side).stream())
                .toList();
    }

    private List<SortedMap<String, List<String>>> params(final int side) {
        return stages.get(side).stream().flatMap(stage -> BenchmarkCatalogue.params(
                stage.chosen(), stage.options())
                .stream()).toList();
    }

    private void rounds(final List<BenchmarkRun> sessions, final ProgressLine progress) {
        final AbbaOrder order = new AbbaOrder(sides.size(), plan.seed());
        final long startNs = System.nanoTime();
        for (int round = 0; round < plan.forks(); round++) {
            final long usedNs = System.nanoTime() - startNs;
            final long nextNs = round == 0 ? 0 : usedNs / round;
            if (round >= ROUNDS_MIN && usedNs + nextNs > plan.budget().toNanos()) {
                break;
            }
            for (final int side : order.next()) {
                fork(side, sessions.get(side), round, progress);
            }
        }
        progress.end();
    }

    private void fork(final int side, final BenchmarkRun session, final int round,
            final ProgressLine progress) {
        final List<JmhStage> fork = stages.get(side);
        for (int i = Math.max(0, ended[side] - round * fork.size()); i < fork.size(); i++) {
            final JmhStage stage = fork.get(i);
            progress.begin(stage.title(), stage.allIterations(), stage.allSeconds(), Math.max(0,
                    seconds() / plan.forks() * (plan.forks() - round) - stage.allSeconds()));
            if (builds.isEmpty()) {
                session.run(stage.options(), progress);
            } else {
                builds.get(side).run(stage, folders[side]);
            }
            session.check();        // what failed is last, so that --resume does it again
        }
    }

    /** Returns how many stages are still to run, for the progress line. */
    int allStages() {
        return plan.forks() * stages.stream().mapToInt(List::size).sum()
                - IntStream.of(ended).sum();
    }
}
