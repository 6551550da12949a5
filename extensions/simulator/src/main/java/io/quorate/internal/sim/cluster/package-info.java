/**
 * The simulated members, their processes and clocks, and the network between them.
 * {@code SimulationContext} holds the parts of one cluster.
 */
package io.quorate.internal.sim.cluster;
