/**
 * Kills processes, loses disks and restores copies for minutes while clients check each write.
 *
 * <pre>
 *   Endurance ──► ProcessCluster     three processes, and what is done to them
 *        └──────► CheckedLoad        the clients' thread ──► WriteLedger, one for each client
 * </pre>
 */
package io.quorate.benchmarks.endure;
