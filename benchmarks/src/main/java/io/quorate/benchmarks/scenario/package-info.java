/**
 * Runs a scenario file: injects its faults into a cluster and checks what it expects.
 *
 * <pre>
 *   ScenarioFileParser ─► Scenario ─► ScenarioRun ─► ScenarioOutcome
 *                                ├──► ClusterUnderTest      of any kind
 *                                ├──► ScenarioStepExecutor        takes the steps
 *                                ├──► OpenLoopWriter        writes at a fixed rate, and reads back
 *                                ├──► ScenarioEventLog       changes of role and of health
 *                                └──► ScenarioExpectations  compares both with the file's limits
 * </pre>
 * A file runs unchanged on each kind of cluster.
 */
package io.quorate.benchmarks.scenario;
