/** Prints which faults have met which parts. */
package io.quorate.internal.sim.coverage;
