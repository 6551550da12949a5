/**
 * Runs a scenario file: injects its faults into a cluster and checks what it expects.
 *
 * <pre>
 *   ScenarioFileParser ─► Scenario ─► ScenarioRun
 *                                ├──► ClusterUnderTest   of any kind
 *                                ├──► OpenLoopWriter    writes at a fixed rate, and their answers
 *                                ├──► ClusterEventLog   changes of role and of health
 *                                └──► ExpectationCheck  compares both with the file's limits
 * </pre>
 * A file runs unchanged on each kind of cluster.
 */
package io.quorate.benchmarks.scenario;
