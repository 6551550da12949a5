/**
 * The checkers of Raft's rules and of the replies to clients. They only observe.
 */
package io.quorate.internal.sim.checks;
