/**
 * Internal: what a run is made of, drawn from its seed: network, disks, load, faults and the
 * settings of each member.
 */
@Internal
package io.quorate.sim.settings;

import io.quorate.Internal;
