/**
 * Kills processes, loses disks and restores copies for minutes while clients check each write.
 *
 * <pre>
 *   EnduranceRun ──► ProcessCluster   three processes, and what is done to them
 *        └─────────► VerifyingWriteLoad      a thread and a WriteLedger for each client
 * </pre>
 */
package io.quorate.tools.endure;
