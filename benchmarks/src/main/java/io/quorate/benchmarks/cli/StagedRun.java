package io.quorate.benchmarks.cli;

import java.nio.file.Path;
import java.util.List;
import org.openjdk.jmh.runner.options.Options;

/** Runs stages one after another into one folder, with a line of progress. */
record StagedRun(List<JmhStage> stages) {
    /** Estimates how many seconds all stages take. */
    int seconds() {
        return stages.stream().mapToInt(JmhStage::allSeconds).sum();
    }

    /**
     * Runs or resumes the stages, and returns the finished folder.
     *
     * @param words     the command line
     * @param isResumed whether to continue an interrupted run of that command line
     */
    Path record(final String name, final List<String> words, final boolean isResumed) {
        try (BenchmarkRun run = isResumed ? BenchmarkRun.resume(name, words)
                : new BenchmarkRun(name, words, stages.stream().flatMap(stage ->
                        BenchmarkCatalogue.params(stage.chosen(), stage.options()).stream())
                        .toList())) {
            run(run);
            run.finish();
            return run.path();
        }
    }

    private void run(final BenchmarkRun run) {
        final ProgressLine progress = ProgressLine.of(stages.size());
        int left = seconds();
        int ended = run.ended();
        for (final JmhStage stage : stages) {
            left -= stage.allSeconds();
            progress.begin(stage.title(), stage.allIterations(), stage.allSeconds(), left);
            for (final Options fork : ForkSchedule.of(stage.options(), stage.chosen())) {
                if (ended > 0) {
                    ended--;
                } else {
                    run.run(fork, progress);
                    run.check();
                }
            }
        }
        progress.end();
    }
}
