/**
 * Internal: what all clusters under test have in common, wherever their members run.
 *
 * <pre>
 *   ClusterUnderTest   is struck by a Fault, observed by its counters, and connected to
 *     rig.ClusterRig                  members of this JVM
 *     process.ProcessCluster          processes of this host
 *     scenario.RemoteScenarioCluster  members that run elsewhere
 *     scenario.SimulatedCluster       virtual time, by a seed
 * </pre>
 */
package io.quorate.benchmarks.cluster;
