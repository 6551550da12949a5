/** The log's time, the replicated date, and the state machine's timers. */
package io.quorate.internal.node.time;
