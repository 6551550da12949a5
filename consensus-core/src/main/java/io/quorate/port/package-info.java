/**
 * Interfaces between the core and its surroundings: log, vote store, snapshots, transport, state
 * machine. Each has a contract test that every implementation inherits.
 *
 * <p>{@link io.quorate.port.StateMachine} lists the optional interfaces of a state machine.
 */
package io.quorate.port;
