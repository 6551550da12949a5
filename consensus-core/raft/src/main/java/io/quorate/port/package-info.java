/**
 * Interfaces between the core and its surroundings: log, vote store, snapshots, transport, state
 * machine. Each has a contract test that every implementation inherits.
 */
package io.quorate.port;
