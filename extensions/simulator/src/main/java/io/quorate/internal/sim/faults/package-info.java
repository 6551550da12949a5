/**
 * What makes trouble in a run: partitions, crashes, pauses, lost disks, clock steps and
 * membership changes.
 */
package io.quorate.internal.sim.faults;
