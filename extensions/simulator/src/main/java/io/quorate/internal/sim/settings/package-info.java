/**
 * Internal: what a run is made of, drawn from its seed: network, disks, load and faults.
 */
@Internal
package io.quorate.internal.sim.settings;

import io.quorate.Internal;
