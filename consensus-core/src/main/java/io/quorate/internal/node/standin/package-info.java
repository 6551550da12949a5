/** Lends a member to a second thread while its state machine is in a slow call. */
package io.quorate.internal.node.standin;
