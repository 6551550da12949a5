/**
 * Simulates accidents that lose acknowledged writes, and what docs/operate/repair.md#lost-majority
 * tells an operator to do after them. The other checkers rely on one committed log, so this has a
 * cluster and rules of its own.
 */
package io.quorate.internal.sim.recovery;
