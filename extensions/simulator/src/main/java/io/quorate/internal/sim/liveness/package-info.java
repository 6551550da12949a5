/**
 * The end of a run, which heals the cluster and checks that it makes progress. These
 * checkers inject faults and submit commands themselves.
 */
package io.quorate.internal.sim.liveness;
