/**
 * Internal: runs clusters whose members are processes of this host. Processes and temporary files
 * end with the JVM that made them, also if that is killed.
 *
 * <pre>
 *   ProcessClusterPlan ─► ProcessCluster ─► MemberProcess, a ChildProcess for each member
 * </pre>
 */
package io.quorate.benchmarks.process;
