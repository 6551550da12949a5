/** Executes committed entries in the state machine. */
package io.quorate.internal.node.apply;
