/**
 * The events of a run in virtual time, their trace, and the error that ends a run.
 */
package io.quorate.internal.sim.events;
