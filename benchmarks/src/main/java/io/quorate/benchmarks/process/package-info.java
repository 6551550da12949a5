/**
 * Internal: runs clusters whose members are processes of this machine. Processes, test hosts and
 * temporary files end with the JVM that made them, also if that is killed.
 *
 * <pre>
 *   ProcessClusterPlan ─► ProcessCluster ─► MemberProcess, a ChildProcess for each member
 *   TestHosts ─► a Host for each member and the client, in a NetworkNamespace
 * </pre>
 */
package io.quorate.benchmarks.process;
