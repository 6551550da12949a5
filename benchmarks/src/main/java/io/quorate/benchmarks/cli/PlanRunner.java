package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.ForkSeed;
import io.quorate.benchmarks.cli.MeasurementPlan.Turn;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.ResultsException;
import io.quorate.results.run.ForkLedger;
import io.quorate.results.run.InterruptedRun;
import io.quorate.results.run.JmhJson;
import io.quorate.results.run.PendingFork;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunJournal;
import io.quorate.results.view.Figures;
import io.quorate.server.cli.BadInputException;
import java.io.Closeable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Runs the forks of a {@link MeasurementPlan} in its order, gives each a seed of its own, and
 * records them. Each fork has a result file of its own and a line in a {@link ForkLedger}, so an
 * interrupted or an edited plan can go on without repeating any.
 */
public final class PlanRunner implements AutoCloseable {
    private static final int ROUNDS_MIN = 2;
    private static final long OVERDUE_FACTOR = 5;
    private static final long STUCK_FACTOR = 10;
    private static final TimeValue STUCK_AFTER = TimeValue.minutes(10);

    private final MeasurementPlan plan;
    private final List<Turn> turns;
    private final List<RunRecorder> recorders = new ArrayList<>();
    private final Map<BenchmarkParams, List<BenchmarkResult>> results = new LinkedHashMap<>();
    private double plannedSeconds;                       // of the forks that this runner has run
    private double usedSeconds;
    private Closeable lock;                              // null until the machine is taken
    private List<ForkLedger.Fork> earlierForks = List.of();      // whose numbers are taken

    private PlanRunner(final MeasurementPlan plan) {
        this.plan = plan;
        turns = plan.turns();
    }

    /**
     * Creates the plan's folders, or reopens those of its newest interrupted run.
     *
     * @throws BadInputException if there is nothing to resume
     */
    public static PlanRunner open(final MeasurementPlan plan, final boolean isResumed) {
        final PlanRunner runner = new PlanRunner(plan);
        try {
            if (isResumed) {
                runner.resume();
            } else {
                runner.lock = MachineLock.ofRun();
                plan.sides().forEach(runner::begin);
            }
            return runner;
        } catch (final RuntimeException e) {
            runner.close();
            throw e;
        }
    }

    /** Opens the run of a plan's file, which has one side: the newest earlier one, or a new one. */
    static PlanRunner open(final MeasurementPlan plan, final String text,
            final PlanHistory earlier) {
        final boolean isResumed = earlier.canResume(plan.commandLine());
        final PlanRunner runner = open(plan, isResumed);
        try {
            final Path folder = runner.folders().getFirst();
            AtomicFileWriter.replace(folder.resolve(RunFolder.PLAN), text);
            earlier.side().view().write(folder);
            runner.earlierForks = earlier.forks();
            if (!isResumed) {
                earlier.handOver(folder);
            }
            return runner;
        } catch (final RuntimeException e) {
            runner.close();
            throw e;
        }
    }

    private void begin(final MeasurementPlan.Side side) {
        final RunFolder folder = side.starter().newFolder(plan, side);
        recorders.add(new RunRecorder(folder));
        new RunJournal(side.caseIds(), CodeChecksum.of(side.starter().code()), plan.notes(),
                List.of()).write(folder.path());
        side.view().write(folder.path());
    }

    private void resume() {
        final List<InterruptedRun> runs = plan.sides().stream().map(side -> RunRecorder
                .interrupted(side.name(), plan.commandLine(), side.starter().git())).toList();
        lock = MachineLock.ofRun();                      // they may still be under way
        for (int side = 0; side < runs.size(); side++) {
            plan.sides().get(side).starter().requireResumable(runs.get(side));
            requireSameCases(plan.sides().get(side), runs.get(side).path());
            requireSameCode(plan.sides().get(side), runs.get(side).path());
        }
        runs.forEach(run -> new ForkProcesses(run.path()).kill());
        runs.forEach(run -> recorders.add(new RunRecorder(run.resume())));
    }

    private static void requireSameCases(final MeasurementPlan.Side side, final Path run) {
        if (!RunJournal.read(run).cases().equals(side.caseIds())) {
            throw new BadInputException(run + " was started with different parameters, which its"
                    + " journal.json lists; undo the change to your settings, or run without"
                    + " --resume");
        }
    }

    /** Returns whether new forks would run the code with which that run began. */
    static boolean hasSameCode(final MeasurementPlan.Side side, final Path run) {
        final RunJournal journal = RunJournal.read(run);
        return CodeChecksum.of(side.starter().code()).equals(journal.code()) && side.cases()
                .stream().filter(each -> journal.codeOfCases().containsKey(each.id()))
                .allMatch(each -> CodeChecksum.of(side.starter().codeOf(each))
                        .equals(journal.codeOfCases().get(each.id())));
    }

    private static void requireSameCode(final MeasurementPlan.Side side, final Path run) {
        if (!hasSameCode(side, run)) {
            throw new BadInputException(run + " was started with different code, a different JDK or"
                    + " different JVM flags in the environment, so its results cannot be combined"
                    + " with new ones; undo the change, or start a new run");
        }
    }

    /** Returns how many forks are still to run. */
    public int forksLeft() {
        return left().size();
    }

    private List<Turn> left() {
        final List<List<ForkLedger.Fork>> done =
                folders().stream().map(run -> ForkLedger.read(run).forks()).toList();
        return turns.stream().filter(turn -> done.get(turn.side()).stream()
                .filter(turn.of()::isMeasuredBy).count() <= turn.round()).toList();
    }

    /**
     * Runs the forks that are left.
     *
     * @throws IllegalStateException at the first that fails; the folders stay incomplete
     */
    public void measure(final OutputFormat output) {
        runAll(output, (turn, failure) -> {
            throw new IllegalStateException(turn.of().title() + " has failed; "
                    + folder(turn).path() + " stays INCOMPLETE"
                    + (failure.isViolation()
                            ? " permanently, because a safety check failed: " + failure.getMessage()
                            : RunRecorder.resumeHint(plan.commandLine()))
                    + failure.output());
        });
    }

    /**
     * Runs the forks that are left, and goes on with the other cases if one fails.
     *
     * @param onFailure is told each case that fails, and why; that case gets no further forks
     */
    public void measure(final OutputFormat output,
            final BiConsumer<BenchmarkCase, String> onFailure) {
        runAll(output, (turn, failure) -> onFailure.accept(turn.of(), failure.getMessage()));
    }

    private void runAll(final OutputFormat output,
            final BiConsumer<Turn, ForkStarter.Failure> onFailure) {
        final List<Turn> left = new ArrayList<>(left());
        final int earlier = turns.size() - left.size();
        try {
            while (!left.isEmpty() && !isOverBudget(left.get(0))) {
                final Turn turn = left.remove(0);
                announce(turn, left, output);
                earlierViolation(turn).or(() -> run(turn, output)).ifPresent(failure -> {
                    onFailure.accept(turn, failure);
                    left.removeIf(later -> later.of().equals(turn.of()));
                });
            }
        } finally {
            if (earlier > 0) {
                output.println("# JMH's table lacks the forks that were measured earlier ("
                        + earlier + "); the summary below it includes them");
            }
            output.endRun(results.entrySet().stream()
                    .map(each -> new RunResult(each.getKey(), each.getValue())).toList());
        }
    }

    /** A case that has broken a safety check stays failed, however often the run is resumed. */
    private Optional<ForkStarter.Failure> earlierViolation(final Turn turn) {
        return RunJournal.read(folder(turn).path()).failures().stream()
                .filter(fork -> fork.violation() && fork.of().equals(turn.of().id())).findFirst()
                .map(fork -> new ForkStarter.Failure(fork.reason(), "", true));
    }

    /** Returns whether a fork would begin a round that ends after the budget. */
    private boolean isOverBudget(final Turn next) {
        return next.round() >= ROUNDS_MIN && turns.get(next.number() - 2).round() < next.round()
                && usedSeconds + seconds(turns.stream()
                        .filter(turn -> turn.round() == next.round()).toList())
                        > plan.budget().toMillis() / 1e3;
    }

    /** Estimates the time of these forks, by how the estimates have turned out so far. */
    private int seconds(final List<Turn> forks) {
        final double pace = plannedSeconds == 0 ? 1 : usedSeconds / plannedSeconds;
        return (int) Math.ceil(
                pace * forks.stream().mapToDouble(fork -> fork.of().seconds()).sum());
    }

    private void announce(final Turn turn, final List<Turn> later, final OutputFormat output) {
        final int seconds = seconds(List.of(turn));
        if (output instanceof ProgressLine progress) {
            progress.begin(turn.of().title(), turn.of().iterations(), seconds, seconds(later));
        } else {
            output.println("# Fork " + turn.number() + " of " + turns.size() + ", about "
                    + (seconds + seconds(later)) + " s left");
        }
    }

    private Optional<ForkStarter.Failure> run(final Turn turn, final OutputFormat output) {
        final ForkStarter starter = plan.sides().get(turn.side()).starter();
        final RunFolder folder = folder(turn);
        requireSameCode(plan.sides().get(turn.side()), folder.path());
        final long startNs = System.nanoTime();
        final List<String> flags = new ArrayList<>(folder.jvmArgs());
        final int number = Stream.concat(earlierForks.stream(),
                ForkLedger.read(folder.path()).forks().stream())
                .mapToInt(fork -> fork.number() + 1).reduce(turn.number(), Math::max);
        flags.add("-D" + ForkSeed.PROPERTY + "=" + number);
        final Path file = folder.jmhFile(number);
        final long beganMs = System.currentTimeMillis();
        final PendingFork pending = PendingFork.begin(folder.path(), file);
        final CompletableFuture<?> overdue = new ForkProcesses(folder.path()).reportAfter(
                Duration.ofMinutes(1).plusSeconds(OVERDUE_FACTOR * seconds(List.of(turn))),
                text -> System.err.println("\nquorate: " + text));
        final CompletableFuture<?> stuck = new ForkProcesses(folder.path()).killAfter(limit(turn));
        try (pending) {
            final Collection<RunResult> measured = whenJmhIsFree(() -> {
                if (turn.round() == 0) {
                    starter.warmUp(turn.of(), output);
                }
                return starter.run(turn.of(), flags, file, output);
            });
            requireWhole(file, folder);
            JmhJson.replaceParams(file, (_, _) -> turn.of().params());
            if (!starter.codeOf(turn.of()).isEmpty()) {
                RunJournal.read(folder.path())
                        .withCode(turn.of().id(), CodeChecksum.of(starter.codeOf(turn.of())))
                        .write(folder.path());
            }
            ForkLedger.add(folder.path(), new ForkLedger.Fork(turn.of().benchmark().getUsername(),
                    turn.of().params(), turn.of().method(), number,
                    ForkLedger.sitting(folder.path(), earlierForks), beganMs,
                    System.currentTimeMillis()));
            pending.keep();
            measured.forEach(result -> results
                    .computeIfAbsent(result.getParams(), params -> new ArrayList<>())
                    .addAll(result.getBenchmarkResults()));
        } catch (final ForkStarter.Failure ofFork) {
            final ForkStarter.Failure failure = !stuck.isDone() ? ofFork : stuck(turn, ofFork);
            recorders.get(turn.side()).awaitExitIfInterrupted();
            RunJournal.read(folder.path()).with(new RunJournal.FailedFork(turn.of().id(),
                    turn.of().title(), failure.getMessage(), failure.isViolation()))
                    .write(folder.path());
            pending.noteFailure(turn.of().title() + " has failed" + (failure.output().isEmpty()
                    ? ": " + failure.getMessage() : failure.output()));
            return Optional.of(failure);
        } finally {
            overdue.cancel(false);
            stuck.cancel(false);
        }
        plannedSeconds += turn.of().seconds();
        usedSeconds += (System.nanoTime() - startNs) / 1e9;
        return Optional.empty();
    }

    /** Ten times the estimate, and JMH's {@code -to} for each iteration or else ten minutes. */
    private static Duration limit(final Turn turn) {
        final var typed = turn.of().options().getTimeout();
        return Duration.ofMillis(typed.orElse(STUCK_AFTER).convertTo(TimeUnit.MILLISECONDS))
                .multipliedBy(typed.hasValue() ? turn.of().iterations() : 1)
                .plusSeconds(STUCK_FACTOR * (long) turn.of().seconds());
    }

    private static ForkStarter.Failure stuck(final Turn turn, final ForkStarter.Failure ofFork) {
        final String reason = "the fork was stuck, and was ended after " + limit(turn).toSeconds()
                + " s; if an iteration needs that long, allow it with run's -to";
        return new ForkStarter.Failure(reason, reason, ofFork.isViolation());
    }

    /** A JMH that is not ours may take its lock between two forks. This run then waits for it. */
    private static <T> T whenJmhIsFree(final Supplier<T> fork) {
        while (true) {
            try {
                return fork.get();
            } catch (final IllegalStateException e) {
                if (!String.valueOf(e.getMessage()).contains(MachineLock.TAKEN)) {
                    throw e;
                }
                System.err.println("\nquorate: " + MachineLock.TAKEN + "; waiting for its end");
                MachineLock.awaitJmh();
            }
        }
    }

    private void requireWhole(final Path result, final RunFolder folder) {
        if (!JmhJson.isWhole(result)) {
            throw new ResultsException(result + " is incomplete, because JMH could not write it;"
                    + " check that the disk has free space; " + folder.path() + " stays INCOMPLETE"
                    + RunRecorder.resumeHint(plan.commandLine()));
        }
    }

    private RunFolder folder(final Turn turn) {
        return recorders.get(turn.side()).folder();
    }

    /** Returns what the forks of each side have observed so far. */
    public List<RecordedRun> soFar() {
        return recorders.stream().map(each -> each.folder().soFar()).toList();
    }

    /** Returns the folder of each side. */
    public List<Path> folders() {
        return recorders.stream().map(recorder -> recorder.folder().path()).toList();
    }

    /** Completes the folders and returns them. A full disk leaves all of them incomplete. */
    public List<Path> finish() {
        recorders.forEach(recorder -> recorder.folder().seal());
        recorders.forEach(recorder -> recorder.folder().finish());
        folders().forEach(run -> Figures.writeCsv(RecordedRun.open(run)));
        return folders();
    }

    /** Ends the recording, and deletes the folders if nothing was measured in any of them. */
    @Override
    public void close() {
        CloseHelper.quietClose(lock);
        final boolean isNothing =
                recorders.stream().allMatch(recorder -> recorder.folder().isEmpty());
        for (final RunRecorder recorder : recorders) {
            recorder.close();
            if (isNothing) {
                recorder.folder().discardIfEmpty();
            }
        }
    }
}
