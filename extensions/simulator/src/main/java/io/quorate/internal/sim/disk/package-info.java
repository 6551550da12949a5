/**
 * The disks of the members with log, vote file and snapshots, and what a crash leaves of
 * them.
 */
package io.quorate.internal.sim.disk;
