/**
 * Internal: the checkers of Raft's rules, of the replies to clients and of liveness.
 */
@Internal
package io.quorate.sim.checks;

import io.quorate.Internal;
