/**
 * Internal: the record of a benchmark run, its statistics, and the comparison of two. For the suite
 * and its command line, not for programs that embed a node.
 *
 * <p>This package has the file formats that the others share. Each of those uses only the ones
 * before it: {@code stats}, {@code host}, {@code run}, {@code election}, {@code compare},
 * {@code page}.
 * <pre>
 *   command line    RunFolder ---- run.json, env.json, jmh/, SHA256SUMS
 *                       |
 *   forked JVMs     RunPart ------ parts/: Trial, histograms  --finish()-->  trials.csv, hist/
 *                       :
 *   afterwards      RecordedRun -- Series (from JmhJson, TrialsCsvFile) of Observations
 *                       |
 *                   Comparison --- ForkEstimate, Verdict  -->  ComparisonTable (TextTable)
 * </pre>
 * A folder that cannot be used is a {@link io.quorate.results.ResultsException}: one sentence that
 * names the file and the remedy. docs/reference/parameters-and-run-files.md#the-files-of-a-run
 * documents every file and column.
 */
package io.quorate.results;
