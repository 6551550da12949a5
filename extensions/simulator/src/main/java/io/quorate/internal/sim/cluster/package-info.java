/**
 * Internal: the simulated members, their processes and clocks, and the network between them.
 * {@link io.quorate.internal.sim.cluster.SimulationContext} holds the parts of one cluster.
 */
@Internal
package io.quorate.internal.sim.cluster;

import io.quorate.Internal;
