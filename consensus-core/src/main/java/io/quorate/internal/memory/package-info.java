/** A log, a vote and snapshots in memory. */
package io.quorate.internal.memory;
