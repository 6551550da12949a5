/**
 * What a run is made of, drawn from its seed: network, disks, load and faults.
 */
package io.quorate.internal.sim.settings;
