/**
 * Internal: the disks of the members with log, vote file and snapshots, and what a crash leaves of
 * them.
 */
@Internal
package io.quorate.internal.sim.disk;

import io.quorate.Internal;
