/**
 * The clients of a simulated cluster: commands, reads and sessions, and what they check.
 */
package io.quorate.internal.sim.clients;
