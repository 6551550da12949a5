/**
 * Internal: the simulated members, their processes and clocks, and the virtual time that they
 * share. {@link io.quorate.sim.cluster.SimulationContext} holds the parts of one simulation.
 */
@Internal
package io.quorate.sim.cluster;

import io.quorate.Internal;
