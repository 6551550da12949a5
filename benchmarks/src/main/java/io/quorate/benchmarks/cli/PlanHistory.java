package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.process.SshHosts;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.host.Environment;
import io.quorate.results.run.ForkLedger;
import io.quorate.results.run.InterruptedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunInfo;
import io.quorate.results.run.RunJournal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The runs of a plan whose forks still count: those of its name, on this machine and with this
 * code, back to the last one that was {@code --fresh}. No two of their forks have the same number.
 *
 * @param runs from the newest to the oldest
 */
record PlanHistory(MeasurementPlan.Side side, List<InterruptedRun> runs) {
    private static final String FRESH = "fresh";

    static PlanHistory of(final MeasurementPlan.Side side, final boolean isFresh) {
        final Environment here = Environment.capture(RunRecorder.results());
        final List<InterruptedRun> runs = new ArrayList<>();
        for (final InterruptedRun run : isFresh ? List.<InterruptedRun>of()
                : InterruptedRun.named(RunRecorder.results(), side.name()).toList()) {
            if (fits(side, run.path(), here)) {
                runs.add(run);
                if (Files.exists(run.path().resolve(FRESH))) {
                    break;
                }
            }
        }
        return new PlanHistory(side, runs);
    }

    private static boolean fits(final MeasurementPlan.Side side, final Path run,
            final Environment here) {
        final Environment there = Environment.read(run);
        return Files.exists(run.resolve(RunFolder.PLAN)) && PlanRunner.hasSameCode(side, run)
                && there.fact("host", "name").equals(here.fact("host", "name"))
                && there.processorDifferences(here).isEmpty()
                && Environment.hostDifferences(there.hosts(), SshHosts.givenFacts()).isEmpty();
    }

    /** Returns all their forks, in the order in which they ran. */
    List<ForkLedger.Fork> forks() {
        return runs.stream().flatMap(run -> ForkLedger.read(run.path()).forks().stream())
                .distinct().sorted(Comparator.comparingInt(ForkLedger.Fork::number)).toList();
    }

    /** Returns the forks that count for the plan's cases, in that order. */
    List<ForkLedger.Fork> wanted() {
        final List<ForkLedger.Fork> forks = forks();
        return side.cases().stream()
                .flatMap(each -> forks.stream().filter(each::isMeasuredBy).limit(each.forks()))
                .sorted(Comparator.comparingInt(ForkLedger.Fork::number)).toList();
    }

    /** Whether the newest run was interrupted, and is the very run that is now asked for. */
    boolean canResume(final List<String> commandLine) {
        return runs.stream().limit(1).anyMatch(run -> !run.isFinished()
                && RunInfo.read(run.path()).commandLine().equals(commandLine)
                && RunInfo.read(run.path()).git().equals(side.starter().git())
                && RunJournal.read(run.path()).cases().equals(side.caseIds())
                && Set.copyOf(wanted()).equals(Set.copyOf(ForkLedger.read(run.path()).forks())));
    }

    /** Copies the wanted forks, and the failures of the same cases, into a new run. */
    void handOver(final Path folder) {
        if (runs.isEmpty()) {
            AtomicFileWriter.replace(folder.resolve(FRESH), "");
            return;
        }
        final List<ForkLedger.Fork> missing = new ArrayList<>(wanted());
        for (final InterruptedRun run : runs) {
            new ForkProcesses(run.path()).kill();
            final List<ForkLedger.Fork> there = ForkLedger.read(run.path()).forks().stream()
                    .filter(missing::contains).toList();
            ForkLedger.takeOver(run.path(), there, folder);
            missing.removeAll(there);
        }
        final List<RunJournal> before =
                runs.stream().map(run -> RunJournal.read(run.path())).toList();
        final RunJournal now = RunJournal.read(folder);
        final Map<String, String> code = new TreeMap<>();
        before.forEach(journal -> code.putAll(journal.codeOfCases()));
        new RunJournal(now.cases(), now.code(), now.notes(), before.stream()
                .flatMap(journal -> journal.failures().stream()).distinct()
                .filter(fork -> now.cases().contains(fork.of())).toList(), code).write(folder);
    }
}
