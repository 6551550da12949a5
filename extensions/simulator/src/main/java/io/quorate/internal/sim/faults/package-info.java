/**
 * Internal: what makes trouble in a run: partitions, crashes, pauses, lost disks, clock steps and
 * membership changes.
 */
@Internal
package io.quorate.internal.sim.faults;

import io.quorate.Internal;
