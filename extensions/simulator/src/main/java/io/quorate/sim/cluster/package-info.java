/**
 * Internal: the simulated members, their processes and clocks, and the network between them.
 * {@link io.quorate.sim.cluster.SimulationContext} holds the parts of one cluster.
 */
@Internal
package io.quorate.sim.cluster;

import io.quorate.Internal;
